from django.db import migrations, models

from common.indexes import AddOrReplaceIndex


class Migration(migrations.Migration):
    dependencies = [("media", "0006_link_bans")]

    operations = [
        AddOrReplaceIndex(
            model_name="linkuse",
            index=models.Index(fields=["user_id", "is_hidden"], name="media_link_use_of_user"),
        ),
    ]
