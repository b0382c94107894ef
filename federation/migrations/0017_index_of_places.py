from django.db import migrations, models

from common.indexes import AddIndexOnline


class Migration(migrations.Migration):
    atomic = False

    dependencies = [("federation", "0016_places")]

    operations = [
        AddIndexOnline(
            "incoming",
            models.Index(
                condition=models.Q(num_places__gt=1),
                fields=["lane_id", "num_places"],
                name="federation_incoming_large",
            ),
        ),
    ]
