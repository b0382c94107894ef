from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('federation', '0014_restricted_reposts'),
    ]

    operations = [
        migrations.AddField(
            model_name='receivedactivity',
            name='num_requests',
            field=models.SmallIntegerField(db_default=1, default=1),
        ),
        migrations.AddField(
            model_name='receivedactivity',
            name='signed_at',
            field=models.DateTimeField(null=True),
        ),
        migrations.AddField(
            model_name='receivedactivity',
            name='undo_signed_at',
            field=models.DateTimeField(null=True),
        ),
    ]
