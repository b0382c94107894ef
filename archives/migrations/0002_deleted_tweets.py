from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("archives", "0001_initial")]

    operations = [
        migrations.AddField("job", "skips_deleted", models.BooleanField(null=True)),
        migrations.AddField("job", "reader_version", models.SmallIntegerField(null=True)),
    ]
