from django.db import migrations, models

from common.indexes import AddOrReplaceIndex


class Migration(migrations.Migration):
    dependencies = [("accounts", "0038_renaming")]

    operations = [
        AddOrReplaceIndex(
            model_name='formerusername',
            index=models.Index(fields=['user_id'], name='accounts_formername_owner'),
        ),
    ]
