"""The ten public methods, called over the network by their stubs, as another program does."""

from collections.abc import Iterator
from datetime import UTC, date, datetime

import grpc
import pytest

from accounts import services
from accounts.models import Follow, User
from common.ids import MAX_ID
from common.times import to_ms
from grpc_services.generated import tweet_service_pb2 as tweets_pb
from grpc_services.generated import user_service_pb2 as users_pb
from grpc_services.generated.tweet_service_pb2_grpc import TweetStub
from grpc_services.generated.user_service_pb2_grpc import UserStub
from grpc_services.same_version import PUBLIC_METHODS
from grpc_services.servers import Server
from tests.support.factories import FollowFactory, TweetFactory, UserFactory
from tests.support.features.tweets import write
from tweets.models import Tweet

TOO_MANY = [str(id) for id in range(1, 1002)]
BAD_CURSORS = ["x", "0", "-1", "007", str(MAX_ID + 1)]


@pytest.fixture
def channel(transactional_db: None) -> Iterator[grpc.Channel]:
    server = Server("accounts", "tweets", address="127.0.0.1:0")
    server.start()
    with grpc.insecure_channel(f"127.0.0.1:{server.port}") as channel:
        yield channel
    server.stop()


@pytest.fixture
def users_stub(channel: grpc.Channel) -> UserStub:
    return UserStub(channel)


@pytest.fixture
def tweets_stub(channel: grpc.Channel) -> TweetStub:
    return TweetStub(channel)


def find_status(method: grpc.UnaryUnaryMultiCallable, request: object) -> grpc.StatusCode:
    try:
        method(request)
    except grpc.RpcError as error:
        return error.code()
    return grpc.StatusCode.OK


def test_the_protos_have_only_the_ten_methods() -> None:
    assert {path.rpartition("/")[2] for path in PUBLIC_METHODS} == {
        *("GetUser", "GetUsers", "IncrementTweets", "GetRelations"),
        *("GetFollowers", "GetFollowing", "GetFollowerIds"),
        *("GetTweets", "GetAuthorTweets", "ListTweets"),
    }


def test_get_user_returns_the_profile(users_stub: UserStub, alice: User) -> None:
    User.objects.update(
        bio="Writes.",
        locked=True,
        fields='[["pronouns", "she"]]',
        last_tweeted_on=date(2026, 11, 23),
        created_at=datetime(1970, 1, 1, 0, 0, 1, tzinfo=UTC),
    )

    assert users_stub.GetUser(users_pb.GetUserReq(username="ALICE")).user == users_pb.UserStruct(
        id=str(alice.id),
        username="alice",
        display_name="alice",
        bio="Writes.",
        locked=True,
        fields=[{"name": "pronouns", "value": "she"}],
        last_tweeted_on="2026-11-23",
        created_at_ms=1000,
        reply_policy="everyone",
        quote_policy="everyone",
    )


def test_get_users_withholds_the_name_of_a_suspended_user(
    users_stub: UserStub, alice: User, bob: User
) -> None:
    services.suspend(user_id=bob.id)

    response = users_stub.GetUsers(users_pb.GetUsersReq(usernames=["Alice", "Bob", "nobody"]))

    assert [user.id for user in response.users] == [str(alice.id)]
    assert response.withheld_usernames == ["bob"]


def test_increment_tweets_by_zero_counts_one(users_stub: UserStub, alice: User) -> None:
    request = users_pb.IncrementTweetsReq(user_id=str(alice.id), idempotency_key="1")

    assert users_stub.IncrementTweets(request).success
    assert User.objects.get().num_tweets == 1


def test_increment_tweets_does_not_find_a_malformed_id(users_stub: UserStub) -> None:
    request = users_pb.IncrementTweetsReq(user_id="tweet-3", idempotency_key="1")

    assert find_status(users_stub.IncrementTweets, request) is grpc.StatusCode.NOT_FOUND


def test_get_relations_returns_one_for_each_id(
    users_stub: UserStub, alice: User, bob: User
) -> None:
    services.follow(follower_id=bob.id, following_id=alice.id)
    request = users_pb.GetRelationsReq(viewer_id=str(bob.id), user_ids=[str(alice.id), "007"])

    assert users_stub.GetRelations(request).relations == [
        users_pb.RelationStruct(user_id=str(alice.id), following=True, version=1)
    ]
    request.viewer_id = "x"
    assert users_stub.GetRelations(request).relations == [
        users_pb.RelationStruct(user_id=str(alice.id))
    ]


def test_get_followers_starts_with_the_newest(users_stub: UserStub, alice: User) -> None:
    oldest, *newer = [FollowFactory.create(following=alice) for _ in range(3)]

    first = users_stub.GetFollowers(users_pb.GetFollowersReq(user_id=str(alice.id), limit=2))
    last = users_stub.GetFollowers(
        users_pb.GetFollowersReq(user_id=str(alice.id), cursor=first.next_cursor)
    )

    assert [int(follow.id) for follow in first.follows] == [row.id for row in reversed(newer)]
    assert last == users_pb.GetFollowersRes(
        follows=[
            users_pb.FollowStruct(
                id=str(oldest.id),
                follower_id=str(oldest.follower_id),
                following_id=str(alice.id),
                created_at_ms=to_ms(oldest.created_at),
            )
        ]
    )


def test_get_following_starts_with_the_newest(users_stub: UserStub, alice: User) -> None:
    rows = [FollowFactory.create(follower=alice) for _ in range(3)]

    page = users_stub.GetFollowing(users_pb.GetFollowersReq(user_id=str(alice.id), limit=2))

    assert [int(follow.following_id) for follow in page.follows] == [
        rows[2].following_id,
        rows[1].following_id,
    ]
    assert page.next_cursor == str(rows[1].id)


def test_only_get_follower_ids_lists_suspended_users(
    users_stub: UserStub, alice: User, bob: User
) -> None:
    FollowFactory.create(follower=bob, following=alice)
    FollowFactory.create(follower=alice, following=bob)
    services.suspend(user_id=bob.id)
    request = users_pb.GetFollowersReq(user_id=str(alice.id), limit=5000)
    ids_request = users_pb.GetFollowerIdsReq(
        user_id=str(alice.id), limit=10_000, other_user_ids=["x"]
    )

    assert not users_stub.GetFollowers(request).follows
    assert not users_stub.GetFollowing(request).follows
    assert users_stub.GetFollowerIds(ids_request) == users_pb.GetFollowerIdsRes(
        follower_ids=[bob.id]
    )


def test_a_malformed_id_has_no_follows(users_stub: UserStub) -> None:
    assert not users_stub.GetFollowers(users_pb.GetFollowersReq(user_id="x")).follows
    assert not users_stub.GetFollowerIds(users_pb.GetFollowerIdsReq(user_id="x")).follower_ids


def test_a_malformed_id_is_unknown_not_an_error(users_stub: UserStub, alice: User) -> None:
    for text in ("nonexistent-uuid", "007", "+5", "9" * 30, "", "\x00"):
        answer = users_stub.GetUser(users_pb.GetUserReq(user_id=text))
        assert (answer.valid, answer.HasField("user")) == (False, False)


def test_get_users_ignores_malformed_ids(users_stub: UserStub, alice: User) -> None:
    request = users_pb.GetUsersReq(user_ids=["x", str(alice.id), "007", ""])
    assert [user.username for user in users_stub.GetUsers(request).users] == ["alice"]


def test_the_default_page_has_100_follows(users_stub: UserStub, alice: User) -> None:
    users = [UserFactory.build() for _ in range(101)]
    User.objects.bulk_create(users)
    Follow.objects.bulk_create(
        [FollowFactory.build(follower=user, following=alice) for user in users]
    )
    answer = users_stub.GetFollowers(users_pb.GetFollowersReq(user_id=str(alice.id)))
    assert len(answer.follows) == 100
    assert answer.next_cursor == answer.follows[-1].id


def test_followers_can_be_listed_as_ids(users_stub: UserStub, alice: User) -> None:
    rows = [FollowFactory.create(following=alice) for _ in range(3)]
    request = users_pb.GetFollowersReq(user_id=str(alice.id), limit=2, ids_only=True)

    assert users_stub.GetFollowers(request) == users_pb.GetFollowersRes(
        user_ids=[rows[2].follower_id, rows[1].follower_id], next_cursor=str(rows[1].id)
    )


def test_get_tweets_ignores_malformed_ids(tweets_stub: TweetStub, alice: User) -> None:
    tweet = write(alice)
    asked = ["nonexistent-uuid", "tweet-3", "007", "+5", "", "9" * 30, str(tweet.id)]
    answer = tweets_stub.GetTweets(tweets_pb.GetTweetsReq(tweet_ids=asked, viewer_id="x"))
    assert [shown.id for shown in answer.tweets] == [str(tweet.id)]
    assert not answer.tweets[0].HasField("liked")


def test_get_author_tweets_ignores_malformed_ids(tweets_stub: TweetStub, alice: User) -> None:
    id = write(alice).id
    request = tweets_pb.GetAuthorTweetsReq(author_ids=["x", str(alice.id), "007"])

    assert tweets_stub.GetAuthorTweets(request).entries == [
        tweets_pb.EntryStruct(id=str(id), user_id=str(alice.id), tweet_id=str(id))
    ]
    request.ids_only = True
    assert tweets_stub.GetAuthorTweets(request) == tweets_pb.GetAuthorTweetsRes(ids=[id])


def test_lists_of_tweets_have_default_sizes(tweets_stub: TweetStub, alice: User) -> None:
    rows = Tweet.objects.bulk_create(TweetFactory.build_batch(1001, user_id=alice.id))
    request = tweets_pb.GetAuthorTweetsReq(author_ids=[str(alice.id)])

    listed = tweets_stub.ListTweets(tweets_pb.ListTweetsReq()).tweets

    assert len(tweets_stub.GetAuthorTweets(request).entries) == 100
    assert [int(tweet.id) for tweet in listed] == sorted(row.id for row in rows)[:1000]


def test_a_request_beyond_a_limit_is_an_invalid_argument(
    users_stub: UserStub, tweets_stub: TweetStub
) -> None:
    increment = {"user_id": "1", "idempotency_key": "a"}
    requests = {
        users_stub.GetUsers: [
            users_pb.GetUsersReq(user_ids=TOO_MANY),
            users_pb.GetUsersReq(usernames=TOO_MANY),
        ],
        users_stub.IncrementTweets: [
            users_pb.IncrementTweetsReq(**increment, tweeted_on="today"),
            users_pb.IncrementTweetsReq(**increment, delta=2**31),
            users_pb.IncrementTweetsReq(user_id="1"),
        ],
        users_stub.GetRelations: [users_pb.GetRelationsReq(user_ids=TOO_MANY)],
        users_stub.GetFollowers: [
            users_pb.GetFollowersReq(cursor="x"),
            *(users_pb.GetFollowersReq(limit=limit) for limit in (-1, 5001)),
        ],
        users_stub.GetFollowing: [users_pb.GetFollowersReq(limit=5001)],
        users_stub.GetFollowerIds: [
            users_pb.GetFollowerIdsReq(other_user_ids=TOO_MANY),
            users_pb.GetFollowerIdsReq(cursor=MAX_ID + 1),
            *(users_pb.GetFollowerIdsReq(limit=limit) for limit in (-1, 10_001)),
        ],
        tweets_stub.GetTweets: [tweets_pb.GetTweetsReq(tweet_ids=TOO_MANY)],
        tweets_stub.GetAuthorTweets: [
            tweets_pb.GetAuthorTweetsReq(author_ids=TOO_MANY),
            tweets_pb.GetAuthorTweetsReq(tags=[{"tag": "a"}] * 101),
            *(tweets_pb.GetAuthorTweetsReq(limit=limit) for limit in (-1, 1001)),
            *(tweets_pb.GetAuthorTweetsReq(before_id=id) for id in BAD_CURSORS),
        ],
        tweets_stub.ListTweets: [
            *(tweets_pb.ListTweetsReq(limit=limit) for limit in (-1, 5001)),
            *(tweets_pb.ListTweetsReq(after_id=id) for id in BAD_CURSORS),
        ],
    }

    for method, refused_requests in requests.items():
        for request in refused_requests:
            assert find_status(method, request) is grpc.StatusCode.INVALID_ARGUMENT, request
