from django.db import migrations, models

from common.indexes import AddIndexOnline


class Migration(migrations.Migration):
    atomic = False

    dependencies = [("tweets", "0032_remote_posts")]

    operations = [
        AddIndexOnline(
            "tweet",
            models.Index(
                condition=models.Q(("imported", False), ("repost_of", None), ("url", "")),
                fields=["-id"],
                name="tweets_tweet_local",
            ),
        ),
    ]
