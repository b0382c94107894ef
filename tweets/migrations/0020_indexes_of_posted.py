from django.db import migrations, models

from common.indexes import AddOrReplaceIndex


class Migration(migrations.Migration):

    dependencies = [
        ('tweets', '0019_imported_tags'),
    ]

    operations = [
        AddOrReplaceIndex(
            model_name='tweet',
            index=models.Index(condition=models.Q(('imported', False)), fields=['user_id', '-id'], name='tweets_tweet_posted_by'),
        ),
        AddOrReplaceIndex(
            model_name='tweet',
            index=models.Index(condition=models.Q(('imported', False)), fields=['-id'], name='tweets_tweet_posted'),
        ),
        AddOrReplaceIndex(
            model_name='tweettag',
            index=models.Index(condition=models.Q(('imported', False)), fields=['tag', 'tweet_id'], name='tweets_tag_posted'),
        ),
    ]
