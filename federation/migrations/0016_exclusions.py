from django.db import migrations, models

# Earlier releases kept no record of refusals and removals, so each host may have had one.
_FILL_SQL = """
INSERT INTO federation_exclusion (user_id, host)
SELECT user_id, host FROM federation_holder
UNION
SELECT user_id, inbox_host FROM federation_holder JOIN federation_actor USING (inbox)
WHERE inbox_host > ''
"""


class Migration(migrations.Migration):
    dependencies = [("federation", "0015_breaking_one_version")]

    operations = [
        migrations.CreateModel(
            name="Exclusion",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                ("user_id", models.BigIntegerField()),
                ("host", models.TextField()),
            ],
            options={
                "constraints": [models.UniqueConstraint(fields=("user_id", "host"), name="federation_exclusion_once")],
            },
        ),
        migrations.AlterField(
            "delivery",
            "waits_for",
            models.CharField(choices=[("pause", "Pause"), ("refusal", "Refusal"), ("rule", "Rule"), ("confirmation", "Confirmation"), ("spacing", "Spacing"), ("consent", "Consent"), ("removal", "Removal")], db_default="", default="", max_length=12),
        ),
        migrations.AddIndex(
            "delivery",
            models.Index(condition=models.Q(("kind__in", ("reject", "block"))), fields=["sender_id"], name="federation_delivery_removal"),
        ),
        migrations.RunSQL(_FILL_SQL, migrations.RunSQL.noop),
    ]
