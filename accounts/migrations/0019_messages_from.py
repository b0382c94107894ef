from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("accounts", "0018_first_and_last_words")]

    operations = [
        migrations.AddField(
            model_name="user",
            name="messages_from",
            field=models.CharField(db_default="everyone", default="everyone", max_length=9),
        ),
    ]
