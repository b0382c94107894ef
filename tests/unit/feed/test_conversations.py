"""`GET /feed?view=conversations`."""

import random

import pytest

from common.observability.metrics import FRAGMENTS_READ
from tests.support.features.timelines import Person, deliver_all

# real commits, because the cache is invalidated after them
pytestmark = [pytest.mark.django_db(transaction=True), pytest.mark.usefixtures("bob_follows_alice")]

GAP = 0
MORE = -1


def read_pages(reader: Person, limit: int = 20) -> list[list[list[int]]]:
    """The conversations of all pages."""
    deliver_all()
    pages, cursor = [], ""
    while cursor is not None:
        page = reader.feed(view="conversations", limit=limit, cursor=cursor)
        groups, cursor = page["conversations"], page["next"]
        ids = [id for group in groups for id in group["tweet_ids"]]
        assert [tweet["id"] for tweet in page["tweets"]] == ids
        pages.append([with_gaps(**group) for group in groups])
    return pages


def with_gaps(
    tweet_ids: list[str], gaps_after: list[str], more_replies_to: str | None
) -> list[int]:
    ids = [int(one) for id in tweet_ids for one in ([id, GAP] if id in gaps_after else [id])]
    return [*ids, MORE, int(more_replies_to)] if more_replies_to else ids


def write_thread(author: Person, length: int) -> list[int]:
    parts = [author.post()]
    while len(parts) < length:
        parts.append(author.reply(parts[-1]))
    return parts


@pytest.mark.core
def test_replies_stand_below_their_parent_at_the_place_of_the_newest(writer, follower, outsider):
    follower.follow(outsider)
    question = writer.post()
    first, second = outsider.reply(question), follower.reply(question)
    other = writer.post()
    thanks = writer.reply(first)
    assert read_pages(follower) == [[[question, first, thanks, second], [other]]]


def test_a_reply_to_a_stranger_is_left_out_until_it_is_reposted(writer, follower, outsider):
    parent = outsider.post()
    reply = writer.reply(parent)
    assert read_pages(follower) == [[]]
    assert follower.feed_ids() == [reply]
    writer.repost(reply)
    assert read_pages(follower) == [[[parent, reply]]]


def test_replies_to_muted_people_and_deleted_tweets_are_left_out(writer, follower, outsider):
    follower.follow(outsider)
    muted, deleted = outsider.post(), outsider.post()
    reply, _ = writer.reply(muted), writer.reply(deleted)
    outsider.delete(deleted)
    assert read_pages(follower) == [[[muted, reply]]]
    follower.mute(outsider)
    assert read_pages(follower) == [[]]


@pytest.mark.parametrize("length", [3, 4, 9])
def test_a_thread_is_one_item_also_if_it_is_longer_than_a_page(writer, follower, length):
    older, parts = writer.post(), write_thread(writer, length)
    shown = parts if length == 3 else [parts[0], GAP, *parts[-2:]]
    assert read_pages(follower, limit=1) == [[shown], [[older]]]


def test_an_answered_part_stays_and_the_author_comes_first(writer, follower):
    one, _, three = write_thread(writer, 3)
    answer = follower.reply(three)
    four = writer.reply(three)
    five = writer.reply(four)
    assert read_pages(follower) == [[[one, GAP, three, four, five, answer]]]


@pytest.mark.parametrize("is_own", [False, True])
def test_a_crowded_conversation_has_its_newest_replies_and_leaves_room(writer, follower, is_own):
    others = [writer.post() for _ in range(3)]
    question = writer.post()
    replies = [(writer if is_own else follower).reply(question) for _ in range(40)]
    shown = replies[-5:] if is_own else replies[-4:]  # one of the author's counts as their thread
    assert read_pages(follower, limit=3) == [
        [[question, *shown, MORE, question], [others[2]], [others[1]]],
        [[others[0]]],
    ]


def test_answers_to_the_replies_count_for_the_same_conversation(writer, follower):
    other, question = writer.post(), writer.post()
    replies = [follower.reply(question) for _ in range(8)]
    thanks = [writer.reply(reply) for reply in replies]
    shown = [question, replies[6], thanks[6], replies[7], thanks[7], MORE, question]
    assert read_pages(follower, limit=3) == [[shown, [other]]]


def test_a_long_dispute_shows_its_first_post_and_its_end(writer, follower):
    other, posts = writer.post(), [writer.post()]
    for person in [follower, writer] * 6:
        posts.append(person.reply(posts[-1]))
    assert read_pages(follower) == [[[posts[0], *posts[-4:], MORE, posts[0]], [other]]]


def test_a_crowded_conversation_takes_one_place_on_later_pages(writer, follower):
    question = writer.post()
    early_replies = [follower.reply(question) for _ in range(8)]
    others = [writer.post() for _ in range(6)]
    late_replies = [follower.reply(question) for _ in range(8)]
    assert read_pages(follower, limit=6) == [
        [[question, *late_replies[-4:], MORE, question], *([id] for id in others[:0:-1])],
        [[others[0]], [*early_replies[-4:], MORE, question]],
    ]


def test_a_deleted_first_post_is_neither_shown_nor_linked(writer, follower):
    question = writer.post()
    reply = follower.reply(question)
    answers = [writer.reply(reply) for _ in range(6)]
    writer.delete(question)
    assert read_pages(follower) == [[[reply, *answers[-3:], MORE, reply]]]


def test_the_replies_that_are_left_out_are_not_hydrated(writer, follower):
    question = writer.post()

    def count_hydrated(new_replies: int) -> float:
        for _ in range(new_replies):
            follower.reply(question)
        deliver_all()
        before = FRAGMENTS_READ._value.get()
        follower.feed(view="conversations", limit=4)
        return FRAGMENTS_READ._value.get() - before

    assert count_hydrated(10) == count_hydrated(30) > 0


@pytest.mark.parametrize("seed", range(3))
@pytest.mark.parametrize("max_replies", [1, 100])
def test_pages_are_full_and_have_each_tweet_once(
    writer, follower, outsider, seed, max_replies, monkeypatch
):
    monkeypatch.setattr("feed.reply_limits.MAX_REPLIES", max_replies)
    draw = random.Random(seed)
    authors = {writer.post(): writer}
    expected = set(authors)
    for _ in range(40):
        person, target = draw.choice([writer, follower, outsider]), draw.choice(list(authors))
        if draw.random() < 0.2:
            writer.repost(target)
            expected.add(target)
            continue
        is_reply = authors[target] is not person and draw.random() < 0.7
        id = person.reply(target) if is_reply else person.post()
        authors[id] = person
        may_be_left_out = is_reply and (authors[target] is outsider or max_replies == 1)
        if person is not outsider and not may_be_left_out:
            expected.add(id)

    for limit in (1, 3, 100):
        pages = read_pages(follower, limit)
        groups = [group[:-2] if MORE in group else group for page in pages for group in page]
        shown = [id for group in groups for id in group]
        assert len(shown) == len(set(shown))
        assert expected <= set(shown)
        assert all(len(page) == limit for page in pages[:-1])


def test_bad_parameters_are_refused(follower):
    with_view = ["offset=1", "cursor=5.", "cursor=5.x", "cursor=5" + ".4" * 101]
    for query in ("view=other", "cursor=5.4", *(f"view=conversations&{one}" for one in with_view)):
        assert follower.client.get(f"/feed?{query}").status_code == 400, query
