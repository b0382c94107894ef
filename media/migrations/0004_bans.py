from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("media", "0003_indexes_for_growth"),
    ]

    operations = [
        migrations.CreateModel(
            name="Ban",
            fields=[
                ("id", models.BigIntegerField(primary_key=True, serialize=False)),
                ("user_id", models.BigIntegerField(db_index=True)),
                ("upload_digest", models.CharField(default="", max_length=64)),
                ("file_digest", models.CharField(default="", max_length=64)),
                ("is_lifted", models.BooleanField(default=False)),
            ],
        ),
        migrations.AlterModelOptions(
            name="media",
            options={"verbose_name": "image or video", "verbose_name_plural": "images and videos"},
        ),
        migrations.AddField(
            model_name="media",
            name="upload_digest",
            field=models.CharField(db_default="", default="", max_length=64),
        ),
    ]
