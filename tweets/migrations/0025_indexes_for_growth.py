from django.db import migrations, models

from common.indexes import AddOrReplaceIndex


class Migration(migrations.Migration):

    dependencies = [
        ('tweets', '0024_recount'),
    ]

    operations = [
        AddOrReplaceIndex(
            model_name='tweet',
            index=models.Index(condition=models.Q(('parent_id__isnull', True)), fields=['user_id', 'visibility', '-id'], name='tweets_tweet_tweets_tab'),
        ),
        AddOrReplaceIndex(
            model_name='tweet',
            index=models.Index(condition=models.Q(('parent_id__isnull', False)), fields=['user_id', 'visibility', '-id'], name='tweets_tweet_replies_tab'),
        ),
        AddOrReplaceIndex(
            model_name='tweet',
            index=models.Index(condition=models.Q(('media', ''), _negated=True), fields=['user_id', 'visibility', '-id'], name='tweets_tweet_media_tab'),
        ),
        AddOrReplaceIndex(
            model_name='tweet',
            index=models.Index(condition=models.Q(('visibility', 'followers'), models.Q(models.Q(('mentions', ''), _negated=True), ('parent_id__isnull', False), _connector='OR')), fields=['user_id', '-id'], name='tweets_tweet_addressing'),
        ),
        AddOrReplaceIndex(
            model_name='tweet',
            index=models.Index(condition=models.Q(('visibility', 'mentioned'), models.Q(('recipients__isnull', True), ('recipients', '[]'), _connector='OR')), fields=['user_id', '-id'], name='tweets_tweet_notes'),
        ),
    ]
