from django.db import migrations, models

from common.constraints import RaiseMaxLength


class Migration(migrations.Migration):
    dependencies = [("moderation", "0005_removed_previews")]

    operations = [
        RaiseMaxLength("case", "username", models.CharField(db_index=True, max_length=324)),
    ]
