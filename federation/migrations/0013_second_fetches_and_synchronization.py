from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("federation", "0012_spacing"),
    ]

    operations = [
        migrations.AddField(
            model_name="incoming",
            name="synchronization",
            field=models.TextField(db_default="", default=""),
        ),
        migrations.AddField(
            model_name="refresh",
            name="post_uri",
            field=models.TextField(db_default="", default=""),
        ),
        # Only the choices change.
        migrations.SeparateDatabaseAndState(
            state_operations=[
                migrations.AlterField(
                    model_name="refresh",
                    name="subject",
                    field=models.CharField(
                        choices=[
                            ("profile", "Profile"),
                            ("avatar", "Avatar"),
                            ("deletion", "Deletion"),
                            ("again", "Again"),
                        ],
                        max_length=8,
                    ),
                ),
            ]
        ),
    ]
