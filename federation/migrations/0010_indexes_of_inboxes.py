from django.db import migrations, models

from common.indexes import AddOrReplaceIndex


class Migration(migrations.Migration):
    dependencies = [("federation", "0009_real_servers")]

    operations = [
        AddOrReplaceIndex(
            "actor", models.Index(fields=["inbox", "inbox_host"], name="federation_actor_inbox")
        ),
        AddOrReplaceIndex(
            "incoming",
            models.Index(
                condition=models.Q(num_places__gt=1),
                fields=["lane_id", "num_places"],
                name="federation_incoming_large",
            ),
        ),
        AddOrReplaceIndex(
            "unverified",
            models.Index(
                condition=models.Q(num_places__gt=1),
                fields=["num_places"],
                name="federation_unverified_large",
            ),
        ),
    ]
