from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('federation', '0016_exclusions'),
    ]

    operations = [
        migrations.RenameField(
            model_name='receivedactivity',
            old_name='num_requests',
            new_name='arrival',
        ),
        migrations.AlterField(
            model_name='receivedactivity',
            name='arrival',
            field=models.SmallIntegerField(choices=[(0, 'Never'), (1, 'Once'), (2, 'Repeatedly')], db_default=1, default=1),
        ),
    ]
