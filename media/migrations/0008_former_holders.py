from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("media", "0007_index_of_link_uses")]

    operations = [
        migrations.AddField(
            model_name="media",
            name="former_holder_id",
            field=models.BigIntegerField(null=True, verbose_name="in the history of"),
        ),
    ]
