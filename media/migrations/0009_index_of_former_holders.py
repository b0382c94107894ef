from django.db import migrations, models

from common.indexes import AddOrReplaceIndex


class Migration(migrations.Migration):
    dependencies = [("media", "0008_former_holders")]

    operations = [
        AddOrReplaceIndex(
            model_name="media",
            index=models.Index(
                fields=["former_holder_id"],
                condition=models.Q(former_holder_id__isnull=False),
                name="media_of_former_holder",
            ),
        ),
    ]
