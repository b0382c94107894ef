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
    images = {name: media.load_one(getattr(user, name)) for name in ("avatar", "header")}
    custom_fields = orjson.loads(user.fields or "[]")
    return {
        "id": str(user.id),
        **{name: getattr(user, name) for name in _OF_PROFILE},
        "fields": [{"name": name, "value": value} for name, value in custom_fields],
        **{name: image and show_picture(image) for name, image in images.items()},
    }


def _people(model: Any, *columns: str, own: str = "user", other: str = "target") -> Source:
    """Returns a source of the relations that have the exporting user in the column `own`."""

    def serialize(row: Any) -> Row:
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
    return Source(lambda id: rows.filter(**{own: id}), each(serialize))


def _show_lists(lists: Sequence[PeopleList]) -> Iterator[Row]:
    members = defaultdict(list)
    rows = ListMember.objects.filter(list_id__in=[people_list.id for people_list in lists])
    for list_id, id, name in rows.order_by("id").values_list(
        "list_id", "target", "target__username"
    ):
        members[list_id].append({"user_id": str(id), "username": name})
    return (
        {"id": str(people_list.id), "name": people_list.name, "members": members[people_list.id]}
        for people_list in lists
    )


def _show_filter(muted_word: Filter) -> Row:
    data = {name: getattr(muted_word, name) for name in ("phrase", "whole_word", "action", "until")}
    return data | {"contexts": muted_word.contexts.split()}


def _show_grant(grant: Grant) -> Row:
    return {
        "app": grant.app.name,
        "website": grant.app.website,
        "scopes": grant.scope.split(),
        "created_at": created_at(grant.id),
        "used_at": grant.used_at,
    }


def _show_preferences(own: Preferences) -> Row:
    data = {name: getattr(own, name) for name in ("sensitive", "language", "discoverable")}
    read_id = own.read_entry_id and str(own.read_entry_id)
    return {
        "defaults": data | {"visibility": own.visibility},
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
