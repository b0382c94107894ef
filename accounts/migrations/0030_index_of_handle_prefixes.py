from django.db import migrations, models
from django.db.models.functions import Lower

from accounts.models.users import Bytewise
from common.indexes import AddOrReplaceIndex


class Migration(migrations.Migration):
    dependencies = [("accounts", "0029_domain_blocks")]

    operations = [
        AddOrReplaceIndex(
            "user",
            models.Index(
                Bytewise(Lower("handle")),
                condition=models.Q(handle__isnull=False),
                name="accounts_user_handle_prefix",
            ),
        ),
    ]
