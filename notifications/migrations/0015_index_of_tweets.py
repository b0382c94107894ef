from django.db import migrations, models

from common.indexes import AddOrReplaceIndex, RemoveIndexIfExists


class Migration(migrations.Migration):
    dependencies = [("notifications", "0014_held_indexes")]

    operations = [
        AddOrReplaceIndex(
            model_name='notification',
            index=models.Index(condition=models.Q(('kind__in', ('mention', 'reply', 'quote', 'edited', 'poll', 'post'))), fields=['user_id', '-id'], name='notifications_of_tweets'),
        ),
        RemoveIndexIfExists(
            model_name='notification',
            name='notifications_of_posts',
        ),
    ]
