from django.db import migrations, models

from common.indexes import AddOrReplaceIndex


class Migration(migrations.Migration):
    dependencies = [("tweets", "0032_remote_posts")]

    operations = [
        AddOrReplaceIndex(
            "tweet",
            models.Index(
                condition=models.Q(("imported", False), ("repost_of", None), ("url", "")),
                fields=["-id"],
                name="tweets_tweet_local",
            ),
        ),
    ]
