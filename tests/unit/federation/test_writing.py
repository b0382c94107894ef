"""Members mention, answer and message remote people, up to the stored tweet."""

import pytest

from accounts import services as accounts
from common.text.length import measure
from common.text.tweet_urls import parse_tweet_url
from grpc_services.clients import remote_people
from grpc_services.domain.link_previews import list_links
from tests.support.features.drafts import DRAFTS, body_of, make_due, posted, save, schedule
from tests.support.features.federating import share
from tests.support.features.remote import make_remote_tweet, make_remote_user
from tweets import selectors
from tweets.models import Draft, Tweet
from tweets.services.backfill import backfill_tweets
from tweets.services.scheduling import post_due_drafts

HANDLE = "emil@far.example"
REMEDY = "Share with other servers"


@pytest.fixture
def emil(alice):
    return make_remote_user(HANDLE)


def recipients(tweet_id):
    return set(selectors.get_tweet(int(tweet_id)).recipient_ids)


def problem(response):
    assert response.status_code == 422, response.content
    return response.json()["error"]["message"]


def stop_sharing(user):
    accounts.update_profile(user_id=user.id, federates=False)


@pytest.mark.parametrize("visibility", ["public", "mentioned"])
@pytest.mark.parametrize(
    ("typed", "handle"),
    [
        ("BOB.b@FAR.example", "Bob.B@far.example"),
        ("bob.@far.example", "bob.@far.example"),
        ("-bob-@far.example:443", "-bob-@far.example"),
        ("bob@127.0.0.21:9221", "bob@127.0.0.21:9221"),
        ("bob@Bücher.de", "bob@xn--bcher-kva.de"),
        ("bob@例え.テスト", "bob@xn--r8jz45g.xn--zckzah"),
        ("b" * 64 + "@far.example", "b" * 64 + "@far.example"),
    ],
)
def test_a_handle_is_one_mention(post, bob, typed, handle, visibility):
    make_remote_user(handle)
    text = f"@{typed}. Hello"

    entities = selectors.get_tweet(int(post(text, visibility=visibility))).entities

    [mention] = entities.mentions
    assert (mention.username, text[mention.start : mention.end]) == (handle, f"@{typed}")
    assert entities.urls == list_links(text) == ()
    assert measure(text) == len(f"@{typed.partition('@')[0]}. Hello")


def test_japanese_text_ends_a_handle_only_in_public(post, emil):
    assert recipients(post(f"@{HANDLE}です")) == {emil.id}
    assert recipients(post(f"@{HANDLE}です", visibility="followers")) == set()


def test_an_unknown_handle_is_text_or_refused(post, as_alice, emil, bob):
    text = f"@{HANDLE}.org @emil.x@far.example @bob.@far.example"

    assert recipients(post(text)) == set()
    assert recipients(post(text, recipient_ids=[str(emil.id)])) == {emil.id}
    response = as_alice.post("/tweet", {"content": text, "visibility": "mentioned"})
    assert f"@{HANDLE}.org cannot get" in problem(response)


def test_free_hosts_do_not_lift_the_limit_on_characters(as_alice):
    text = f"@a@{'x' * 60}.example " * 60

    assert measure(text) == 180
    assert "at most" in problem(as_alice.post("/tweet", {"content": text}))


def test_a_site_without_federation_knows_no_handles(api):
    assert measure(f"@{HANDLE}") == len(f"@{HANDLE}")
    assert api.get("/users", {"handles": HANDLE}).json() == {"users": []}
    assert parse_tweet_url(f"https://our.example/@{HANDLE}/1234567890") is None


def test_the_page_of_a_remote_post_is_a_tweet_url(fediverse):
    assert parse_tweet_url(f"https://our.example/@{HANDLE}/1234567890").tweet_id == 1234567890


@pytest.mark.parametrize("visibility", ["public", "followers", "mentioned"])
def test_an_edit_keeps_the_former_owner_of_a_handle(post, as_alice, emil, visibility):
    id = post(f"@{HANDLE} hi", visibility=visibility)
    make_remote_user(HANDLE)

    response = as_alice.patch(f"/tweet/{id}", {"content": f"@{HANDLE.upper()} secret"})

    assert (response.status_code, recipients(id)) == (200, {emil.id})


def test_an_edit_does_not_address_the_successor_of_a_blocked_person(post, as_alice, emil):
    as_alice.post(f"/users/{emil.id}/block")
    id = post(f"beware of @{HANDLE}", visibility="followers")
    make_remote_user(HANDLE)

    response = as_alice.patch(f"/tweet/{id}", {"content": f"Beware of @{HANDLE}"})

    assert (response.status_code, recipients(id)) == (200, set())


@pytest.mark.parametrize("store", [save, schedule])
def test_a_draft_does_not_reach_the_next_owner_of_a_handle(as_alice, emil, store):
    path = f"{DRAFTS}/{store(as_alice, f'@{HANDLE} hi', visibility='followers')['id']}"
    make_remote_user(HANDLE)
    make_due()
    post_due_drafts()

    assert as_alice.patch(path, body_of(f"@{HANDLE} secret")).status_code == 200
    assert "passed to another account" in problem(as_alice.post(f"{path}/publish"))
    as_alice.patch(path, body_of("secret"))
    as_alice.post(f"{path}/publish")
    assert posted() == ["secret"]


def test_the_backfill_resolves_neither_handles_nor_remote_texts(post, emil, bob, sign_in):
    ids = [int(post(f"@{HANDLE}", sign_in(bob))), make_remote_tweet(emil, "@alice").id]

    backfill_tweets(tweet_ids=ids)

    assert list(Tweet.objects.values_list("mentions", flat=True)) == ["", ""]


@pytest.mark.parametrize("action", ["like", "repost", "reply"])
def test_a_reaction_needs_consent(as_alice, emil, bob, sign_in, action):
    path = f"/tweet/{make_remote_tweet(emil).id}/{action}"
    body = {"content": "hi"} if action == "reply" else None

    assert as_alice.post(path, body).status_code == 200
    assert REMEDY in problem(sign_in(bob).post(path, body))


@pytest.mark.parametrize("action", ["like", "repost"])
def test_undoing_and_remote_people_need_no_consent(as_alice, alice, emil, action):
    id, other = make_remote_tweet(emil).id, make_remote_user()
    as_alice.post(f"/tweet/{id}/{action}")
    stop_sharing(alice)

    remote_people.set_reaction(action, user_id=other.id, tweet_id=id)

    assert as_alice.delete(f"/tweet/{id}/{action}").json()["tweet"][f"num_{action}s"] == 1


@pytest.mark.parametrize("is_by_id", [True, False])
def test_a_message_needs_the_consent_of_each_member(as_alice, alice, bob, emil, is_by_id):
    body = {"content": f"@bob @{HANDLE} hi", "visibility": "mentioned"}
    body |= {"recipient_ids": [str(bob.id), str(emil.id)]} if is_by_id else {}

    assert "@bob does not share" in problem(as_alice.post("/tweet", body))
    share(bob)
    assert recipients(as_alice.post("/tweet", body).json()["tweet"]["id"]) == {bob.id, emil.id}
    stop_sharing(alice)
    assert REMEDY in problem(as_alice.post("/tweet", body))


def test_an_edit_must_drop_a_reader_who_has_stopped_sharing(post, as_alice, bob, emil):
    share(bob)
    path = f"/tweet/{post(f'@bob @{HANDLE} hi', visibility='mentioned')}"
    stop_sharing(bob)

    assert "@bob does not" in problem(as_alice.patch(path, {"content": f"@bob @{HANDLE} ho"}))
    assert as_alice.patch(path, {"content": f"@{HANDLE} ho"}).status_code == 200


def test_an_edit_of_an_older_tweet_reaches_no_other_server(post, as_alice, alice, emil):
    tweet, note = post(), post(visibility="mentioned")
    message, edit = post(recipient_ids=[str(emil.id)]), {"content": f"@{HANDLE} hi"}
    stop_sharing(alice)
    share(alice)

    assert as_alice.patch(f"/tweet/{tweet}", edit).json()["tweet"]["entities"]["mentions"] == []
    assert "older than" in problem(as_alice.patch(f"/tweet/{note}", edit))
    assert "older than" in problem(as_alice.patch(f"/tweet/{message}", edit))
    assert as_alice.delete(f"/tweet/{message}").status_code == 200


def test_a_scheduled_reply_needs_consent_when_it_is_posted(as_alice, alice, emil):
    schedule(as_alice, "hi", reply_to=str(make_remote_tweet(emil).id))
    stop_sharing(alice)

    make_due()
    post_due_drafts()

    assert REMEDY in Draft.objects.get().failure
