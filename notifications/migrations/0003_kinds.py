"""The columns lose their choices, so that a new kind needs no migration. No table changes."""

from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("notifications", "0002_marked_read")]

    operations = [
        migrations.SeparateDatabaseAndState(
            state_operations=[
                migrations.AlterField("group", "kind", models.CharField(max_length=15)),
                migrations.AlterField("notification", "kind", models.CharField(max_length=15)),
            ]
        ),
    ]
