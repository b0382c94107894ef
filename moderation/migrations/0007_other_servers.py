from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("moderation", "0006_handles")]

    operations = [
        migrations.AddField("report", "reporter_host", models.TextField(null=True)),
        migrations.AddField(
            "report", "forwarded", models.BooleanField(db_default=False, default=False)
        ),
    ]
