from django.db import migrations, models

from common.indexes import AddOrReplaceIndex


class Migration(migrations.Migration):
    dependencies = [("tweets", "0034_tags_by_origin")]

    operations = [
        AddOrReplaceIndex(
            "tweet",
            models.Index(
                condition=models.Q(root_id__isnull=False, url=""),
                fields=["root_id"],
                name="tweets_tweet_local_replies",
            ),
        ),
    ]
