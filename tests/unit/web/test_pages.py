"""The pages, used by links and forms alone."""

import re
from typing import Any
from xml.etree import ElementTree

import pytest
from django.test import Client
from pytest_django import Settings

from accounts.models import Mute, User
from accounts.services import block
from tests.support.channels import network, reset_channels
from tests.support.factories import PASSWORD, TweetFactory
from tests.unit.web.conftest import Visit
from tweets.models import Tweet
from web.display.cards import render_card


def read(answer: Any) -> str:
    text: str = answer.content.decode()
    return text


def read_items(feed: Any) -> list[str | None]:
    return [
        item.findtext("description") for item in ElementTree.fromstring(feed.content).iter("item")
    ]


@pytest.mark.core
def test_sign_up_leads_to_people_to_follow(db: None) -> None:
    client = Client()
    form = {"username": "newcomer", "email": "new@example.com", "password": PASSWORD}

    answer = client.post("/signup", form)

    assert answer["Location"] == "/welcome"
    assert "Welcome, @newcomer!" in read(client.get("/welcome"))
    assert "confirms your address" in read(client.get("/welcome"))


def test_a_warning_hides_the_content_everywhere(alice: User, bob: User, visit: Visit) -> None:
    warned = TweetFactory.create(user_id=alice.id, content="He dies", content_warning="The film")
    TweetFactory.create(user_id=bob.id, content="See", quote_of=warned.id, quote_user_id=alice.id)
    client = visit(bob)
    client.post("/compose", {"content": "Really?", "reply": warned.id})

    for address in ("/@bob", f"/compose?reply={warned.id}", f"/compose?quote={warned.id}"):
        assert "He dies" not in read(client.get(address)), address
    title = read(client.get(f"/@alice/{warned.id}")).partition("</title>")[0]
    assert "The film" in title
    assert "He dies" not in title


def test_a_reply_names_whom_it_answers(alice: User, bob: User, visit: Visit) -> None:
    tweet = TweetFactory.create(user_id=alice.id, content="Hello")
    client = visit(bob)
    client.post("/compose", {"content": "Hi!", "reply": tweet.id})

    assert "Reply to @alice" in read(client.get("/@bob/replies"))


@pytest.mark.core
@pytest.mark.django_db(transaction=True)  # a commit invalidates the cache
def test_a_tweet_is_answered_edited_and_deleted(alice: User, bob: User, visit: Visit) -> None:
    tweet = TweetFactory.create(user_id=alice.id, content="Hello")
    author, reader = visit(alice), visit(bob)
    thread = f"/@alice/{tweet.id}"

    reader.post("/compose", {"content": "Hi!", "reply": tweet.id})
    author.post(f"{thread}/edit", {"content": "Hello again"})
    page = read(Client().get(thread))
    assert "Hi!" in page
    assert "Hello again" in page
    assert read(Client().get(f"{thread}/history")).count("Hello") == 2

    assert reader.post(f"{thread}/delete").status_code == 403
    assert author.post(f"{thread}/delete")["Location"] == "/@alice"
    assert Client().get(thread).status_code == 404


@pytest.mark.core
def test_a_press_answers_with_the_buttons_as_they_are_now(alice: User, visit: Visit) -> None:
    tweet = TweetFactory.create(user_id=alice.id)

    part = visit(alice).post(f"/t/{tweet.id}/like", headers={"hx-request": "true"})

    assert 'aria-label="Like, 1 so far"' in read(part)
    assert "<html" not in read(part)
    assert visit(alice).post(f"/t/{tweet.id}/explode").status_code == 404


def test_a_refused_press_says_why_in_plain_words(alice: User, visit: Visit) -> None:
    answer = visit(alice).post("/compose", {"content": " "}, headers={"hx-request": "true"})

    assert answer.status_code == 422
    assert answer["X-Reason"] == "The text must not be empty"


def test_an_address_under_another_name_leads_to_the_right_one(alice: User, bob: User) -> None:
    tweet = TweetFactory.create(user_id=alice.id)

    for address in (f"/@bob/{tweet.id}", f"/t/{tweet.id}"):
        assert Client().get(address)["Location"] == f"/@alice/{tweet.id}"
    assert Client().get("/@ALICE")["Location"] == "/@alice"


def test_a_new_reply_looks_as_it_does_in_its_thread(alice: User, visit: Visit) -> None:
    """There, nothing says that it is a reply."""
    client, tweet = visit(alice), TweetFactory.create(user_id=alice.id)
    form = {"content": "Me again", "reply": tweet.id}

    card = read(client.post("/compose", form, headers={"hx-request": "true"}))

    assert "Me again" in card
    assert ">Reply<" not in card


def test_the_next_page_is_a_link_and_a_part(alice: User) -> None:
    TweetFactory.create_batch(25, user_id=alice.id)
    page = read(Client().get("/@alice"))
    following = page.partition('class="next" href="')[2].partition('"')[0]

    part = Client().get(following.replace("&amp;", "&"), headers={"hx-request": "true"})

    assert following.startswith("/@alice?cursor=")
    assert "<html" not in read(part)
    assert read(part).count("<article") == 5


def test_a_profile_offers_everyone_to_follow(alice: User) -> None:
    page = read(Client().get("/@alice"))

    assert (
        'href="/login?next=/@alice&amp;follow=alice" aria-label="Log in to follow @alice"' in page
    )


def test_a_hashtag_is_followed_and_unfollowed(alice: User, visit: Visit) -> None:
    client = visit(alice)

    client.post("/tags/Bread")
    assert "Unfollow #bread" in read(client.get("/tags/bread"))
    client.post("/tags/bread", {"unfollow": ""})
    assert "Unfollow" not in read(client.get("/tags/bread"))


def test_a_mute_may_end_by_itself_and_spare_notifications(
    alice: User, bob: User, visit: Visit
) -> None:
    client = visit(alice)

    def mute(**fields: str) -> Mute:
        answer = client.post("/@bob/mute", fields)
        assert (answer.status_code, answer["Location"]) == (302, "/@bob")
        return Mute.objects.get(user_id=alice.id, target_id=bob.id)

    assert "1 week" in read(client.get("/@bob/mute"))
    for_a_day = mute(duration="86400")
    assert for_a_day.until is not None
    assert not for_a_day.hides_notifications
    assert re.search(r"You mute @bob +until", read(client.get("/@bob")))
    for_ever = mute()  # the button of the profile
    assert for_ever.until is None
    assert for_ever.hides_notifications
    refused = client.post("/@bob/mute", {"duration": "7"})
    assert refused.status_code == 422
    assert "The duration is not one of the choices." in read(refused)


def test_only_its_writer_sees_a_note(alice: User, bob: User, visit: Visit) -> None:
    client, others = visit(alice), visit(bob)

    assert client.post("/@bob/note", {"note": "lends skis"}).status_code == 302

    assert "lends skis" in read(client.get("/@bob"))
    assert "lends skis" in read(client.get("/@bob/note"))
    assert "lends skis" not in read(others.get("/@bob"))
    too_long = client.post("/@bob/note", {"note": "x" * 2001})
    assert too_long.status_code == 422
    assert "x" * 2001 in read(too_long)
    assert client.post("/@alice/note", {"note": "me"}).status_code == 422


def test_a_bookmark_is_put_into_a_folder(alice: User, visit: Visit) -> None:
    client, tweet = visit(alice), TweetFactory.create(user_id=alice.id)
    form = f"/t/{tweet.id}/folder"
    client.post(f"/t/{tweet.id}/bookmark")
    assert form in read(client.get("/bookmarks"))

    answer = client.post(form, {"folder": "Soups & stews"})

    assert answer["Location"] == "/bookmarks?folder=Soups+%26+stews"
    page = read(client.get(answer["Location"]))
    assert "Soups &amp; stews" in page
    assert tweet.content in page
    assert "Soups &amp; stews" in read(client.get(form))
    assert tweet.content not in read(client.get("/bookmarks?folder=Bread"))
    assert client.post(form, {"folder": "x" * 51}).status_code == 422


@pytest.mark.django_db(transaction=True)
@pytest.mark.parametrize(
    ("action", "page", "undo"),
    [
        ("like", "/likes", "unlike"),
        ("bookmark", "/bookmarks", "remove_bookmark"),
        ("repost", "/@alice", "undo_repost"),
    ],
)
def test_a_mark_of_a_tweet_that_is_unavailable_now_is_taken_back(
    alice: User, bob: User, visit: Visit, action: str, page: str, undo: str
) -> None:
    client, tweet = visit(alice), TweetFactory.create(user_id=bob.id)
    client.post(f"/t/{tweet.id}/{action}")
    block(user_id=bob.id, target_id=alice.id)

    shown = read(client.get(page))
    assert "This post is unavailable." in shown
    [address] = re.findall(f'formaction="(/t/[0-9]+/{undo})"', shown)
    assert client.post(address, {"next": page})["Location"] == page
    assert "unavailable" not in read(client.get(page))
    assert client.post(address, headers={"HX-Request": "true"}).status_code == 204


def test_deleting_an_account_names_it_first(alice: User, visit: Visit) -> None:
    assert "This deletes @alice and everything" in read(visit(alice).get("/settings/delete"))


def test_a_feed_for_readers_survives_what_xml_refuses(alice: User) -> None:
    User.objects.filter(id=alice.id).update(display_name="Al\ufffeice", bio="\uffffBakes\x1f.")
    TweetFactory.create(user_id=alice.id, content="a bell:\x0b ding 🔔")

    feed = Client().get("/@alice/rss")

    assert read_items(feed) == ["a bell: ding 🔔"]
    assert "<title>Alice (@alice)</title>" in read(feed)
    assert "<description>Bakes.</description>" in read(feed)


def test_a_feed_for_readers_has_html_for_other_addresses(alice: User) -> None:
    TweetFactory.create(user_id=alice.id, content="Snow\n#ice")
    TweetFactory.create(user_id=alice.id, content_warning="<img src=x>")

    warned, tagged = read_items(Client().get("/@alice/rss"))

    assert warned.startswith("<p><b>Content warning: &lt;img src=x&gt;</b></p><hr>")
    assert tagged == 'Snow<br><a href="http://testserver/tags/ice" dir="auto">#ice</a>'


def test_reposts_leave_room_for_tweets_in_a_feed_for_readers(alice: User, bob: User) -> None:
    own = TweetFactory.create(user_id=alice.id)
    originals = Tweet.objects.bulk_create(TweetFactory.build_batch(1001, user_id=bob.id))
    reposts = [TweetFactory.build(user_id=alice.id, content="", repost_of=one) for one in originals]
    Tweet.objects.bulk_create(reposts)

    assert read_items(Client().get("/@alice/rss")) == [own.content]


def test_a_feed_that_did_not_change_is_not_sent_again(alice: User) -> None:
    first = Client().get("/@alice/rss")
    headers = {"if-none-match": first["ETag"]}

    assert "<lastBuildDate>Wed, 01 Jan 2020 " in first.text
    assert Client().get("/@alice/rss", headers=headers).status_code == 304
    TweetFactory.create(user_id=alice.id)
    assert Client().get("/@alice/rss", headers=headers).status_code == 200


def test_a_tweet_whose_author_is_unknown_for_now_is_not_shown(
    alice: User, settings: Settings
) -> None:
    """The author may be suspended."""
    tweet = TweetFactory.create(user_id=alice.id)
    settings.GRPC_CHANNELS = settings.GRPC_CHANNELS | {"accounts": network(1)}
    reset_channels()

    answer = Client().get(f"/t/{tweet.id}")
    reset_channels()

    assert answer.status_code == 503
    assert tweet.content not in answer.text


def test_the_top_of_a_long_thread_is_reached(alice: User) -> None:
    tweets = [TweetFactory.create(user_id=alice.id)]
    for _ in range(45):
        above = tweets[-1]
        tweets.append(
            TweetFactory.create(user_id=alice.id, parent_id=above.id, root_id=tweets[0].id)
        )

    page = read(Client().get(f"/@alice/{tweets[-1].id}"))

    address = re.search(r'href="([^"]+)">Earlier posts', page)
    assert address
    assert address[1] == f"/@alice/{tweets[5].id}"
    assert "Earlier posts" not in read(Client().get(address[1]))


def test_a_search_finds_people_by_their_names(alice: User, bob: User, visit: Visit) -> None:
    client = visit(alice)

    assert 'aria-label="Follow @bob"' in read(client.get("/explore?q=bo"))
    assert "Nothing found" in read(client.get("/explore", {"q": "x" * 60}))


def test_a_card_of_a_hidden_tweet_says_so() -> None:
    assert "unavailable" in render_card(None, viewer_id=None)


def test_the_design_page_shows_both_themes_in_development_alone(
    db: None, settings: Settings
) -> None:
    page = read(Client().get("/about/design"))
    assert page.count('class="swatch accent"') == 2
    assert 'class="i heart"' in page
    ids = re.findall(r' id="([^"]+)"', page)
    assert len(ids) == len(set(ids))

    settings.IS_PRODUCTION = True
    assert Client().get("/about/design").status_code == 404
