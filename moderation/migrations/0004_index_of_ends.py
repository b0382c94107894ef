from django.db import migrations, models

from common.indexes import AddOrReplaceIndex


class Migration(migrations.Migration):
    dependencies = [("moderation", "0003_appeals_and_ends")]

    operations = [
        AddOrReplaceIndex(
            model_name="action",
            index=models.Index(
                condition=models.Q(("ends_at__isnull", False), ("has_ended", False)),
                fields=["ends_at"],
                name="moderation_action_ending",
            ),
        ),
    ]
