from django.db import migrations, models

from common.indexes import AddOrReplaceIndex


class Migration(migrations.Migration):
    dependencies = [("moderation", "0007_other_servers")]

    operations = [
        AddOrReplaceIndex(
            model_name="report",
            index=models.Index(
                condition=models.Q(("reporter_host__isnull", False)),
                fields=["reporter_host", "id"],
                name="moderation_of_host",
            ),
        ),
        AddOrReplaceIndex(
            model_name="report",
            index=models.Index(
                condition=models.Q(("reporter_host__isnull", False)),
                fields=["reporter_host", "idempotency_key"],
                name="moderation_key_of_host",
            ),
        ),
        AddOrReplaceIndex(
            model_name="snapshot",
            index=models.Index(fields=["tweet_id"], name="moderation_reported_tweet"),
        ),
    ]
