"""Asks the tweets service who voted in, reposted, quoted or replied to a tweet."""

from collections.abc import Collection

from common.http.pagination import Page
from grpc_services.clients.calls import call, call_batches
from grpc_services.clients.tweets import MAX_INVOLVED_USERS, SERVICE, stub
from grpc_services.domain.constants import FOLLOWERS as FOLLOWERS
from grpc_services.domain.constants import MENTIONED as MENTIONED
from grpc_services.domain.constants import PUBLIC as PUBLIC
from grpc_services.domain.constants import UNLISTED as UNLISTED
from grpc_services.domain.constants import Visibility as Visibility
from grpc_services.generated import tweet_service_pb2 as pb


def get_voter_ids(tweet_id: int, *, after_id: int = 0, were_reset: bool = False) -> Page[int]:
    """Returns a page of the poll's voters, in order of id.

    With `were_reset`, it returns the users whose votes were reset instead.
    """
    request = pb.GetVoterIdsReq(
        tweet_id=str(tweet_id), after_id=str(after_id or ""), were_reset=were_reset
    )
    response = call(stub().GetVoterIds, request, SERVICE)
    return Page(response.user_ids, response.next_after_id or None)


def get_involved_ids(
    tweet_id: int, *, before_id: int, limit: int = MAX_INVOLVED_USERS
) -> Page[int]:
    """Returns the users who reposted, quoted or replied to the tweet before `before_id`.

    The most recent user comes first. A user with two such entries may appear twice.
    """
    request = pb.GetInvolvedIdsReq(tweet_id=str(tweet_id), before_id=str(before_id), limit=limit)
    response = call(stub().GetInvolvedIds, request, SERVICE)
    return Page(response.user_ids, response.next_before_id or None)


def find_involved_ids(tweet_id: int, *, among: Collection[int], before_id: int) -> set[int]:
    """Returns the users in `among` whom `get_involved_ids` lists, or who voted in a reset poll."""
    responses = call_batches(
        stub().GetInvolvedIds,
        lambda ids: pb.GetInvolvedIdsReq(
            tweet_id=str(tweet_id), before_id=str(before_id), among_ids=map(str, ids)
        ),
        among,
        SERVICE,
    )
    return {id for response in responses for id in response.user_ids}
