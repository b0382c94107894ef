"""The queue in the admin, and who may work in it."""

from functools import partial

import pytest
from django.contrib.auth.models import Group, Permission

from accounts.models import User
from common.database.transactions import alias
from common.ids import new_id
from common.permissions import MODERATORS_GROUP
from moderation import roles
from moderation.models import Action, LogEntry
from moderation.services import reporting
from tests.support.factories import UserFactory
from tests.support.features.moderation import (
    CaseAdminClient,
    actions_against,
    make_moderator,
    report,
)
from tests.support.features.timelines import Person
from tweets.models import Tweet


@pytest.mark.core
def test_one_action_handles_fifty_reports_and_can_be_undone(
    author, desk, api, django_assert_max_num_queries
):
    tweet = author.post("pills")
    for user in UserFactory.create_batch(50):
        reporting.report(reporter_id=user.id, user_id=author.id, reason="spam", tweet_ids=[tweet])
    assert desk.queue() == [("alice", 50, 0)]
    with django_assert_max_num_queries(15):
        assert desk.read().count("pills") == 1

    action = desk.act("suspend")
    assert (desk.queue(), api.get("/users/alice").status_code) == ([], 404)
    assert desk.queue(q="@Ali") == desk.queue(state="closed") == [("alice", 0, 0)]

    desk.undo(action)
    desk.undo(action)
    assert (desk.queue(), api.get("/users/alice").status_code) == ([("alice", 50, 0)], 200)
    assert [one.step for one in LogEntry.objects.order_by("id")] == ["suspend", "undo"]


def test_an_old_page_closes_no_unread_report_and_acts_once(author, reporter, reader, desk):
    report(reporter, author)
    seen = new_id()
    report(reader, author)

    desk.act("warn", seen=seen)

    assert "has just decided" in desk.send("warn", seen=seen).text
    assert (desk.queue(), len(actions_against(author))) == ([("alice", 1, 0)], 1)


def test_a_bulk_action_asks_first_and_skips_staff(author, reporter, reader, desk):
    people = (author, reader, Person(make_moderator("max")))
    for person in people:
        report(reporter, person, person.post())
    decide = partial(desk.select, "moderation/case", "decide", *(one.id for one in people))

    assert "This cannot be undone" in decide().text
    assert Tweet.objects.count() == 3
    decide(kind="remove", reason="spam", seen=new_id())

    assert (desk.queue(), Tweet.objects.count()) == ([("max", 1, 0)], 1)


def test_only_a_superuser_undoes_an_action_against_staff(mona):
    colleague = make_moderator("max")
    superuser = UserFactory.create(is_staff=True, is_superuser=True)
    superusers_desk = CaseAdminClient(superuser, colleague.id)
    action = superusers_desk.act("limit")

    refused = CaseAdminClient(mona, colleague.id).press(undo=action)

    assert "this account has a role; ask an administrator" in refused.text.lower()
    assert Action.objects.get(id=action).undone_at is None
    superusers_desk.undo(action)
    assert Action.objects.get(id=action).undone_at


def test_only_the_accounts_tweets_are_removed_and_for_good(author, reporter, reader, desk):
    reported, other = author.post(), reader.post()
    report(reporter, author, reported)

    assert "tick them first" in desk.send("remove", other).text
    action = desk.act("remove", reported, other)

    assert Tweet.objects.get().id == other
    assert "A removal cannot be undone" in desk.press(undo=action).text


def test_moderators_read_all_texts_of_a_tweet_with_or_without_a_report(author, reporter, desk):
    poll = {"options": ["<b>pills", "no"], "expires_in": 3600}
    tweet = author.post(content_warning="cheap", poll=poll)
    report(reporter, author, tweet)

    for page in (desk.read(), desk.client.get(f"/admin/tweets/tweet/{tweet}/change/").text):
        assert "&lt;b&gt;pills" in page
        assert "cheap" in page


def test_staff_do_not_learn_who_reported_them(reporter, mona):
    message = Person(mona).post("@bob boo", visibility="mentioned")
    report(reporter, mona, message, text="rude to me")
    desk = CaseAdminClient(mona, mona.id)
    assert (desk.queue(), desk.send("dismiss").status_code) == ([], 404)

    User.objects.filter(id=mona.id).update(is_superuser=True)
    page = desk.read()
    assert "1 open report" in page
    assert "@bob" not in page
    assert "rude to me" not in page


def test_a_group_keeps_the_permissions_that_it_is_given(desk):
    granted = Group.objects.get(name=MODERATORS_GROUP).permissions
    granted.remove(Permission.objects.get(codename="change_case"))
    roles.create_group(alias("accounts"))

    assert "0 open reports" in desk.read()
    assert desk.send("warn").status_code == desk.press(note="1", text="hi").status_code == 403
