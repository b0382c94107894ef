from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("federation", "0001_initial")]

    operations = [
        migrations.AddField(
            "key", "is_profile_withdrawn", models.BooleanField(db_default=False, default=False)
        ),
        migrations.AddField(
            "sentblock", "is_withheld", models.BooleanField(db_default=False, default=False)
        ),
    ]
