from typing import Any

from django.db import migrations, models


def _user() -> "models.ForeignKey[Any, Any]":
    return models.ForeignKey(
        "accounts.user", models.DO_NOTHING, db_constraint=False, db_index=False, related_name="+"
    )


class Migration(migrations.Migration):
    dependencies = [("accounts", "0028_index_of_handles")]

    operations = [
        migrations.CreateModel(
            "DomainBlock",
            [
                ("id", models.BigIntegerField(primary_key=True, serialize=False)),
                ("user", _user()),
                ("domain", models.TextField()),
            ],
            options={
                "indexes": [models.Index(fields=["user", "-id"], name="accounts_domainblock_of")],
                "constraints": [
                    models.UniqueConstraint(fields=("domain", "user"), name="accounts_domainblock_once")
                ],
            },
        ),
        migrations.CreateModel(
            "PersonDomain",
            [
                ("id", models.BigAutoField(primary_key=True, serialize=False)),
                ("user", _user()),
                ("domain", models.TextField()),
            ],
            options={
                "indexes": [models.Index(fields=["user", "domain"], name="accounts_persondomain_of")],
                "constraints": [
                    models.UniqueConstraint(fields=("domain", "user"), name="accounts_persondomain_once")
                ],
            },
        ),
        migrations.CreateModel(
            "DomainChange",
            [
                ("id", models.BigAutoField(primary_key=True, serialize=False)),
                ("user", _user()),
                ("domain", models.TextField()),
                ("is_remote", models.BooleanField()),
                ("after_id", models.BigIntegerField(default=0)),
            ],
            options={
                "constraints": [
                    models.UniqueConstraint(fields=("user", "domain"), name="accounts_domainchange_once")
                ],
            },
        ),
    ]
