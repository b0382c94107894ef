from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("accounts", "0026_site_profile")]

    operations = [
        migrations.AddField("user", "federates_from", models.BigIntegerField(blank=True, null=True)),
        migrations.AddField("user", "handle", models.TextField(blank=True, null=True)),
        migrations.AddField("user", "url", models.TextField(blank=True, db_default="", default="")),
    ]
