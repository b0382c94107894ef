from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("accounts", "0049_former_emails"),
    ]

    operations = [
        migrations.CreateModel(
            name="SuspendedFollower",
            fields=[
                ("user_id", models.BigIntegerField(primary_key=True, serialize=False)),
            ],
        ),
    ]
