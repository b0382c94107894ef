from django.db import migrations, models

from common.indexes import AddIndexOnline


class Migration(migrations.Migration):
    atomic = False

    dependencies = [("accounts", "0034_follow_choices")]

    operations = [
        AddIndexOnline(
            model_name='follow',
            index=models.Index(condition=models.Q(('notifies', True)), fields=['following', 'follower'], name='accounts_follow_bells'),
        ),
    ]
