from django.db import migrations, models

from common.indexes import AddIndexOnline


class Migration(migrations.Migration):

    atomic = False

    dependencies = [
        ('tweets', '0012_media'),
    ]

    operations = [
        AddIndexOnline(
            model_name='tweet',
            index=models.Index(condition=models.Q(('media', ''), _negated=True), fields=['user_id', '-id'], name='tweets_tweet_with_media'),
        ),
    ]
