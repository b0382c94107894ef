from django.db import migrations, models

from common.indexes import AddOrReplaceIndex


class Migration(migrations.Migration):

    dependencies = [
        ('notifications', '0005_chat_indexes'),
    ]

    operations = [
        AddOrReplaceIndex(
            model_name='notification',
            index=models.Index(condition=models.Q(('kind__in', ('mention', 'reply', 'quote', 'edited', 'poll'))), fields=['user_id', '-id'], name='notifications_of_posts'),
        ),
    ]
