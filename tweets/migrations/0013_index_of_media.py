from django.db import migrations, models

from common.indexes import AddOrReplaceIndex


class Migration(migrations.Migration):

    dependencies = [
        ('tweets', '0012_media'),
    ]

    operations = [
        AddOrReplaceIndex(
            model_name='tweet',
            index=models.Index(condition=models.Q(('media', ''), _negated=True), fields=['user_id', '-id'], name='tweets_tweet_with_media'),
        ),
    ]
