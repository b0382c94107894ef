"""Authors decide who may reply and quote, and can take their tweet out of a quote."""

import pytest

from notifications.models import Notification
from tests.support.features.drafts import later
from tests.support.features.timelines import Person
from tests.support.visitors.third_party import app_of


@pytest.fixture
def author(alice):
    return Person(alice)


def try_reply(client, parent_id, **fields):
    return client.post(f"/tweet/{parent_id}/reply", {"content": "hi", **fields})


@pytest.mark.core
def test_every_way_of_writing_is_refused_at_every_depth(author, bob, as_bob):
    reply_id = author.reply(author.post(reply_policy="followers"))
    thread = {"parts": [{"content": "hi"}], "reply_to": str(reply_id)}
    draft = as_bob.post("/users/me/drafts", thread).json()["draft"]

    responses = [
        try_reply(as_bob, reply_id),
        as_bob.post("/threads", thread),
        as_bob.post("/users/me/scheduled", thread | {"scheduled_at": later(days=1)}),
        as_bob.post(f"/users/me/drafts/{draft['id']}/publish"),
        app_of(bob).ask("POST", "statuses", status="hi", in_reply_to_id=str(reply_id)),
    ]

    assert [response.status_code for response in responses] == [403] * 5
    assert all(b"followers" in response.content for response in responses)
    assert as_bob.get(f"/tweet/{reply_id}").json()["may_reply"] is False

    Person(bob).follow(author)
    assert as_bob.get(f"/tweet/{reply_id}?depth=1").json()["may_reply"] is True
    assert try_reply(as_bob, reply_id).status_code == 200


def test_a_direct_message_passes_but_opens_no_way_in(author, bob, as_bob):
    message_id = Person(bob).reply(author.post(reply_policy="mentioned"), visibility="mentioned")
    assert try_reply(as_bob, message_id, visibility="public").status_code == 403


@pytest.mark.parametrize(("policy", "status"), [("mentioned", 403), ("everyone", 200)])
def test_deleting_a_limited_first_tweet_closes_the_thread(author, bob, as_bob, policy, status):
    root_id = author.post("hi @bob", reply_policy=policy)
    reply_id = Person(bob).reply(root_id)
    author.delete(root_id)
    assert try_reply(as_bob, reply_id).status_code == status


def test_only_the_first_tweet_takes_a_reply_policy(author, as_alice):
    reply_id, policy = author.reply(author.post()), {"reply_policy": "followers"}
    responses = [
        try_reply(as_alice, reply_id, **policy),
        as_alice.patch(f"/tweet/{reply_id}/policy", policy),
        as_alice.post("/threads", {"parts": [{"content": "a"}, {"content": "b", **policy}]}),
    ]
    assert [response.status_code for response in responses] == [422] * 3
    assert all(b"reply_policy" in response.content for response in responses)


def test_the_defaults_apply_unless_a_tweet_has_its_own_choice(author, as_alice):
    author.post()  # caches the author
    as_alice.patch("/users/me", {"reply_policy": "following", "quote_policy": "nobody"})
    parts = [{"content": "a", "quote_policy": "everyone"}, {"content": "b"}]
    first, second = as_alice.post("/threads", {"parts": parts}).json()["tweets"]
    assert (first["reply_policy"], first["quote_policy"]) == ("following", "everyone")
    assert (second["reply_policy"], second["quote_policy"]) == ("everyone", "nobody")


def test_an_unknown_relation_is_an_outage(author, as_bob, accounts_down):
    tweet_id = author.post(reply_policy="followers")
    accounts_down()
    assert try_reply(as_bob, tweet_id, visibility="public").status_code == 503
    assert as_bob.get(f"/tweet/{tweet_id}").status_code == 503


def test_a_change_is_no_edit_and_stops_only_new_quotes(author, bob, as_alice, as_bob):
    id = str(author.post())
    Person(bob).post(quote_of=id)
    tweet = as_alice.patch(f"/tweet/{id}/policy", {"quote_policy": "nobody"}).json()["tweet"]
    assert (tweet["edited_at"], tweet["num_quotes"]) == (None, 1)
    assert as_bob.post("/tweet", {"quote_of": id}).status_code == 403
    assert as_bob.post(f"/tweet/{id}/repost").status_code == 200


def test_apps_learn_whether_their_user_may_quote(author, bob, carol):
    author.post(quote_policy="followers")
    Person(bob).follow(author)
    pages = [app_of(user).get(f"accounts/{author.id}/statuses") for user in (bob, carol)]
    assert [page[0]["quote_approval"]["current_user"] for page in pages] == ["automatic", "denied"]


@pytest.mark.core
@pytest.mark.parametrize("is_blocked", [False, True])
def test_detaching_takes_the_tweet_out_everywhere(author, bob, as_alice, as_bob, drain, is_blocked):
    id = author.post()
    quote_id = Person(bob).post(quote_of=str(id))
    drain()
    assert as_bob.get(f"/tweet/{quote_id}").json()["tweet"]["quoted"]
    if is_blocked:
        Person(bob).block(author)
        assert as_alice.get(f"/tweet/{id}/quotes").json()["unavailable"] == [str(quote_id)]

    assert as_alice.delete(f"/tweet/{id}/quotes/{quote_id}").status_code == 200
    drain()

    quote = as_bob.get(f"/tweet/{quote_id}").json()["tweet"]
    assert (quote["quote_of"], quote["quote_detached"], "quoted" in quote) == (None, True, False)
    assert as_alice.get(f"/tweet/{id}").json()["tweet"]["num_quotes"] == 0
    assert not Notification.objects.exists()
    assert app_of(bob).get(f"statuses/{quote_id}")["quote"]["state"] == "revoked"
