from django.db import migrations, models

from common.indexes import AddIndexOnline


class Migration(migrations.Migration):
    atomic = False

    dependencies = [("tweets", "0033_local_index")]

    operations = [
        AddIndexOnline(
            model_name="tweettag",
            index=models.Index(
                condition=models.Q(("is_remote", False)),
                fields=["tag", "tweet_id"],
                name="tweets_tag_local",
            ),
        ),
        AddIndexOnline(
            model_name="tweettag",
            index=models.Index(
                condition=models.Q(("is_remote", True)),
                fields=["tag", "tweet_id"],
                name="tweets_tag_remote",
            ),
        ),
        AddIndexOnline(
            model_name="tweettag",
            index=models.Index(
                condition=models.Q(("imported", False), ("is_remote", False)),
                fields=["tweet_id"],
                name="tweets_tag_trending",
            ),
        ),
    ]
