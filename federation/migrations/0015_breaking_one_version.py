"""On PostgreSQL, releases 0.3 to 0.7.0 refuse a newer database only by the word in this name."""

from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("federation", "0014_labels")]

    operations = [
        # The readers have their own copies. This row would send the post to a shared inbox.
        migrations.RunSQL("DELETE FROM federation_delivery WHERE is_split"),
        migrations.RemoveField("delivery", "is_split"),
        migrations.RunSQL(
            "DELETE FROM federation_stamp WHERE NOT EXISTS "
            "(SELECT 1 FROM federation_actor WHERE federation_actor.id = actor_id)"
        ),
        migrations.AlterField(
            "stamp",
            "actor",
            models.ForeignKey(on_delete=models.CASCADE, related_name="stamps", to="federation.actor"),
        ),
    ]
