from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('tweets', '0018_chats'),
    ]

    operations = [
        migrations.AddField(
            model_name='tweettag',
            name='imported',
            field=models.BooleanField(db_default=False, default=False),
        ),
    ]
