from django.db import migrations, models

from common.indexes import AddIndexOnline


class Migration(migrations.Migration):
    atomic = False

    dependencies = [("accounts", "0038_renaming")]

    operations = [
        AddIndexOnline(
            model_name='formerusername',
            index=models.Index(fields=['user_id'], name='accounts_formername_owner'),
        ),
    ]
