from django.db import migrations, models

from common.indexes import AddOrReplaceIndex


class Migration(migrations.Migration):

    dependencies = [
        ('tweets', '0010_gap'),
    ]

    operations = [
        AddOrReplaceIndex(
            model_name='tweet',
            index=models.Index(condition=models.Q(('parent_user_id', models.F('user_id'))), fields=['root_id', 'user_id', 'id'], name='tweets_tweet_parts'),
        ),
    ]
