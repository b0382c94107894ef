from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("tweets", "0039_say_post"),
    ]

    operations = [
        migrations.AddField(
            model_name="tweet",
            name="is_quote_requested",
            field=models.BooleanField(db_default=False, default=False),
        ),
    ]
