from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("tweets", "0027_indexes_of_imported_replies"),
    ]

    operations = [
        migrations.AddField(
            model_name="tweetversion",
            name="descriptions",
            field=models.JSONField(blank=True, null=True),
        ),
    ]
