"""Reports, and how long their copies stay."""

from datetime import timedelta
from functools import partial

import pytest
from django.utils import timezone

from accounts import services as accounts
from accounts.models import Restriction
from common.ids import new_id
from media.models import Media
from media.services.pruning import prune_media
from moderation.models import Action, Case, Note, Report, Snapshot
from moderation.permissions import Moderator
from moderation.services import deciding, reporting
from moderation.services.pruning import prune_reports
from tests.support.factories import UserFactory
from tests.support.features.moderation import CaseAdminClient, report
from tests.support.features.tweets import edit_under_block
from tests.support.features.uploads import loads, make_image, post_image, stored_keys
from tests.support.races import kinds, run_concurrently
from tweets.models import SensitiveMark, TweetVersion


def prune_after(days):
    Report.objects.exclude(closed_at=None).update(closed_at=timezone.now() - timedelta(days=days))
    Media.objects.update(kept_until=None)
    prune_reports()
    prune_media()


def test_a_refused_report_names_the_field(author, reporter, reader):
    refused = [
        ("user_id", report(reporter, reporter)),
        ("reason", report(reporter, author, reason="boring")),
        ("text", report(reporter, author, text="x" * 1001)),
        ("tweet_ids", report(reporter, author, *range(1, 22))),
        ("tweet_ids", report(reporter, author, reader.post())),
    ]

    for field, answer in refused:
        assert list(answer.json()["error"]["fields"]) == [field]
    assert not Report.objects.exists()


@pytest.mark.core
def test_a_repeated_key_sends_one_report(author, reporter):
    tweet = author.post()
    first = report(reporter, author, tweet, key="k").json()
    author.client.delete(f"/tweet/{tweet}")

    assert report(reporter, author, tweet, key="k").json() == first
    assert report(reporter, author, key="k").status_code == 422
    assert Report.objects.count() == 1


def test_a_person_sends_fifty_reports_a_day(author, reporter, reader):
    report(reporter, author)
    Report.objects.bulk_create(
        Report(id=new_id(), case_id=author.id, reporter_id=reporter.id) for _ in range(49)
    )

    assert report(reporter, author).status_code == 429
    assert report(reader, author).status_code == 200


def test_copies_outlive_edits_and_removal_by_thirty_days(author, reporter, desk, drain):
    picture = make_image(author.id)
    tweet = post_image(author.client, picture, content="<b>pills</b>")
    address = f"/admin/media/media/{picture.id}/reported/"
    assert desk.client.get(address).status_code == 404
    report(reporter, author, tweet["id"])
    author.client.patch(f"/tweet/{tweet['id']}", {"content": "kittens"})
    desk.act("remove", tweet["id"])
    desk.select("media/media", "delete_selected", picture.id)
    drain()

    prune_after(29)
    assert "&lt;b&gt;pills" in desk.read()
    assert b"".join(desk.client.get(address).streaming_content)
    assert not loads(tweet["media"][0]["url"])
    assert (
        CaseAdminClient(UserFactory.create(is_staff=True), 0).client.get(address).status_code == 403
    )

    prune_after(31)
    assert "pills" not in desk.read()
    assert desk.client.get(address).status_code == 404
    assert stored_keys() == set()


def test_a_report_keeps_the_first_and_the_last_versions(author, reporter, desk):
    tweet = author.post("a threat", content_warning="beware")
    author.edit(tweet, "kittens")
    TweetVersion.objects.bulk_create(
        TweetVersion(tweet_id=tweet, content=f"text {n}.", written_at=timezone.now())
        for n in range(2, 31)
    )

    report(reporter, author, tweet)
    author.delete(tweet)

    page = desk.read()
    assert "Before edit 1:\nWarning: beware\na threat" in page
    assert "Before edit 30:\ntext 30." in page
    assert page.count("Before edit") == 20


def test_a_report_without_tweets_leads_to_all_tweets_of_a_blocker(author, reporter, desk):
    author.post("@bob a threat")
    author.block(reporter)

    assert report(reporter, author).status_code == 200

    all_tweets = f"/admin/tweets/tweet/?q={author.id}"
    assert all_tweets in desk.read()
    assert "a threat" in desk.client.get(all_tweets).text


@pytest.mark.parametrize("blocker", ["author", "reporter"])
def test_a_message_is_reported_as_it_was_before_a_block(
    author, reporter, reader, desk, drain, blocker
):
    message = author.post("a threat", recipient_ids=[str(reporter.id)])
    author.edit(message, "a worse threat")
    author.block(reporter) if blocker == "author" else reporter.block(author)
    drain()
    edit_under_block(message, "kittens")

    assert report(reader, author, message).status_code == 404
    assert report(reporter, author, message).status_code == 200

    copy = Snapshot.objects.get(tweet_id=message)
    assert (copy.text, copy.is_message) == ("a worse threat\n\nBefore edit 1:\na threat", True)
    assert "a worse threat" in desk.read()


@pytest.mark.core
def test_a_report_copies_nothing_that_the_reporter_cannot_read(author, reporter, reader):
    parent = reader.post("@alice the parent", visibility="mentioned")
    message = author.reply(parent, "only for carol")
    author.edit(message, "@bob a threat")
    author.edit(message, "@bob kittens")

    assert report(reporter, author, message).status_code == 200

    copy = Snapshot.objects.get(tweet_id=message)
    assert copy.text == "@bob kittens\n\nBefore edit 1:\n@bob a threat"


def test_deleted_accounts_leave_reports_for_their_time_and_then_the_log(
    author, reporter, desk, drain
):
    tweet = author.post("pills")
    report(reporter, author, tweet)
    desk.act("sensitive", tweet)
    desk.undo(desk.act("limit"))
    desk.press(note="1", text="again")
    report(reporter, author, tweet)
    for person in (author, reporter):
        accounts.delete_user(user_id=person.id)
    drain()

    prune_after(31)
    assert Report.objects.get().reporter_id is None
    assert "pills" in desk.read()
    desk.act("dismiss")
    prune_after(31)

    for model in (Case, Action, Note, Snapshot, Restriction, SensitiveMark):
        assert not model.objects.exists(), model
    assert "(deleted)" in desk.client.get("/admin/moderation/logentry/").text


def test_racing_reports_are_counted_and_one_of_racing_moderators_decides(
    transactional_db, alice, bob, carol
):
    send = partial(reporting.report, user_id=alice.id, reason="spam")
    same = partial(send, reporter_id=bob.id, idempotency_key="k")
    assert (
        kinds(run_concurrently([same, partial(send, reporter_id=carol.id)] * 4)) == ["Report"] * 8
    )
    assert Case.objects.get().num_reports == 5

    root = Moderator(id=1, username="root", is_superuser=True)
    act = partial(deciding.take_actions, root, "suspend", user_id=alice.id, seen=new_id())
    assert kinds(run_concurrently([act] * 3)) == ["Conflict", "Conflict", "list"]


@pytest.mark.parametrize("appealed", ["remove", "warn"])
@pytest.mark.parametrize(
    ("decide", "column"), [(deciding.uphold, "upheld_at"), (deciding.grant, "undone_at")]
)
def test_an_appeal_keeps_the_reports_until_30_days_after_its_decision(
    author, reporter, mona, appealed, decide, column
):
    moderator = Moderator(id=mona.id, username="mona", is_superuser=True)
    report(reporter, author, author.post("pills"))
    deciding.take_actions(moderator, "remove", "warn", user_id=author.id)
    action = Action.objects.get(kind=appealed)
    deciding.appeal(user_id=author.id, action_id=action.id, text="It was a joke")

    prune_after(days=90)
    assert Snapshot.objects.filter(text="pills").exists()

    decide(moderator, user_id=author.id, action_id=action.id)
    Action.objects.filter(id=action.id).update(**{column: timezone.now() - timedelta(days=29)})
    prune_after(days=90)
    assert Snapshot.objects.filter(text="pills").exists()

    Action.objects.filter(id=action.id).update(**{column: timezone.now() - timedelta(days=31)})
    prune_after(days=90)
    assert not Report.objects.exists()


def test_an_appeal_keeps_no_report_that_came_after_its_action(author, reporter, desk):
    report(reporter, author)
    deciding.appeal(user_id=author.id, action_id=desk.act("warn"), text="It was a joke")
    report(reporter, author, author.post("pills"))
    desk.act("dismiss")

    prune_after(days=31)

    assert [kept.closed_by.kind for kept in Report.objects.all()] == ["warn"]
