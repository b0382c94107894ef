from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("messaging", "0007_drop_media_slices")]

    operations = [
        migrations.AddIndex(
            "outboxevent",
            models.Index(
                models.Func("body", output_field=models.TextField(), template="substr(%(expressions)s, 1, 25)"),
                condition=models.Q(("routing_key", "tweet.created")),
                name="messaging_outbox_tweet",
            ),
        ),
    ]
