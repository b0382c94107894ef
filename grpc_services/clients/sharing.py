"""The calls by which federation reads what the site may share with other servers."""

from collections.abc import Collection
from dataclasses import dataclass
from typing import Literal

from django.conf import settings

from common.site.profile import image_url
from grpc_services.clients import accounts, tweets
from grpc_services.clients.calls import call, call_batches
from grpc_services.generated import tweet_service_pb2, user_service_pb2
from grpc_services.mapping import Converter, Mapper

PAGE_SIZE = 20

CollectionKind = Literal["public", "pinned", "replies"]


@dataclass(frozen=True, slots=True, kw_only=True)
class LocalProfile:
    user: accounts.User
    federates_from: int  # the gRPC field; read it through `is_sharing` and `sharing_start_id`
    is_suspended: bool
    is_discoverable: bool
    alias_uris: tuple[str, ...] = ()  # the remote actors that may move their followers to the user
    moved_to_uri: str = ""

    @property
    def is_sharing(self) -> bool:
        """Whether the user shares their profile and new tweets with other servers."""
        return self.federates_from > 0

    @property
    def sharing_start_id(self) -> int:
        """Only tweets with a greater id may leave the site. It is 0 unless `is_sharing`."""
        return self.federates_from


PROFILE = Mapper(
    LocalProfile,
    user_service_pb2.LocalProfileStruct,
    user=Converter(accounts.USER.to_proto, accounts.USER.from_proto),
)


def get_profiles(user_ids: Collection[int]) -> dict[int, LocalProfile]:
    """Returns the profiles by id, without remote people and deleted users."""
    responses = call_batches(
        accounts.stub().GetLocalProfiles,
        lambda ids: user_service_pb2.GetLocalProfilesReq(user_ids=map(str, ids)),
        user_ids,
        accounts.SERVICE,
    )
    return {
        int(profile.user.id): PROFILE.from_proto(profile)
        for response in responses
        for profile in response.profiles
    }


def find_profile(user_id: int) -> LocalProfile | None:
    return get_profiles([user_id]).get(user_id)


def get_site_name_and_icon() -> tuple[str, str]:
    """Returns the site's name, and the path of its icon."""
    site = call(accounts.stub().GetSiteName, user_service_pb2.GetSiteNameReq(), accounts.SERVICE)
    return site.name or settings.SITE_NAME, image_url("512", site.icon_digest)


def list_collection(kind: CollectionKind, owner_id: int, cursor: int | None = None) -> list[int]:
    """Returns up to `PAGE_SIZE` tweet ids, whoever may see them."""
    request = tweet_service_pb2.ListCollectionReq(
        kind=kind, owner_id=str(owner_id), cursor=str(cursor or "")
    )
    return list(map(int, call(tweets.stub().ListCollection, request, tweets.SERVICE).ids))
