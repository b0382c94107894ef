from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("tweets", "0023_recipients")]

    operations = [
        migrations.CreateModel(
            name="Recount",
            fields=[
                ("id", models.BigAutoField(primary_key=True, serialize=False)),
                ("due_at", models.DateTimeField()),
                ("is_second_pass", models.BooleanField(default=False)),
                ("user_id", models.BigIntegerField(default=0)),
                ("event_id", models.BigIntegerField(default=0)),
            ],
        ),
    ]
