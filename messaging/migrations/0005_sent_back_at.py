from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("messaging", "0004_site_id")]

    operations = [
        migrations.AddField(
            model_name="queuedmessage",
            name="sent_back_at",
            field=models.DateTimeField(null=True),
        ),
    ]
