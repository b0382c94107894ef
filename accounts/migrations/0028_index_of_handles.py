from django.db import migrations, models
from django.db.models.functions import Lower

from common.database.unique_index import UniqueIndex
from common.indexes import AddIndexOnline


class Migration(migrations.Migration):
    atomic = False
    dependencies = [("accounts", "0027_remote_people")]

    # Old code leaves the column null, so it cannot violate the index.
    operations = [
        AddIndexOnline(
            "user",
            UniqueIndex(
                Lower("handle"),
                condition=models.Q(handle__isnull=False),
                name="accounts_user_handle_unique",
            ),
        ),
    ]
