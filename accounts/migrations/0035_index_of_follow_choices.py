from django.db import migrations, models

from common.indexes import AddOrReplaceIndex


class Migration(migrations.Migration):
    dependencies = [("accounts", "0034_follow_choices")]

    operations = [
        AddOrReplaceIndex(
            model_name='follow',
            index=models.Index(condition=models.Q(('notifies', True)), fields=['following', 'follower'], name='accounts_follow_bells'),
        ),
    ]
