"""Accounts' sections of an export.

The user's own relations include suspended accounts, since these may return. The followers do not.
"""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from typing import Any

import orjson

from accounts.models import (
    Block,
    FeaturedTag,
    Filter,
    FilterGroup,
    Follow,
    FollowRequest,
    Grant,
    ListMember,
    Mute,
    Note,
    PeopleList,
    Preferences,
    TagFollow,
    User,
)
from accounts.selectors.apps import select_grants
from common.ids import created_at
from grpc_services.clients import media
from grpc_services.clients.own_data import Row, show_picture
from grpc_services.own_data import Source, each

_OF_PROFILE = (
    *("username", "email", "display_name", "bio", "website", "location"),
    *("locked", "hides_follows", "bot", "messages_from", "created_at"),
)


def _show_profile(user: User) -> Row:
    pictures = {name: media.load_one(getattr(user, name)) for name in ("avatar", "header")}
    facts = orjson.loads(user.fields or "[]")
    return {
        "id": str(user.id),
        **{name: getattr(user, name) for name in _OF_PROFILE},
        "fields": [{"name": name, "value": value} for name, value in facts],
        **{name: picture and show_picture(picture) for name, picture in pictures.items()},
    }


def _people(model: Any, *columns: str, own: str = "user", other: str = "target") -> Source:
    """The relations with the user in the column `own`."""

    def show(row: Any) -> Row:
        person = getattr(row, other)
        return {
            "user_id": str(person.id),
            "username": person.username,
            "created_at": created_at(row.id),
            **{name: getattr(row, name) for name in columns},
        }

    rows = model.objects.select_related(other).only(f"{other}__username", *columns)
    if other == "follower":
        rows = rows.filter(follower__suspended_at=None)
    return Source(lambda id: rows.filter(**{own: id}), each(show))


def _show_lists(lists: Sequence[PeopleList]) -> Iterator[Row]:
    members = defaultdict(list)
    rows = ListMember.objects.filter(list_id__in=[one.id for one in lists])
    for list_id, id, name in rows.order_by("id").values_list(
        "list_id", "target", "target__username"
    ):
        members[list_id].append({"user_id": str(id), "username": name})
    return ({"id": str(one.id), "name": one.name, "members": members[one.id]} for one in lists)


def _show_filter(muted: Filter) -> Row:
    shown = {name: getattr(muted, name) for name in ("phrase", "whole_word", "action", "until")}
    return shown | {"contexts": muted.contexts.split()}


def _show_grant(grant: Grant) -> Row:
    return {
        "app": grant.app.name,
        "website": grant.app.website,
        "scopes": grant.scope.split(),
        "created_at": created_at(grant.id),
        "used_at": grant.used_at,
    }


def _show_preferences(own: Preferences) -> Row:
    shown = {name: getattr(own, name) for name in ("sensitive", "language", "discoverable")}
    read_id = own.read_entry_id and str(own.read_entry_id)
    return {
        "defaults": shown | {"visibility": own.visibility},
        "last_read_id": read_id,
        "dismissed_suggestions": list(map(str, own.dismissed)),
    }


def _show_filter_groups(groups: Sequence[FilterGroup]) -> Iterator[Row]:
    phrases = defaultdict(list)
    members = Filter.objects.filter(user_id__in={group.user_id for group in groups}).order_by("id")
    for group_id, phrase in members.values_list("group_id", "phrase"):
        phrases[group_id].append(phrase)
    return ({"title": group.title, "phrases": phrases[group.id]} for group in groups)


OWN_DATA = {
    "app_settings": Source(
        lambda id: Preferences.objects.filter(user_id=id), each(_show_preferences)
    ),
    "muted_word_groups": Source(
        lambda id: FilterGroup.objects.filter(user_id=id), _show_filter_groups
    ),
    "featured_hashtags": Source(
        lambda id: FeaturedTag.objects.filter(user_id=id), each(lambda row: {"tag": row.name})
    ),
    "apps": Source(select_grants, each(_show_grant)),
    "profile": Source(lambda id: User.objects.filter(id=id), each(_show_profile)),
    "following": _people(Follow, own="follower", other="following"),
    "followers": _people(Follow, own="following", other="follower"),
    "follow_requests": _people(FollowRequest),
    "blocks": _people(Block),
    "mutes": _people(Mute, "until", "hides_notifications"),
    "notes": _people(Note, "text"),
    "lists": Source(lambda id: PeopleList.objects.filter(user_id=id), _show_lists, page_size=10),
    "muted_words": Source(lambda id: Filter.objects.filter(user_id=id), each(_show_filter)),
    "hashtags": Source(
        lambda id: TagFollow.objects.filter(user_id=id),
        each(lambda follow: {"tag": follow.name or follow.tag}),
    ),
}
