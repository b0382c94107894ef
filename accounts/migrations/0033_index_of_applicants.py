from django.db import migrations, models

from common.indexes import AddOrReplaceIndex


class Migration(migrations.Migration):
    dependencies = [("accounts", "0032_identities")]

    operations = [
        AddOrReplaceIndex(
            model_name="application",
            index=models.Index(fields=["subject"], name="accounts_application_subject"),
        ),
    ]
