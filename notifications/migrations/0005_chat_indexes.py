from django.db import migrations, models

from common.indexes import AddOrReplaceIndex


class Migration(migrations.Migration):

    dependencies = [
        ('notifications', '0004_chats'),
    ]

    operations = [
        AddOrReplaceIndex(
            model_name='notification',
            index=models.Index(condition=models.Q(('chat_id__gt', 0), ('marked_read', False), ('state', 0)), fields=['user_id', 'chat_id', 'id'], name='notifications_unread_messages'),
        ),
        AddOrReplaceIndex(
            model_name='notification',
            index=models.Index(condition=models.Q(('kind__in', ('mention', 'reply', 'quote')), ('state', 0), models.Q(('chat_id', 0), ('chat_id__isnull', True), _connector='OR')), fields=['user_id', 'kind', '-id'], name='notifications_outside_chats'),
        ),
        AddOrReplaceIndex(
            model_name='notification',
            index=models.Index(condition=models.Q(('chat_id__isnull', True), ('kind__in', ('mention', 'reply', 'quote'))), fields=['user_id', '-id'], name='notifications_unfiled'),
        ),
    ]
