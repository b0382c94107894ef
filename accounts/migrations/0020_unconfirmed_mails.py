from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("accounts", "0019_messages_from")]

    operations = [
        migrations.AddField(
            model_name=name,
            name="was_unconfirmed",
            field=models.BooleanField(db_default=False, default=False),
        )
        for name in ("queuedmail", "resetrequest")
    ]
