from django.db import migrations, models

from common.indexes import AddOrReplaceIndex


class Migration(migrations.Migration):

    dependencies = [
        ('notifications', '0010_app_ids'),
    ]

    operations = [
        AddOrReplaceIndex(
            model_name='notification',
            index=models.Index(condition=models.Q(('chat_id__gt', 0), ('kind', 'quote'), ('state', 0)), fields=['user_id', '-id'], name='notifications_quotes_in_chats'),
        ),
        AddOrReplaceIndex(
            model_name='subscription',
            index=models.Index(fields=['endpoint'], name='notifications_by_endpoint'),
        ),
    ]
