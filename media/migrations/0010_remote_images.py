from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("media", "0009_index_of_former_holders")]

    operations = [
        migrations.AddField(
            model_name="media",
            name="is_remote",
            field=models.BooleanField(db_default=False, default=False),
        ),
    ]
