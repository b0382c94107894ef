from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("federation", "0002_consent")]

    operations = [
        migrations.AddField(
            "delivery", "num_errors", models.SmallIntegerField(db_default=0, default=0)
        ),
    ]
