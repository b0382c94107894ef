from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('federation', '0010_indexes_of_inboxes'),
    ]

    operations = [
        migrations.AddField(
            model_name='incoming',
            name='signed_at',
            field=models.DateTimeField(null=True),
        ),
        migrations.AddField(
            model_name='unverified',
            name='signed_at',
            field=models.DateTimeField(null=True),
        ),
    ]
