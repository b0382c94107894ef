from django.db import migrations, models

from common.indexes import AddOrReplaceIndex


class Migration(migrations.Migration):

    dependencies = [
        ('tweets', '0006_whole_versions'),
    ]

    operations = [
        AddOrReplaceIndex(
            model_name='like',
            index=models.Index(fields=['tweet', '-id'], name='tweets_like_of_tweet'),
        ),
        AddOrReplaceIndex(
            model_name='like',
            index=models.Index(fields=['user_id', '-id'], name='tweets_like_of_user'),
        ),
        AddOrReplaceIndex(
            model_name='tweet',
            index=models.Index(condition=models.Q(('repost_of__isnull', False)), fields=['repost_of', '-id'], name='tweets_tweet_newest_reposts'),
        ),
        AddOrReplaceIndex(
            model_name='tweet',
            index=models.Index(condition=models.Q(('quote_of__isnull', False)), fields=['quote_of', '-id'], name='tweets_tweet_quotes'),
        ),
    ]
