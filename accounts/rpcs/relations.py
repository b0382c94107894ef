"""The calls about follows, blocks, mutes, lists, groups and followed hashtags."""

from collections.abc import Collection

from accounts import selectors, services
from accounts.selectors import groups as group_selectors
from accounts.selectors.relations import contacts as contact_selectors
from common.http.pagination import Page
from grpc_services.clients import accounts, bells, contacts, filters, groups, lists, tag_follows
from grpc_services.clients.accounts import MAX_FOLLOWER_IDS, MAX_FOLLOWS, MAX_TAGS
from grpc_services.clients.bells import MAX_BELLS, Bell
from grpc_services.requests import check_size

accounts.find_relations.implement(selectors.find_relations)
accounts.list_follower_ids.implement(selectors.get_follower_ids)
accounts.remove_follows.implement(services.remove_relations)
groups.check_readable.implement(group_selectors.check_readable)
groups.get_member_ids.implement(group_selectors.get_member_ids)
groups.get_readable_groups.implement(group_selectors.get_readable_groups)
groups.list_readable.implement(group_selectors.list_readable)
lists.get_member_ids.implement(selectors.get_member_ids)
tag_follows.get_followed_tags.implement(selectors.get_followed_tags)


@accounts.get_relations.implement
def get_relations(user_ids: Collection[int], *, viewer_id: int) -> dict[int, accounts.Relation]:
    return selectors.get_versioned_relations(viewer_id, user_ids)


@accounts.list_following_ids.implement
def list_following_ids(user_id: int, *, cursor: int | None) -> Page[int]:
    return selectors.list_ids(user_id, side="following_id", cursor=cursor, limit=MAX_FOLLOWS)


@bells.list_bells.implement
def list_bells(author_ids: Collection[int], *, after_id: int = 0) -> list[Bell]:
    pairs = selectors.list_bells(author_ids, after_id=after_id, limit=MAX_BELLS)
    return [Bell(*pair) for pair in pairs]


@contacts.get_contacts.implement
def get_contacts(user_ids: Collection[int], *, viewer_id: int) -> dict[int, contacts.Contact]:
    return contact_selectors.get_contacts(viewer_id, user_ids)


@contacts.get_unsearchable.implement
def get_unsearchable(viewer_id: int) -> tuple[set[int], set[int]]:
    return set(selectors.list_hiding_ids()), set(selectors.list_block_party_ids(viewer_id))


@filters.get_filters.implement
def get_filters(user_ids: Collection[int]) -> dict[int, list[filters.Filter]]:
    filters_by_user: dict[int, list[filters.Filter]] = {id: [] for id in user_ids}
    for row in selectors.find_filters(user_ids):
        filters_by_user[row.user_id].append(selectors.as_filter(row))
    return filters_by_user


@tag_follows.find_followed_tags.implement
def find_followed_tags(tags: Collection[str]) -> set[str]:
    return set(selectors.find_followed_tags(tags))


@tag_follows.get_tag_follower_ids.implement
def get_tag_follower_ids(
    tags: Collection[str], *, after_id: int = 0, limit: int = MAX_FOLLOWER_IDS
) -> Page[int]:
    check_size("tags", tags, MAX_TAGS)
    return selectors.get_tag_follower_ids(tags, after_id=after_id, limit=limit)


@tag_follows.find_among.implement
def find_among(user_ids: Collection[int], *, tags: Collection[str]) -> set[int]:
    return set(
        selectors.get_tag_follower_ids(tags, among=user_ids, after_id=0, limit=len(user_ids)).items
    )
