from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('federation', '0012_key_failures'),
    ]

    operations = [
        migrations.AddField(
            model_name='unverified',
            name='fetched',
            field=models.JSONField(null=True),
        ),
    ]
