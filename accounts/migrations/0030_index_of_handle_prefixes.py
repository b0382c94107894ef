from django.db import migrations, models
from django.db.models.functions import Lower

from accounts.models.users import Bytewise
from common.indexes import AddIndexOnline


class Migration(migrations.Migration):
    atomic = False
    dependencies = [("accounts", "0029_domain_blocks")]

    operations = [
        AddIndexOnline(
            "user",
            models.Index(
                Bytewise(Lower("handle")),
                condition=models.Q(handle__isnull=False),
                name="accounts_user_handle_prefix",
            ),
        ),
    ]
