import django.utils.timezone
from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("federation", "0010_indexes_of_inboxes"),
    ]

    operations = [
        migrations.SeparateDatabaseAndState(
            state_operations=[
                migrations.AlterField(
                    model_name="lane",
                    name="job",
                    field=models.CharField(
                        choices=[
                            ("send", "Send"),
                            ("verify", "Verify"),
                            ("receive", "Receive"),
                            ("refresh", "Refresh"),
                            ("look_up", "Look Up"),
                            ("image", "Image"),
                            ("import", "Import"),
                            ("fill", "Fill"),
                        ],
                        max_length=7,
                    ),
                ),
            ]
        ),
        migrations.CreateModel(
            name="Fill",
            fields=[
                ("id", models.BigIntegerField(primary_key=True, serialize=False)),
                ("lane_id", models.BigIntegerField()),
                ("due_at", models.DateTimeField(default=django.utils.timezone.now)),
                ("num_failures", models.SmallIntegerField(default=0)),
                ("subject_id", models.BigIntegerField(unique=True)),
                ("is_post", models.BooleanField()),
                ("has_news", models.BooleanField(default=False)),
            ],
            options={
                "abstract": False,
                "indexes": [models.Index(fields=["lane_id", "id"], name="federation_fill_lane")],
            },
        ),
    ]
