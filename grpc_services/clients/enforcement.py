"""The calls that enforce moderators' actions in the accounts, tweets and media services.

Each service stores one row per action, and a lifted action is never imposed again. Calls may
therefore be repeated or arrive out of order, and lifting one action does not affect the others.
"""

from collections.abc import Collection
from dataclasses import dataclass
from itertools import batched

from django.conf import settings

from common.fediverse.handles import is_handle
from grpc_services.clients import accounts, media, tweets
from grpc_services.clients.calls import MAX_IDS, call, call_batches
from grpc_services.generated import media_service_pb2, tweet_service_pb2, user_service_pb2
from grpc_services.mapping import Mapper


@dataclass(frozen=True, slots=True, kw_only=True)
class Standing:
    """An account's moderation status: whether it is staff, suspended, limited or unconfirmed."""

    username: str
    is_staff: bool
    is_suspended: bool
    is_limited: bool
    is_unconfirmed: bool = False  # it has no e-mail address that the site trusts


STANDING = Mapper(Standing, user_service_pb2.StandingStruct)


def get_standings(user_ids: Collection[int]) -> dict[int, Standing]:
    """Returns the moderation status of each account by user id, without deleted accounts."""
    responses = call_batches(
        accounts.stub().GetStandings,
        lambda ids: user_service_pb2.GetStandingsReq(user_ids=map(str, ids)),
        user_ids,
        accounts.SERVICE,
    )
    return {
        int(standing.user_id): STANDING.from_proto(standing)
        for response in responses
        for standing in response.standings
    }


def find_remote_ids(user_ids: Collection[int]) -> set[int]:
    """Returns the people on other servers, even suspended ones. With federation off, it is free."""
    if settings.FEDERATION == "off":
        return set()
    return {id for id, standing in get_standings(user_ids).items() if is_handle(standing.username)}


def find_user_id(username: str) -> int | None:
    """Returns the id of the user with this name, even if the account is suspended."""
    request = user_service_pb2.GetStandingsReq(usernames=[username])
    response = call(accounts.stub().GetStandings, request, accounts.SERVICE)
    return next((int(standing.user_id) for standing in response.standings), None)


def find_user_ids(usernames: Collection[str]) -> dict[str, int]:
    """Works like `find_user_id` for several names. The keys are in lower case."""
    responses = call_batches(
        accounts.stub().GetStandings,
        lambda names: user_service_pb2.GetStandingsReq(usernames=names),
        usernames,
        accounts.SERVICE,
    )
    return {
        standing.username.lower(): int(standing.user_id)
        for response in responses
        for standing in response.standings
    }


def restrict(
    *, action_id: int, user_id: int, kind: str, is_lifted: bool, by_moderator: bool = False
) -> None:
    """Applies or lifts a restriction, whose `kind` is limit or suspend. Ignores a deleted user.

    A suspension `by_moderator` also ends a remote person's follows for good.
    """
    request = user_service_pb2.RestrictReq(
        action_id=str(action_id),
        user_id=str(user_id),
        kind=kind,
        is_lifted=is_lifted,
        by_moderator=by_moderator,
    )
    call(accounts.stub().Restrict, request, accounts.SERVICE)


def mark_sensitive(tweet_ids: Collection[int], *, action_id: int, is_lifted: bool) -> None:
    """Marks up to `MAX_IDS` tweets as sensitive, or lifts the mark. Ignores deleted tweets."""
    request = tweet_service_pb2.MarkSensitiveReq(
        action_id=str(action_id), tweet_ids=map(str, tweet_ids), is_lifted=is_lifted
    )
    call(tweets.stub().MarkSensitive, request, tweets.SERVICE)


def remove_tweets(tweet_ids: Collection[int], *, user_id: int | None = None) -> None:
    """Removes up to `MAX_IDS` tweets.

    Any of them that `user_id` has already deleted cannot be imported again either.
    """
    request = tweet_service_pb2.RemoveTweetsReq(
        tweet_ids=map(str, tweet_ids), user_id=str(user_id or "")
    )
    call(tweets.stub().RemoveTweets, request, tweets.SERVICE)


def allow_import(tweet_ids: Collection[int], *, user_id: int) -> None:
    """Lets the author import removed tweets again. Accepts up to `MAX_IDS` tweets.

    The tweets service does not record this call, so a `remove_tweets` that arrives later prevents
    imports again.
    """
    request = tweet_service_pb2.RemoveTweetsReq(
        tweet_ids=map(str, tweet_ids), user_id=str(user_id), is_lifted=True
    )
    call(tweets.stub().RemoveTweets, request, tweets.SERVICE)


def remove_media(media_ids: Collection[int], *, is_lifted: bool) -> None:
    """Removes the uploads wherever they are, and bans their files. Lifting only ends the ban."""
    for ids in batched(media_ids, MAX_IDS):
        request = media_service_pb2.RemoveMediaReq(ids=map(str, ids), is_lifted=is_lifted)
        call(media.stub().RemoveMedia, request, media.SERVICE)


def remove_previews(tweet_ids: Collection[int]) -> None:
    """Permanently removes the link previews of up to `MAX_IDS` tweets."""
    request = tweet_service_pb2.RemovePreviewsReq(tweet_ids=map(str, tweet_ids))
    call(tweets.stub().RemovePreviews, request, tweets.SERVICE)


def ban_links(keys: Collection[str], *, action_id: int, is_lifted: bool) -> None:
    """Bans previews of the links with these keys in future tweets, or lifts the ban."""
    for batch in batched(keys, MAX_IDS):
        request = media_service_pb2.BanLinksReq(
            action_id=str(action_id), keys=batch, is_lifted=is_lifted
        )
        call(media.stub().BanLinks, request, media.SERVICE)


def alert_moderators(user_ids: Collection[int]) -> None:
    """Has the accounts service e-mail moderators about reports or appeals for these users."""
    for ids in batched(user_ids, MAX_IDS):
        request = user_service_pb2.AlertModeratorsReq(user_ids=map(str, ids))
        call(accounts.stub().AlertModerators, request, accounts.SERVICE)
