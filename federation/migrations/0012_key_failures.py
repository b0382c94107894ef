from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('federation', '0011_signed_times'),
    ]

    operations = [
        migrations.AddField(
            model_name='keyfetch',
            name='num_failures',
            field=models.IntegerField(db_default=0, default=0),
        ),
    ]
