from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('moderation', '0001_initial'),
    ]

    operations = [
        migrations.AddField(
            model_name='snapshot',
            name='is_message',
            field=models.BooleanField(db_default=False, default=False),
        ),
    ]
