"""The largest batches of the longest direct messages stay within gRPC's limit."""

from dataclasses import replace

import pytest
from django.utils import timezone

from common.http.pagination import MAX_LIMIT
from common.ids import MAX_ID, new_id
from common.limits.media import MAX_ALT_LENGTH, MAX_PER_TWEET
from federation.services import batching
from grpc_services.clients import media, own_data, remote_tweets, tweets, versions
from grpc_services.clients.calls import MAX_IDS
from grpc_services.clients.media import Attachment
from grpc_services.clients.remote_tweets import RemoteFile, RemoteMention, RemotePost
from grpc_services.domain import recipients
from grpc_services.domain.constants import MAX_RECIPIENTS
from grpc_services.servers import MAX_MESSAGE_BYTES
from moderation.serializers import MAX_REPORTED_TWEETS
from tests.support.factories import TweetFactory
from tests.support.features.remote import make_remote_user
from tweets.models import ChatTweet, Tweet, TweetMedia, TweetVersion
from tweets.services.chats import file_in_chats

SERVICES = ("accounts", "tweets", "media")
LETTER = "\N{MATHEMATICAL BOLD CAPITAL A}"  # four bytes in UTF-8
LENGTH = remote_tweets.MAX_REMOTE_MESSAGE_LENGTH
LINKS = "\n" + f"https://far.example/{'a' * 980}"
TEXT, HASHTAGS = LETTER * LENGTH + LINKS, (f"#{LETTER} " * LENGTH)[:LENGTH] + LINKS
ALT, URL = LETTER * MAX_ALT_LENGTH, f"https://far.example/{'a' * 480}"
IMAGE = Attachment(id=1, kind="image", url="/a", preview_url="/b", width=4, height=3, alt=ALT)

pytestmark = [
    pytest.mark.slow,
    pytest.mark.usefixtures("transport"),
    pytest.mark.parametrize("transport", ["network"], indirect=True),  # only it limits the size
]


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

    def write(count, content=TEXT):
        rows = TweetFactory.build_batch(count, content=content, **columns)
        return [row.id for row in Tweet.objects.bulk_create(rows)]

    return write


def test_any_number_of_messages_can_be_read(write, alice):
    ids = write(400)
    TweetMedia.objects.bulk_create(TweetMedia(pk=id, tweet_id=id) for id in ids)
    assert len(ids) * len((TEXT + ALT * MAX_PER_TWEET).encode()) > MAX_MESSAGE_BYTES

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


def test_a_page_of_messages_full_of_hashtags_fits(write, alice, sign_in):
    [id] = write(1, HASHTAGS)

    response = sign_in(alice).get(f"/tweet/{id}")

    assert response.json()["tweet"]["content"] == HASHTAGS
    assert len(response.content) * (MAX_LIMIT + 1) < MAX_MESSAGE_BYTES


def test_the_versions_of_all_reported_messages_can_be_read(write):
    ids = write(MAX_REPORTED_TWEETS)
    columns = {"descriptions": [["1", ALT]] * MAX_PER_TWEET, "written_at": timezone.now()}
    TweetVersion.objects.bulk_create(
        TweetVersion(id=new_id(), tweet_id=id, content=TEXT, **columns) for id in ids * 20
    )

    earlier_versions = versions.get_earlier_versions(ids, viewer_id=None)

    assert [len(earlier_versions[id]) for id in ids] == [20] * len(ids)


def test_a_full_page_of_an_export_can_be_read(write, alice):
    file_in_chats(write(201))
    assert ChatTweet.objects.count() == 201

    page = own_data.get_page("tweets", "received_messages", user_id=alice.id)

    assert (page.items[0]["content"], page.next is None) == (TEXT, False)


def test_a_batch_of_arriving_messages_can_be_sent():
    post = RemotePost(
        *(1, URL, URL, LETTER * remote_tweets.MAX_TEXT_LENGTH, "mentioned", 0),
        mentions=(RemoteMention(1, "a" * 320),) * MAX_RECIPIENTS,
        files=(RemoteFile(URL * 4, ALT),) * remote_tweets.MAX_FILES,
    )

    # The tweets service gets them all, and refuses each, because their author does not exist.
    assert remote_tweets.save_tweets([post] * batching.BATCH_SIZE) == [0] * batching.BATCH_SIZE
