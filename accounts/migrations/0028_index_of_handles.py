from django.db import migrations, models
from django.db.models.functions import Lower


class Migration(migrations.Migration):
    dependencies = [("accounts", "0027_remote_people")]

    operations = [
        # An interrupted upgrade may have left the index: see `common.indexes`.
        migrations.RunSQL("DROP INDEX IF EXISTS accounts_user_handle_unique", migrations.RunSQL.noop),
        migrations.AddConstraint(
            "user",
            models.UniqueConstraint(
                Lower("handle"),
                condition=models.Q(handle__isnull=False),
                name="accounts_user_handle_unique",
            ),
        ),
    ]
