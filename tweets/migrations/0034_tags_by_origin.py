from django.db import migrations, models

from common.indexes import AddOrReplaceIndex


class Migration(migrations.Migration):
    dependencies = [("tweets", "0033_local_index")]

    operations = [
        AddOrReplaceIndex(
            model_name="tweettag",
            index=models.Index(
                condition=models.Q(("is_remote", False)),
                fields=["tag", "tweet_id"],
                name="tweets_tag_local",
            ),
        ),
        AddOrReplaceIndex(
            model_name="tweettag",
            index=models.Index(
                condition=models.Q(("is_remote", True)),
                fields=["tag", "tweet_id"],
                name="tweets_tag_remote",
            ),
        ),
        AddOrReplaceIndex(
            model_name="tweettag",
            index=models.Index(
                condition=models.Q(("imported", False), ("is_remote", False)),
                fields=["tweet_id"],
                name="tweets_tag_trending",
            ),
        ),
    ]
