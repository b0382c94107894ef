from django.apps.registry import Apps
from django.db import migrations
from django.db.backends.base.schema import BaseDatabaseSchemaEditor


def drop_slices(apps: Apps, schema_editor: BaseDatabaseSchemaEditor) -> None:
    """The URLs that these messages were to end stop working with this release anyway."""
    for name in ("QueuedMessage", "RefusedMessage"):
        messages = apps.get_model("messaging", name).objects.using(schema_editor.connection.alias)
        messages.filter(queue__startswith="media_slices").delete()


class Migration(migrations.Migration):
    dependencies = [("messaging", "0006_labels")]

    operations = [migrations.RunPython(drop_slices)]
