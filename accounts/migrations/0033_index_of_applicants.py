from django.db import migrations, models

from common.indexes import AddIndexOnline


class Migration(migrations.Migration):
    atomic = False

    dependencies = [("accounts", "0032_identities")]

    operations = [
        AddIndexOnline(
            model_name="application",
            index=models.Index(fields=["subject"], name="accounts_application_subject"),
        ),
    ]
