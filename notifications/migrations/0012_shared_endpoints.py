from django.db import migrations


class Migration(migrations.Migration):

    dependencies = [
        ('notifications', '0011_indexes_for_apps'),
    ]

    operations = [
        migrations.RemoveConstraint(
            model_name='subscription',
            name='notifications_endpoint_once',
        ),
    ]
