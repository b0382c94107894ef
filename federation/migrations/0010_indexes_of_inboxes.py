from django.db import migrations, models

from common.indexes import AddIndexOnline


class Migration(migrations.Migration):
    atomic = False

    dependencies = [("federation", "0009_waiting_deliveries")]

    operations = [
        AddIndexOnline(
            "actor", models.Index(fields=["inbox", "inbox_host"], name="federation_actor_inbox")
        ),
        AddIndexOnline(
            "delivery",
            models.Index(
                condition=models.Q(waits_until__isnull=False),
                fields=["lane_id", "waits_until"],
                name="federation_delivery_waiting",
            ),
        ),
    ]
