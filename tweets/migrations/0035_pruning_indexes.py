from django.db import migrations, models

from common.indexes import AddIndexOnline


class Migration(migrations.Migration):
    atomic = False

    dependencies = [("tweets", "0034_tags_by_origin")]

    operations = [
        AddIndexOnline(
            "tweet",
            models.Index(
                condition=models.Q(root_id__isnull=False, url=""),
                fields=["root_id"],
                name="tweets_tweet_local_replies",
            ),
        ),
    ]
