from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('federation', '0015_reused_ids'),
    ]

    operations = [
        migrations.AddField(
            model_name='incoming',
            name='num_places',
            field=models.SmallIntegerField(db_default=1, default=1),
        ),
        migrations.AddField(
            model_name='unverified',
            name='num_places',
            field=models.SmallIntegerField(db_default=1, default=1),
        ),
    ]
