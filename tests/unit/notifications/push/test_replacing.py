"""A device shows one notification for each chat or sender, and none from hidden strangers."""

from accounts import services as accounts
from accounts.models import LIMIT, User
from common.ids import new_id
from tests.support.features.push import Device, PushService
from tests.support.features.timelines import Person
from tests.support.features.uploads import make_image
from tests.support.visitors.third_party import AppClient, app_of
from tests.unit.notifications.push.conftest import MENTIONED


def test_each_chat_and_each_sender_has_one_tag_and_one_topic(
    bobs: AppClient, carol: User, device: Device, push_service: PushService
) -> None:
    for _ in range(2):
        bobs.post("statuses", status="@alice public")
        bobs.post("statuses", status="@alice private", visibility="direct")
        bobs.post("statuses", status="@alice @carol group", visibility="direct")
        app_of(carol).post("statuses", status="@alice @bob group", visibility="direct")
        app_of(carol).post("statuses", status="@alice other")

    push_service.send()

    sent = {
        (push["body"].split()[-1], push["tag"], request.headers["Topic"])
        for request, push in zip(push_service.site.received, push_service.read(device), strict=True)
    }
    words, tags, topics = zip(*sent, strict=True)
    assert sorted(words) == ["group", "other", "private", "public"]
    assert len(set(tags)) == len(set(topics)) == 4


def test_a_message_names_its_group_and_its_attachments(
    alice: User, bob: User, carol: User, bobs: AppClient, device: Device, push_service: PushService
) -> None:
    for recipients, number in (([alice], 1), ([alice, carol], 2)):
        Person(bob).post(
            "",
            visibility="mentioned",
            recipient_ids=[str(user.id) for user in recipients],
            media_ids=[str(make_image(bob.id).id) for _ in range(number)],
        )

    push_service.send()

    assert {(push["title"], push["body"]) for push in push_service.read(device)} == {
        ("Bob sent you a message", "An image"),
        ("Bob wrote to your group", "2 attachments"),
    }


def test_a_hidden_account_rings_only_its_followers(
    alice: User,
    bob: User,
    alices: AppClient,
    bobs: AppClient,
    device: Device,
    push_service: PushService,
) -> None:
    accounts.restrict(action_id=new_id(), user_id=bob.id, kind=LIMIT, is_lifted=False)
    bobs.post("statuses", status="@alice Tea?")
    bobs.post("statuses", status="@alice At five", visibility="direct")
    bobs.post(f"accounts/{alice.id}/follow")
    assert push_service.titles(device) == []

    alices.post(f"accounts/{bob.id}/follow")
    bobs.post("statuses", status="@alice Coffee?")

    assert push_service.titles(device) == [MENTIONED]
