from django.db import migrations, models

from common.indexes import AddIndexOnline


class Migration(migrations.Migration):

    atomic = False

    dependencies = [
        ('tweets', '0019_imported_tags'),
    ]

    operations = [
        AddIndexOnline(
            model_name='tweet',
            index=models.Index(condition=models.Q(('imported', False)), fields=['user_id', '-id'], name='tweets_tweet_posted_by'),
        ),
        AddIndexOnline(
            model_name='tweet',
            index=models.Index(condition=models.Q(('imported', False)), fields=['-id'], name='tweets_tweet_posted'),
        ),
        AddIndexOnline(
            model_name='tweettag',
            index=models.Index(condition=models.Q(('imported', False)), fields=['tag', 'tweet_id'], name='tweets_tag_posted'),
        ),
    ]
