"""An older version deletes an account, and leaves its link to the provider behind."""

from io import StringIO

from django.core.management import call_command

from accounts.models import Identity, User

ISSUER = "https://id.example.com"


def test_the_identity_of_a_deleted_account_is_found_and_removed(alice: User, bob: User) -> None:
    User.objects.filter(id=bob.id).delete()
    Identity.objects.create(user_id=alice.id, issuer=ISSUER, subject="alice")
    Identity.objects.create(user_id=bob.id, issuer=ISSUER, subject="bob")
    output = StringIO()

    # One of two accounts exceeds the share that a repair may delete unasked.
    call_command(
        "audit", "--allow-mass-deletion", wait=0, only=["deletions"], repair=True, stdout=output
    )

    assert f"user {bob.id} is deleted but has a link to the provider" in output.getvalue()
    assert Identity.objects.get().user_id == alice.id
