"""On PostgreSQL, releases 0.3 to 0.7.0 refuse a newer database only by the word in this name."""

from datetime import timedelta
from typing import Any

from django.apps.registry import Apps
from django.db import migrations
from django.db.backends.base.schema import BaseDatabaseSchemaEditor
from django.db.models import Max

from common.ids import first_id_at


def restart_unfinished_backfill(apps: Apps, schema_editor: BaseDatabaseSchemaEditor) -> None:
    """Up to format 7, the backfill also had to pass over the tweets of its first day."""
    using = schema_editor.connection.alias
    tweets = apps.get_model("tweets", "Tweet").objects.using(using)
    rows: Any = apps.get_model("tweets", "Completion").objects  # mypy knows only today's columns
    for progress in rows.using(using):
        end_id = first_id_at(progress.started_at + timedelta(days=1))
        left = tweets.filter(id__gte=progress.next_id, id__lt=end_id, repost_of=None)
        if newest_id := left.aggregate(id=Max("id"))["id"]:
            progress.first_id = newest_id + 1
            progress.save()


def validate_check(apps: Apps, schema_editor: BaseDatabaseSchemaEditor) -> None:
    """The releases of formats 4 to 7 added this constraint as `NOT VALID`."""
    if schema_editor.connection.vendor == "postgresql":
        schema_editor.execute(
            "ALTER TABLE tweets_tweet VALIDATE CONSTRAINT tweets_tweet_addressed_has_no_mentions"
        )


class Migration(migrations.Migration):
    dependencies = [("tweets", "0041_labels")]

    operations = [
        migrations.DeleteModel("AddressedDraft"),
        migrations.RunPython(validate_check),
        migrations.RunPython(restart_unfinished_backfill),
        migrations.RemoveField("completion", "next_id"),
        migrations.RemoveField("completion", "started_at"),
    ]
