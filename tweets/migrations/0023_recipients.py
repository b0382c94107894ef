from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("tweets", "0022_draft_widest")]

    operations = [
        migrations.AddField("tweet", "recipients", models.TextField(blank=True, null=True)),
        migrations.AddField(
            "tweet", "inherits_recipients", models.BooleanField(blank=True, null=True)
        ),
        migrations.AddConstraint(
            "tweet",
            models.CheckConstraint(
                condition=models.Q(recipients__isnull=True) | models.Q(mentions=""),
                name="tweets_tweet_addressed_has_no_mentions",
            ),
        ),
        migrations.AddField("tweetversion", "recipients", models.TextField(blank=True, null=True)),
        migrations.AddField("draft", "recipient_ids", models.JSONField(null=True)),
        migrations.CreateModel(
            name="AddressedDraft",
            fields=[
                (
                    "draft",
                    models.OneToOneField(
                        on_delete=models.DO_NOTHING,
                        primary_key=True,
                        related_name="+",
                        serialize=False,
                        to="tweets.draft",
                    ),
                ),
            ],
        ),
        migrations.AddField(
            "chatmember", "hidden_up_to", models.BigIntegerField(db_default=0, default=0)
        ),
        migrations.CreateModel(
            name="ChatMute",
            fields=[
                ("id", models.BigAutoField(primary_key=True, serialize=False)),
                ("chat_id", models.BigIntegerField()),
                ("user_id", models.BigIntegerField()),
            ],
            options={
                "constraints": [
                    models.UniqueConstraint(
                        fields=("user_id", "chat_id"), name="tweets_chatmute_once"
                    )
                ],
            },
        ),
    ]
