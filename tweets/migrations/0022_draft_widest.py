from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("tweets", "0021_draft_meanings")]

    operations = [
        migrations.AddField(
            model_name="draft",
            name="widest",
            field=models.CharField(db_default="", default="", max_length=9),
        ),
    ]
