"""Services refuse requests beyond their limits, over both transports."""

import pytest

from common.errors import Malformed
from common.ids import MAX_ID
from grpc_services.clients import accounts, tweets
from grpc_services.clients.calls import call
from grpc_services.generated import tweet_service_pb2 as of_tweets
from grpc_services.generated import user_service_pb2 as of_users

SERVICES = (accounts.SERVICE, tweets.SERVICE)
IDS = range(1, 1002)
TEXTS = list(map(str, IDS))
CURSORS = ["x", "0", "-1", "007", str(MAX_ID + 1)]
REFUSED = {
    accounts: [
        ("GetUsers", of_users.GetUsersReq(user_ids=TEXTS)),
        ("GetUsers", of_users.GetUsersReq(usernames=TEXTS)),
        ("GetPageLanguages", of_users.GetPageLanguagesReq(user_ids=TEXTS)),
        ("FindDiscoverable", of_users.FindDiscoverableReq(user_ids=TEXTS)),
        (
            "IncrementTweets",
            of_users.IncrementTweetsReq(user_id="1", idempotency_key="a", tweeted_on="today"),
        ),
        ("GetContacts", of_users.GetRelationsReq(user_ids=TEXTS)),
        ("GetRelations", of_users.GetRelationsReq(user_ids=TEXTS)),
        ("ImportPreferences", of_users.ImportPreferencesReq(preferences=[{"kind": "lists"}] * 101)),
        ("ImportRelations", of_users.ImportRelationsReq(relations=[{"kind": "mutes"}] * 101)),
        ("FindRelations", of_users.FindRelationsReq(viewer_ids=IDS, user_ids=IDS)),
        ("GetFollowers", of_users.GetFollowersReq(cursor="x")),
        *(("GetFollowers", of_users.GetFollowersReq(limit=n)) for n in (-1, 5001)),
        ("GetFollowing", of_users.GetFollowersReq(limit=5001)),
        ("GetFollowerIds", of_users.GetFollowerIdsReq(other_user_ids=TEXTS)),
        ("GetFollowerIds", of_users.GetFollowerIdsReq(cursor=MAX_ID + 1)),
        *(("GetFollowerIds", of_users.GetFollowerIdsReq(limit=n)) for n in (-1, 10_001)),
        ("GetTagFollowerIds", of_users.GetTagFollowerIdsReq(tags=TEXTS[:101])),
    ],
    tweets: [
        ("GetReadableTweets", of_tweets.GetTweetsReq(tweet_ids=TEXTS)),
        ("GetTweets", of_tweets.GetTweetsReq(tweet_ids=TEXTS)),
        ("ImportTweets", of_tweets.ImportTweetsReq(tweets=[{"key": "1", "visibility": "all"}])),
        ("FindImported", of_tweets.FindImportedReq(keys=TEXTS)),
        ("ImportBookmarks", of_tweets.ImportBookmarksReq(tweet_ids=TEXTS[:101])),
        ("FindUndone", of_tweets.FindUndoneReq(kind="like", tweet_ids=IDS, user_ids=IDS)),
        ("GetAuthorTweets", of_tweets.GetAuthorTweetsReq(author_ids=TEXTS)),
        *(("GetAuthorTweets", of_tweets.GetAuthorTweetsReq(limit=n)) for n in (-1, 1001)),
        *(("GetAuthorTweets", of_tweets.GetAuthorTweetsReq(before_id=id)) for id in CURSORS),
        *(("ListTweets", of_tweets.ListTweetsReq(limit=n)) for n in (-1, 5001)),
        *(("ListTweets", of_tweets.ListTweetsReq(after_id=id)) for id in CURSORS),
    ],
}


def test_a_request_beyond_a_limit_is_malformed(transport: str) -> None:
    for client, requests in REFUSED.items():
        for method, request in requests:
            with pytest.raises(Malformed):
                call(getattr(client.stub(), method), request, client.SERVICE)
