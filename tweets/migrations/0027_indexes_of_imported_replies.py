from django.db import migrations, models

from common.indexes import AddOrReplaceIndex, RemoveIndexIfExists


class Migration(migrations.Migration):
    dependencies = [("tweets", "0026_imported_replies")]

    operations = [
        AddOrReplaceIndex(
            "tweet",
            models.Index(
                condition=models.Q(parent_id__isnull=True, parent_url__isnull=True),
                fields=["user_id", "visibility", "-id"],
                name="tweets_tweet_tab_of_tweets",
            ),
        ),
        AddOrReplaceIndex(
            "tweet",
            models.Index(
                condition=models.Q(parent_id__isnull=False) | models.Q(parent_url__isnull=False),
                fields=["user_id", "visibility", "-id"],
                name="tweets_tweet_tab_of_replies",
            ),
        ),
        AddOrReplaceIndex(
            "origin",
            models.Index(
                condition=models.Q(alias__isnull=False),
                fields=["user_id", "alias"],
                name="tweets_origin_alias",
            ),
        ),
        RemoveIndexIfExists("tweet", "tweets_tweet_tweets_tab"),
        RemoveIndexIfExists("tweet", "tweets_tweet_replies_tab"),
    ]
