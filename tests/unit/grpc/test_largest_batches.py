"""The largest batches of the longest tweets, with ten alt texts each, stay within gRPC's limit."""

from dataclasses import replace

import orjson
import pytest
from django.utils import timezone
from msgspec import msgpack

from accounts.auth import tokens
from common.http.pagination import MAX_LIMIT
from common.ids import MAX_ID, new_id
from common.limits.media import MAX_ALT_LENGTH, MAX_PER_TWEET
from common.text.length import MAX_CHARACTERS, MAX_THREAD_POSTS
from federation.services import batching
from grpc_services.channels import MAX_MESSAGE_BYTES, MAX_RESPONSE_BYTES
from grpc_services.clients import media, notifications, own_data, remote_tweets, tweets, versions
from grpc_services.clients.calls import MAX_IDS
from grpc_services.clients.media import Attachment
from grpc_services.clients.remote_tweets import RemoteFile, RemoteMention, RemotePost
from grpc_services.domain import full_texts, recipients
from grpc_services.domain.constants import MAX_RECIPIENTS, MAX_REPORTED_TWEETS
from grpc_services.own_data import MAX_PAGE_BYTES
from grpc_services.people import acting
from operations import remote
from tests.support.factories import TweetFactory
from tests.support.features.drafts import save
from tests.support.features.remote import make_remote_user
from tests.support.features.uploads import make_image
from tweets import reply_trees
from tweets.models import ChatTweet, Draft, Tweet, TweetMedia, TweetVersion
from tweets.selectors.drafts import MAX_UPLOADS_PER_PAGE
from tweets.selectors.reply_trees import MAX_CONTINUED_POSTS
from tweets.selectors.threads import MAX_ANCESTORS
from tweets.services.chats import file_in_chats

SERVICES = ("accounts", "tweets", "media")
LETTER = "\N{MATHEMATICAL BOLD CAPITAL A}"  # four bytes in UTF-8
LENGTH = full_texts.MAX_RESTRICTED_LENGTH
LINKS = "\n" + f"https://far.example/{'a' * 980}"
TEXT, HASHTAGS = LETTER * LENGTH + LINKS, (f"#{LETTER} " * LENGTH)[:LENGTH] + LINKS
ALT = "\x01" * MAX_ALT_LENGTH  # each takes six bytes in JSON, in which attachments travel
URL = f"https://far.example/{'a' * 480}"
IMAGE = Attachment(id=1, kind="image", url="/a", preview_url="/b", width=4, height=3, alt=ALT)

pytestmark = [
    pytest.mark.slow,
    pytest.mark.usefixtures("transport"),
    pytest.mark.parametrize("transport", ["network"], indirect=True),  # only it limits the size
]


@pytest.fixture(autouse=True)
def _long_deadline(settings):
    """These tests are about sizes. The embedded Redis takes many seconds for large batches."""
    settings.GRPC_DEADLINE_SECONDS = 120.0


@pytest.fixture
def write(alice):
    """Stores messages for alice with the longest alt texts, and returns their ids."""
    columns = {
        "user_id": make_remote_user().id,
        "visibility": "mentioned",
        "recipients": recipients.dump([alice.id]),
        "media": media.dump([replace(IMAGE, id=id + 1) for id in range(MAX_PER_TWEET)]),
        "url": URL,
        "uri": URL,
    }

    def write(count, content=TEXT, **others):
        rows = TweetFactory.build_batch(count, content=content, **columns | others)
        return [row.id for row in Tweet.objects.bulk_create(rows)]

    return write


@pytest.fixture
def read(alice):
    """Calls an operation of tweets over the channel, as a gateway does for alice."""

    def read(name, **arguments):
        with acting(token=tokens.issue(alice).token, address="127.0.0.1"):
            return orjson.loads(remote.call("tweets", "Reads", name, arguments))

    return read


def write_versions(tweet_ids):
    descriptions = [[str(id + 1), LETTER * MAX_ALT_LENGTH] for id in range(MAX_PER_TWEET)]
    columns = {"content": TEXT, "descriptions": descriptions, "written_at": timezone.now()}
    TweetVersion.objects.bulk_create(
        TweetVersion(id=new_id(), tweet_id=id, recipients=recipients.dump([]), **columns)
        for id in tweet_ids
    )


def test_any_number_of_messages_can_be_read(write, alice):
    ids = write(400)
    TweetMedia.objects.bulk_create(TweetMedia(pk=id, tweet_id=id) for id in ids)
    assert len(ids) * len(orjson.dumps(ALT * MAX_PER_TWEET)) > MAX_MESSAGE_BYTES

    assert len(tweets.get_tweets(ids)) == 400
    assert len(tweets.get_readable(ids, viewer_id=alice.id)) == 400
    assert len(tweets.get_tweets_by_media(ids)) == 400
    assert [tweet.id for tweet in tweets.list_tweets(limit=MAX_IDS)] == sorted(ids)


def test_a_batch_of_messages_full_of_hashtags_fits(write):
    [message] = tweets.get_tweets(write(1, HASHTAGS))
    reader_ids = tuple(range(MAX_ID - MAX_RECIPIENTS, MAX_ID))
    message = replace(message, addressed_ids=reader_ids, parent_url=URL * 4)

    assert len(message.entities.hashtags) > 1600
    assert tweets.TWEET.to_proto(message).ByteSize() * tweets.TWEETS_PER_CALL < MAX_MESSAGE_BYTES
    assert len(msgpack.encode(message)) * tweets.TWEETS_PER_CALL < MAX_MESSAGE_BYTES


def test_a_thread_and_notifications_full_of_hashtags_and_quotes_fit(write, alice, sign_in):
    [id] = write(1, HASHTAGS)

    response = sign_in(alice).get(f"/tweet/{id}")

    assert response.json()["tweet"]["content"] == HASHTAGS
    size_with_quote = 2 * len(response.content)
    thread_length = MAX_ANCESTORS + 1 + MAX_CONTINUED_POSTS + MAX_LIMIT + 10  # ten nested replies
    assert size_with_quote * thread_length < MAX_RESPONSE_BYTES
    assert size_with_quote * notifications.NOTIFICATIONS_PER_CALL < MAX_MESSAGE_BYTES


def test_a_full_page_of_replies_can_be_read(write, read):
    [root_id] = write(1)
    write(MAX_LIMIT, HASHTAGS, parent_id=root_id, root_id=root_id)

    thread = read("get_thread", tweet_id=str(root_id), limit=MAX_LIMIT)

    assert len(thread["replies"]) == MAX_LIMIT
    assert len(orjson.dumps(thread)) > MAX_MESSAGE_BYTES


def test_the_context_of_a_long_chat_has_the_newest_messages(write, read):
    file_in_chats(ids := sorted(write(200)))

    context = read("get_context", tweet_id=str(ids[MAX_ANCESTORS]))

    later_ids = [int(message["id"]) for message in context["descendants"]]
    assert len(context["ancestors"]) == MAX_ANCESTORS
    assert later_ids == ids[-len(later_ids) :]
    assert len(orjson.dumps(context["descendants"])) == pytest.approx(
        reply_trees.MAX_DESCENDANT_BYTES, rel=0.02
    )


def test_a_context_with_many_replies_has_the_first_ones(write, read):
    [root_id] = write(1)
    reply_ids = write(160, parent_id=root_id, root_id=root_id)

    descendants = read("get_context", tweet_id=str(root_id))["descendants"]

    assert [int(reply["id"]) for reply in descendants] == sorted(reply_ids)[: len(descendants)]
    assert len(orjson.dumps(descendants)) == pytest.approx(
        reply_trees.MAX_DESCENDANT_BYTES, rel=0.02
    )


def test_a_full_page_of_a_history_can_be_read(write, read, alice):
    [id] = write(1, user_id=alice.id, edited_at=timezone.now())
    write_versions([id] * MAX_LIMIT)

    versions = read("get_history", tweet_id=str(id), limit=MAX_LIMIT)["versions"]

    assert [len(version["media"]) for version in versions] == [MAX_PER_TWEET] * MAX_LIMIT


def test_the_pages_of_drafts_full_of_pictures_fit_and_skip_none(read, sign_in, alice):
    ids = {save(sign_in(alice), "Outing")["id"] for _ in range(5)}
    media_ids = [str(make_image(alice.id, alt=ALT).id) for _ in range(MAX_PER_TWEET)]
    post = {"content": "\x01" * MAX_CHARACTERS, "media_ids": media_ids}
    Draft.objects.update(parts=[post] * MAX_THREAD_POSTS)

    first = read("list_drafts", limit=MAX_LIMIT)
    second = read("list_drafts", limit=MAX_LIMIT, cursor=first["next"])

    assert sum(len(draft["media"]) for draft in first["drafts"]) == MAX_UPLOADS_PER_PAGE
    assert ({draft["id"] for draft in first["drafts"] + second["drafts"]}, second["next"]) == (
        ids,
        None,
    )
    text_bytes = MAX_LIMIT * len(orjson.dumps(second["drafts"][0]["parts"]))
    assert text_bytes + len(orjson.dumps(first)) < MAX_RESPONSE_BYTES


def test_the_versions_of_all_reported_messages_can_be_read(write):
    ids = write(MAX_REPORTED_TWEETS)
    write_versions(ids * 20)

    earlier_versions = versions.get_earlier_versions(ids, viewer_id=None)

    assert [len(earlier_versions[id]) for id in ids] == [20] * len(ids)


def test_a_full_page_of_an_export_can_be_read(write, alice):
    file_in_chats(write(201))
    assert ChatTweet.objects.count() == 201

    page = own_data.get_page("tweets", "received_messages", user_id=alice.id)

    assert (page.items[0]["content"], page.next is None) == (TEXT, False)


def test_an_export_has_all_versions_of_much_edited_messages(write, alice):
    ids = write(8, user_id=alice.id, edited_at=timezone.now())
    write_versions(ids * 20)

    pages = [own_data.get_page("tweets", "messages", user_id=alice.id)]
    while cursor := pages[-1].next:
        pages.append(own_data.get_page("tweets", "messages", user_id=alice.id, after_id=cursor))

    rows = [row for page in pages for row in page.items]
    assert [(int(row["id"]), len(row["versions"])) for row in rows] == [(id, 20) for id in ids]
    assert len(orjson.dumps(rows)) > MAX_MESSAGE_BYTES
    assert max(len(orjson.dumps(page.items)) for page in pages) <= MAX_PAGE_BYTES


def test_a_batch_of_arriving_messages_can_be_sent():
    post = RemotePost(
        *(1, URL, URL, LETTER * remote_tweets.MAX_TEXT_LENGTH, "mentioned", 0),
        mentions=(RemoteMention(1, "a" * 320),) * MAX_RECIPIENTS,
        files=(RemoteFile(URL * 4, LETTER * MAX_ALT_LENGTH),) * remote_tweets.MAX_FILES,
    )

    # The tweets service gets them all, and refuses each, because their author does not exist.
    assert remote_tweets.save_tweets([post] * batching.BATCH_SIZE) == [0] * batching.BATCH_SIZE
