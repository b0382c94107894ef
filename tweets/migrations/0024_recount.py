from datetime import UTC, datetime

from django.apps.registry import Apps
from django.db import migrations, models
from django.db.backends.base.schema import BaseDatabaseSchemaEditor

AT_ONCE = datetime(2020, 1, 1, tzinfo=UTC)  # whatever the relay's clock says


def schedule(apps: Apps, editor: BaseDatabaseSchemaEditor) -> None:
    """A new site has nothing to recount."""
    using = editor.connection.alias
    if apps.get_model("tweets", "Tweet").objects.using(using).exists():
        apps.get_model("tweets", "Recount").objects.using(using).create(due_at=AT_ONCE)


class Migration(migrations.Migration):
    dependencies = [("tweets", "0023_recipients")]

    operations = [
        migrations.CreateModel(
            name="Recount",
            fields=[
                ("id", models.BigAutoField(primary_key=True, serialize=False)),
                ("due_at", models.DateTimeField()),
                ("is_second_pass", models.BooleanField(default=False)),
                ("user_id", models.BigIntegerField(default=0)),
                ("event_id", models.BigIntegerField(default=0)),
            ],
        ),
        migrations.RunPython(schedule, migrations.RunPython.noop),
    ]
