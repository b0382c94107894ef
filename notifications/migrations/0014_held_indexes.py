from django.db import migrations, models

from common.indexes import AddOrReplaceIndex


class Migration(migrations.Migration):

    dependencies = [
        ('notifications', '0013_policy'),
    ]

    operations = [
        AddOrReplaceIndex(
            model_name='notification',
            index=models.Index(condition=models.Q(('held_state', 0), ('state', 2)), fields=['user_id', 'kind', '-id'], name='notifications_held'),
        ),
        AddOrReplaceIndex(
            model_name='notification',
            index=models.Index(condition=models.Q(('held_state__isnull', False)), fields=['user_id', 'actor_id', 'held_state', '-id'], name='notifications_held_by_actor'),
        ),
    ]
