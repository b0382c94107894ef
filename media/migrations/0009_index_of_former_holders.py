from django.db import migrations, models

from common.indexes import AddIndexOnline


class Migration(migrations.Migration):
    atomic = False

    dependencies = [("media", "0008_former_holders")]

    operations = [
        AddIndexOnline(
            model_name="media",
            index=models.Index(
                fields=["former_holder_id"],
                condition=models.Q(former_holder_id__isnull=False),
                name="media_of_former_holder",
            ),
        ),
    ]
