from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('notifications', '0009_push'),
    ]

    operations = [
        migrations.AddField(
            model_name='notification',
            name='app_id',
            field=models.BigIntegerField(null=True),
        ),
    ]
