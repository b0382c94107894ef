from django.db import migrations, models

from common.indexes import AddIndexOnline


class Migration(migrations.Migration):
    atomic = False

    dependencies = [("federation", "0009_waiting_deliveries")]

    operations = [
        AddIndexOnline(
            "actor", models.Index(fields=["inbox", "inbox_host"], name="federation_actor_inbox")
        ),
    ]
