from django.db import migrations, models

from common.indexes import AddOrReplaceIndex


class Migration(migrations.Migration):
    dependencies = [("media", "0010_remote_images")]

    operations = [
        AddOrReplaceIndex(
            model_name="media",
            index=models.Index(
                fields=["id"], condition=models.Q(is_remote=True), name="media_remote"
            ),
        ),
        AddOrReplaceIndex(
            model_name="linkpreview",
            index=models.Index(fields=["picture_id"], name="media_link_of_image"),
        ),
    ]
