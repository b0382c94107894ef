"""On PostgreSQL, releases 0.3 to 0.7.0 refuse a newer database only by the word in this name."""

from django.db import migrations


class Migration(migrations.Migration):
    dependencies = [("web", "0001_initial")]

    operations = [migrations.RemoveField("session", "refreshing_until")]
