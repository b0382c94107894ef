from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("moderation", "0005_removed_previews")]

    operations = [
        migrations.AlterField("case", "username", models.CharField(db_index=True, max_length=324)),
    ]
