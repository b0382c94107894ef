from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("moderation", "0002_messages"),
    ]

    operations = [
        migrations.AlterModelOptions(
            name="logentry",
            options={"verbose_name_plural": "log entries"},
        ),
        migrations.AddField(
            model_name="action",
            name="ends_at",
            field=models.DateTimeField(null=True),
        ),
        migrations.AddField(
            model_name="action",
            name="has_ended",
            field=models.BooleanField(db_default=False, default=False),
        ),
        migrations.AddField(
            model_name="action",
            name="media_ids",
            field=models.JSONField(null=True),
        ),
        migrations.AddField(
            model_name="action",
            name="response",
            field=models.TextField(db_default="", default=""),
        ),
        migrations.AddField(
            model_name="action",
            name="texts",
            field=models.JSONField(null=True),
        ),
        migrations.AddField(
            model_name="snapshot",
            name="context",
            field=models.JSONField(null=True),
        ),
        migrations.AddField(
            model_name="snapshot",
            name="posted_at",
            field=models.DateTimeField(null=True),
        ),
    ]
