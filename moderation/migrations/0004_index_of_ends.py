from django.db import migrations, models

from common.indexes import AddIndexOnline


class Migration(migrations.Migration):
    atomic = False

    dependencies = [("moderation", "0003_appeals_and_ends")]

    operations = [
        AddIndexOnline(
            model_name="action",
            index=models.Index(
                condition=models.Q(("ends_at__isnull", False), ("has_ended", False)),
                fields=["ends_at"],
                name="moderation_action_ending",
            ),
        ),
    ]
