from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("tweets", "0020_indexes_of_posted")]

    operations = [
        migrations.AddField(model_name="draft", name="meanings", field=models.JSONField(null=True)),
    ]
