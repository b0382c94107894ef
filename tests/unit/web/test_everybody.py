"""On a members-only site, Home opens on everybody's posts."""

import re
from html import unescape

import pytest

from accounts import services as accounts
from accounts.models import User
from tests.support.features.tweets import write
from tweets import services as tweets

HTMX = {"HX-Request": "true"}


@pytest.fixture(autouse=True)
def _members_only(settings):
    settings.MEMBERS_ONLY = True


def list_ids(page):
    return [int(id) for id in re.findall(r'data-id="(\d+)"', page.text)]


def find_next(page):
    match = re.search(r'href="(/home\?[^"]*cursor=[^"]*)"', page.text)
    return match and unescape(match[1])


def reply(author, parent, content="A reply"):
    return tweets.reply(user_id=author.id, content=content, parent_id=parent.id)


def test_a_member_who_follows_nobody_sees_two_others_talk(visit, alice, bob, carol):
    question = write(alice, "Who rows on Sunday?")
    answer = reply(bob, question)
    own = write(carol)

    page = visit(carol).get("/home")

    assert list_ids(page) == [own.id, question.id, answer.id]
    assert "New on" not in page.text


def test_the_last_pressed_tab_is_remembered(visit, alice, carol):
    tweet, browser = write(alice), visit(carol)

    assert list_ids(browser.get("/home?tab=following")) == []
    browser.get("/home?tab=everybody", headers=HTMX)
    assert list_ids(browser.get("/home")) == []
    browser.get("/home?tab=everybody")
    assert list_ids(browser.get("/home")) == [tweet.id]


@pytest.mark.parametrize("visibility", ["followers", "unlisted"])
def test_only_followers_get_a_post_that_is_not_public(visit, alice, bob, carol, visibility):
    accounts.follow(follower_id=bob.id, following_id=alice.id)
    tweet = write(alice, visibility=visibility)

    assert list_ids(visit(bob).get("/home")) == [tweet.id]
    assert list_ids(visit(carol).get("/home")) == []


def test_messages_and_imported_posts_are_left_out(visit, sign_in, drain, alice, bob):
    message = {"content": "Between us", "recipient_ids": [str(bob.id)]}
    assert sign_in(alice).post("/tweet", message).status_code == 200
    write(alice, imported=True)
    drain()

    assert list_ids(visit(bob).get("/home")) == []


@pytest.mark.parametrize("cause", ["block", "blocked", "mute", "word", "hidden", "suspended"])
def test_what_a_list_hides_is_hidden(visit, sign_in, alice, bob, carol, cause):
    write(alice, "A spoiler")
    other = write(bob)
    match cause:
        case "block" | "mute":
            sign_in(carol).post(f"/users/alice/{cause}")
        case "blocked":
            sign_in(alice).post("/users/carol/block")
        case "word":
            sign_in(carol).post("/users/me/filters", {"phrase": "spoiler", "action": "hide"})
        case "hidden":
            User.objects.filter(id=alice.id).update(limited=True)
        case "suspended":
            accounts.suspend(user_id=alice.id)

    assert list_ids(visit(carol).get("/home")) == [other.id]


def test_paging_repeats_and_skips_nothing_while_posts_arrive(visit, drain, alice, bob, carol):
    accounts.follow(follower_id=carol.id, following_id=alice.id)
    kinds = [(alice, "followers"), (bob, "public"), (alice, "public")] * 25
    posts = [write(author, visibility=visibility) for author, visibility in kinds]
    tweets.repost(user_id=alice.id, tweet_id=posts[1].id)
    drain()
    browser, url, ids = visit(carol), "/home", []

    while url:
        page = browser.get(url, headers=HTMX)
        ids += list_ids(page)
        url = find_next(page)
        browser.get("/home?tab=following")  # in another window
        write(bob)

    assert ids == [posts[1].id, *(post.id for post in reversed(posts) if post != posts[1])]


def test_a_page_costs_one_query_more_than_following_and_one_for_its_line(
    visit, drain, alice, bob, django_assert_max_num_queries
):
    accounts.follow(follower_id=bob.id, following_id=alice.id)
    for _ in range(40):
        write(alice)
    browser = visit(bob)
    for tab in ("following", "everybody"):
        browser.get(f"/home?tab={tab}")

    with django_assert_max_num_queries(10) as of_following:
        browser.get("/home?tab=following")
    with django_assert_max_num_queries(len(of_following) + 2):
        browser.get("/home?tab=everybody")


def test_a_newcomer_is_not_asked_to_follow_people(visit, alice):
    response = visit(alice).post("/welcome", {"display_name": "Alice"})

    assert response.headers["Location"] == "/home"


def test_the_members_are_listed(visit, alice, bob):
    browser = visit(alice)

    assert 'href="/members"' in browser.get("/home").text
    assert 'href="/@bob"' in browser.get("/members").text


def test_a_public_site_has_neither_tabs_nor_a_list_of_members(settings, visit, alice):
    settings.MEMBERS_ONLY = False
    browser = visit(alice)

    assert not re.search("data-tab|/members", browser.get("/home?tab=everybody").text)
    assert browser.get("/members").status_code == 404


def test_five_hundred_replies_leave_all_other_posts_in_their_order(visit, alice, bob, carol):
    question, others, replies = write(alice), [], []
    for _ in range(25):
        others.insert(0, write(alice).id)
        replies += [reply(bob, question).id for _ in range(20)]
    browser = visit(carol)

    first = browser.get("/home")
    second = browser.get(find_next(first))

    assert list_ids(first) == [question.id, *replies[-4:], *others[:19]]
    assert [id for id in list_ids(second) if id not in replies] == others[19:]
    assert len(list_ids(second)) == len(others[19:]) + 4
    for page in (first, second):
        assert page.text.count(f'href="/t/{question.id}">Show more replies') == 1
