import accounts.models.admission
import django.core.validators
from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("accounts", "0020_unconfirmed_mails"),
    ]

    operations = [
        migrations.CreateModel(
            name="Alert",
            fields=[
                ("user_id", models.BigIntegerField(primary_key=True, serialize=False)),
                ("asked_at", models.DateTimeField(null=True)),
                ("due_at", models.DateTimeField(db_index=True, null=True)),
                ("sent_at", models.DateTimeField(null=True)),
            ],
        ),
        migrations.CreateModel(
            name="Invitation",
            fields=[
                (
                    "id",
                    models.BigAutoField(
                        auto_created=True, primary_key=True, serialize=False, verbose_name="ID"
                    ),
                ),
                (
                    "code",
                    models.CharField(
                        default=accounts.models.admission.new_code,
                        editable=False,
                        max_length=32,
                        unique=True,
                    ),
                ),
                (
                    "note",
                    models.CharField(
                        blank=True, help_text="Only moderators read it.", max_length=100
                    ),
                ),
                (
                    "max_uses",
                    models.PositiveSmallIntegerField(
                        default=1,
                        validators=[django.core.validators.MinValueValidator(1)],
                        verbose_name="people it admits",
                    ),
                ),
                (
                    "num_uses",
                    models.PositiveSmallIntegerField(
                        default=0, editable=False, verbose_name="people admitted"
                    ),
                ),
                (
                    "expires_at",
                    models.DateTimeField(
                        default=accounts.models.admission.in_a_week,
                        help_text="In UTC.",
                        verbose_name="valid until",
                    ),
                ),
                ("created_by", models.CharField(editable=False, max_length=30)),
            ],
        ),
        migrations.CreateModel(
            name="RefusedDomain",
            fields=[
                (
                    "id",
                    models.BigAutoField(
                        auto_created=True, primary_key=True, serialize=False, verbose_name="ID"
                    ),
                ),
                (
                    "name",
                    models.CharField(
                        help_text="For example spam.example. Its subdomains are refused, too. Accounts that have such an address keep it.",
                        max_length=253,
                        unique=True,
                        validators=[django.core.validators.DomainNameValidator(accept_idna=False)],
                        verbose_name="domain",
                    ),
                ),
            ],
            options={
                "verbose_name": "refused e-mail domain",
            },
        ),
    ]
