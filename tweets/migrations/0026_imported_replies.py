from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("tweets", "0025_indexes_for_growth")]

    operations = [
        migrations.AddField("tweet", "parent_url", models.TextField(blank=True, null=True)),
        migrations.AddField("tweet", "parent_name", models.TextField(blank=True, null=True)),
        migrations.AddField("origin", "alias", models.CharField(max_length=40, null=True)),
        migrations.AddField("origin", "was_recent", models.BooleanField(null=True)),
    ]
