from django.db import migrations, models

from common.indexes import AddIndexOnline, RemoveIndexOnline


class Migration(migrations.Migration):
    atomic = False

    dependencies = [("notifications", "0014_held_indexes")]

    operations = [
        AddIndexOnline(
            model_name='notification',
            index=models.Index(condition=models.Q(('kind__in', ('mention', 'reply', 'quote', 'edited', 'poll', 'post'))), fields=['user_id', '-id'], name='notifications_of_tweets'),
        ),
        RemoveIndexOnline(
            model_name='notification',
            name='notifications_of_posts',
        ),
    ]
