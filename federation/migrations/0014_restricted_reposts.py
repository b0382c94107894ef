from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("federation", "0013_fetched_copies"),
    ]

    operations = [
        migrations.AddField(
            model_name="receivedactivity",
            name="is_restricted",
            field=models.BooleanField(db_default=False, default=False),
        ),
    ]
