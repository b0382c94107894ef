"""On PostgreSQL, releases 0.3 to 0.7.0 refuse a newer database only by the word in this name."""

from django.apps.registry import Apps
from django.db import migrations, models
from django.db.backends.base.schema import BaseDatabaseSchemaEditor
from django.db.models import F

from accounts.models.folded_names import fold_name


def fold_names(apps: Apps, schema_editor: BaseDatabaseSchemaEditor) -> None:
    users = apps.get_model("accounts", "User").objects.using(schema_editor.connection.alias)
    names = users.exclude(folded_from=F("display_name")).values_list("id", "display_name")
    rows = [users.model(id=id, folded_name=fold_name(name)) for id, name in names]
    users.bulk_update(rows, ["folded_name"], batch_size=500)


def merge_bios(apps: Apps, schema_editor: BaseDatabaseSchemaEditor) -> None:
    users = apps.get_model("accounts", "User").objects.using(schema_editor.connection.alias)
    users.exclude(long_bio="").update(bio=F("long_bio"))


class Migration(migrations.Migration):
    dependencies = [("accounts", "0055_labels")]

    operations = [
        migrations.RemoveIndex("user", "accounts_user_name_words"),
        migrations.RemoveIndex("user", "accounts_user_unfolded"),
        migrations.AlterField("user", "bio", models.TextField(blank=True, verbose_name="Bio")),
        migrations.RunPython(fold_names),
        migrations.RunPython(merge_bios),
        migrations.RemoveField("user", "folded_from"),
        migrations.RemoveField("user", "has_never_shared"),
        migrations.RemoveField("user", "long_bio"),
    ]
