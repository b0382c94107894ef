from django.db import migrations, models

from common.indexes import AddIndexOnline, RemoveIndexOnline


class Migration(migrations.Migration):
    atomic = False

    dependencies = [("tweets", "0026_imported_replies")]

    operations = [
        AddIndexOnline(
            "tweet",
            models.Index(
                condition=models.Q(parent_id__isnull=True, parent_url__isnull=True),
                fields=["user_id", "visibility", "-id"],
                name="tweets_tweet_tab_of_tweets",
            ),
        ),
        AddIndexOnline(
            "tweet",
            models.Index(
                condition=models.Q(parent_id__isnull=False) | models.Q(parent_url__isnull=False),
                fields=["user_id", "visibility", "-id"],
                name="tweets_tweet_tab_of_replies",
            ),
        ),
        AddIndexOnline(
            "origin",
            models.Index(
                condition=models.Q(alias__isnull=False),
                fields=["user_id", "alias"],
                name="tweets_origin_alias",
            ),
        ),
        RemoveIndexOnline("tweet", "tweets_tweet_tweets_tab"),
        RemoveIndexOnline("tweet", "tweets_tweet_replies_tab"),
    ]
