"""The order of a status's context, and the other messages in a direct message's context."""

from typing import Any

import pytest
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext
from django.utils.html import strip_tags

from accounts import services
from accounts.models import User
from common.ids import new_ids
from grpc_services.domain import recipients
from mastodon_api.ids import tweet_id_of
from tests.support.factories import TweetFactory
from tests.support.features.remote import make_remote_tweet, make_remote_user
from tests.support.visitors.third_party import AppClient
from tweets.models import Tweet
from tweets.reply_trees import MAX_DESCENDANTS
from tweets.selectors.threads import MAX_ANCESTORS
from tweets.services.chats import file_in_chats


def post(app: AppClient, text: str, parent: str | None = None, **params: Any) -> str:
    return app.post("statuses", status=text, in_reply_to_id=parent, **params)["id"]


def send(app: AppClient, text: str, parent: str | None = None) -> str:
    return post(app, text, parent, visibility="direct")


def store_messages(author: User, readers: list[User], count: int) -> list[int]:
    """Stores messages whose texts are their numbers."""
    columns = {"visibility": "mentioned", "recipients": recipients.dump([u.id for u in readers])}
    rows = [TweetFactory.build(user_id=author.id, content=str(n), **columns) for n in range(count)]
    ids = [row.id for row in Tweet.objects.bulk_create(rows)]
    file_in_chats(ids)
    return ids


def read(app: AppClient, id: str | int) -> tuple[list[str], list[str]]:
    """Returns the last word of each ancestor, and of each descendant."""
    context = app.get(f"statuses/{id}/context")
    ancestors, descendants = (
        [strip_tags(status["content"]).split()[-1] for status in context[side]]
        for side in ("ancestors", "descendants")
    )
    return ancestors, descendants


def numbers(start: int, end: int) -> list[str]:
    return list(map(str, range(start, end)))


def test_the_authors_continuations_come_first(alices: AppClient, bobs: AppClient) -> None:
    root = post(alices, "first")
    question = post(bobs, "question", root)
    post(alices, "answer", question)
    post(bobs, "afterthought", question)
    second = post(alices, "second", root)
    post(bobs, "remark", second)
    post(alices, "third", second)
    post(alices, "postscript", root)

    assert read(bobs, root)[1] == [
        *("second", "third", "postscript"),
        *("question", "answer", "afterthought", "remark"),
    ]


def test_many_replies_do_not_crowd_out_the_continuations(alices: AppClient, bob: User) -> None:
    root = post(alices, "first")
    thread = dict.fromkeys(("parent_id", "root_id"), tweet_id_of(int(root)))
    Tweet.objects.bulk_create(
        TweetFactory.build_batch(MAX_DESCENDANTS, user_id=bob.id, content="reply", **thread)
    )
    post(alices, "third", post(alices, "second", root))

    assert read(alices, root)[1] == ["second", "third", *["reply"] * (MAX_DESCENDANTS - 2)]


def test_a_message_has_its_conversation_in_the_order_of_time(
    alices: AppClient, bobs: AppClient
) -> None:
    first = send(alices, "@bob six")
    second = send(alices, "@bob tea")
    send(bobs, "@alice yes", first)
    send(alices, "@bob bye")

    [conversation] = bobs.get("conversations")

    assert read(bobs, conversation["last_status"]["id"]) == (["six", "tea", "yes"], [])
    assert read(bobs, second) == (["six"], ["yes", "bye"])
    assert read(alices, first) == ([], ["tea", "yes", "bye"])


def test_a_new_recipient_gets_no_earlier_message(
    alices: AppClient, bobs: AppClient, carols: AppClient, guest: AppClient
) -> None:
    send(alices, "@bob unrelated")
    secret = send(alices, "@bob secret")
    group = send(alices, "@bob @carol welcome", secret)
    send(alices, "@bob aside", group)

    assert read(carols, group) == ([], [])
    assert read(bobs, group) == (["secret"], ["aside"])
    assert carols.refusal("GET", f"statuses/{secret}/context")[0] == 404
    assert guest.refusal("GET", f"statuses/{secret}/context")[0] == 404


def test_a_deleted_conversation_stays_deleted_for_its_reader(
    alices: AppClient, bobs: AppClient, carol: User
) -> None:
    first = send(alices, "@bob old")
    parent = send(alices, "@bob parent", first)
    bobs.delete(f"conversations/{bobs.get('conversations')[0]['id']}")
    send(alices, "@bob new")
    reply = send(alices, "@bob reply", parent)
    group = send(alices, "@bob @carol group", reply)

    assert read(bobs, reply) == (["new"], ["group"])
    assert read(bobs, group) == (["reply"], [])
    assert read(bobs, first) == ([], ["new", "reply", "group"])
    assert read(alices, reply) == (["old", "parent", "new"], ["group"])


def test_a_message_keeps_the_public_post_that_it_answers(
    alices: AppClient, bobs: AppClient
) -> None:
    send(bobs, "@alice before")
    public = post(alices, "public")
    send(bobs, "@alice between")
    reply = send(bobs, "@alice reply", public)

    assert read(alices, reply) == (["before", "public", "between"], [])
    assert read(alices, public) == ([], ["reply"])


@pytest.mark.usefixtures("transactional_db")  # caches are invalidated by a commit
def test_messages_from_before_a_block_stay(alice: User, alices: AppClient, bobs: AppClient) -> None:
    send(alices, "@bob one")
    middle = send(bobs, "@alice two")
    send(alices, "@bob three", middle)

    bobs.post(f"accounts/{alice.id}/block")

    assert read(bobs, middle) == read(alices, middle) == (["one"], ["three"])


@pytest.mark.usefixtures("transactional_db")  # caches are invalidated by a commit
def test_a_suspended_members_messages_take_no_room(
    alice: User, bob: User, carol: User, alices: AppClient, bobs: AppClient
) -> None:
    send(alices, "@bob @carol first")
    store_messages(carol, [alice, bob], MAX_ANCESTORS + 1)
    last = send(alices, "@bob @carol last")

    services.suspend(user_id=carol.id)

    assert read(bobs, last) == (["first"], [])


def test_muted_words_apply_to_the_messages(alices: AppClient, bobs: AppClient) -> None:
    for word, action in (("rain", "warn"), ("hail", "hide")):
        rule = {"context": ["thread"], "keywords_attributes": [{"keyword": word}]}
        bobs.post("/api/v2/filters", title=word, filter_action=action, **rule)
        send(alices, f"@bob {word}")

    [message] = bobs.get(f"statuses/{send(alices, '@bob sun')}/context")["ancestors"]

    assert message["filtered"][0]["keyword_matches"] == ["rain"]


def test_remote_messages_form_a_conversation(alice: User, alices: AppClient) -> None:
    dora = make_remote_user()
    make_remote_tweet(dora, "six", to=[alice], visibility="mentioned")
    last = make_remote_tweet(dora, "tea", to=[alice], visibility="mentioned")

    assert read(alices, last.id) == (["six"], [])


def test_a_member_gets_as_many_posts_above_as_below(alice: User, bobs: AppClient) -> None:
    count = MAX_DESCENDANTS + 5
    ids = new_ids(count + 1)
    Tweet.objects.bulk_create(
        TweetFactory.build(id=id, user_id=alice.id, content=str(number), parent_id=parent_id)
        for number, (id, parent_id) in enumerate(zip(ids, [None, *ids], strict=False))
    )

    assert read(bobs, ids[-1]) == (numbers(count - MAX_DESCENDANTS, count), [])
    as_guest = Client().get(f"/api/v1/statuses/{ids[-1]}/context").json()
    assert len(as_guest["ancestors"]) == MAX_ANCESTORS


def test_a_long_conversation_gives_its_newest_messages(
    alice: User, bob: User, bobs: AppClient
) -> None:
    count = MAX_DESCENDANTS + 5
    ids = store_messages(alice, [bob], count)

    assert read(bobs, ids[-1]) == (numbers(count - 1 - MAX_DESCENDANTS, count - 1), [])
    assert read(bobs, ids[0]) == ([], numbers(count - MAX_DESCENDANTS, count))


def test_a_long_conversation_does_not_crowd_out_the_parent(
    alice: User, bob: User, alices: AppClient, bobs: AppClient
) -> None:
    public = post(alices, "public")
    store_messages(alice, [bob], MAX_DESCENDANTS)

    reply = send(bobs, "@alice reply", public)

    assert read(alices, reply) == (["public", *numbers(1, MAX_DESCENDANTS)], [])


def test_more_messages_need_no_more_queries(
    alice: User, bob: User, carol: User, alices: AppClient
) -> None:
    def count_queries(ids: list[int]) -> int:
        with CaptureQueriesContext(connection) as queries:
            read(alices, ids[len(ids) // 2])
        return len(queries)

    for_few = count_queries(store_messages(bob, [alice], 3))

    assert count_queries(store_messages(carol, [alice], 60)) <= for_few
