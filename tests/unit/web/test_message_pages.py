"""A message on its own page, outside its chat."""

from django.core.files.uploadedfile import SimpleUploadedFile

from accounts.models import User
from accounts.services import block
from tests.support.samples.form_files import stripes
from tests.unit.web.conftest import Visit
from tweets.models import Tweet


def test_it_withholds_media_and_offers_no_reply_under_a_block(
    alice: User, bob: User, visit: Visit
) -> None:
    writer, reader = visit(alice), visit(bob)
    writer.post("/messages/@bob", {"file_1": SimpleUploadedFile("photo.png", stripes("red"))})
    id = Tweet.objects.get().id
    address, offers = f"/@alice/{id}", ('class="composer"', "act reply", "act like")

    page = reader.get(address).text

    assert "/media/files/" in writer.get(address).text
    assert "/media/files/" not in page
    assert f"reveal={id}" in page
    assert [offer for offer in offers if offer not in page] == []

    block(user_id=alice.id, target_id=bob.id)
    page = reader.get(address).text
    page += reader.post(f"/t/{id}/bookmark", headers={"HX-Request": "true"}).text

    assert "Report message" in page
    assert [offer for offer in offers if offer in page] == []
