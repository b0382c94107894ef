"""The sections of a user's data export that come from the accounts service.

The relations that the user created include suspended accounts, because those accounts may be
restored. The list of followers omits suspended accounts.
"""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from typing import Any

import orjson
from django.conf import settings
from django.db.models import TextField
from django.db.models.functions import Coalesce

from accounts.models import (
    Block,
    DomainBlock,
    FeaturedTag,
    Filter,
    FilterGroup,
    Follow,
    FollowRequest,
    FormerUsername,
    Grant,
    Identity,
    ListMember,
    Membership,
    Move,
    Mute,
    Note,
    PeopleList,
    Preferences,
    TagFollow,
    User,
)
from accounts.selectors.auth.apps import select_grants
from accounts.selectors.former_emails import select_former_emails
from common.database.index_order import oldest_of
from common.ids import created_at
from grpc_services.clients import media
from grpc_services.clients.own_data import Row, serialize_attachment
from grpc_services.domain.constants import POLICY_CHOICES, PROFILE_TEXTS
from grpc_services.own_data import Source, per_row

_FOLLOW_CHOICES = ("notifies", "shows_reposts")
_PROFILE_FIELDS = (
    *("username", "email", *PROFILE_TEXTS),
    *("locked", "hides_follows", "hides_from_search", "bot", "messages_from", "created_at"),
    *POLICY_CHOICES,
)


def _serialize_profile(user: User) -> Row:
    images = {name: media.load_one(getattr(user, name)) for name in ("avatar", "header")}
    custom_fields = orjson.loads(user.fields or "[]")
    identity = Identity.objects.filter(user_id=user.id).values("issuer", "subject").first()
    former_emails = select_former_emails().filter(user_id=user.id)
    move = Move.objects.filter(user_id=user.id)
    return {
        "id": str(user.id),
        **{name: getattr(user, name) for name in _PROFILE_FIELDS},
        **({"federates": user.is_sharing} if settings.FEDERATES else {}),
        **({"aliases": user.aliases} if user.aliases else {}),
        **({"move": move.values("target_uri", "moved_at").first()} if user.moved_to_id else {}),
        **({"left_at": user.left_at} if user.has_left else {}),
        **({"identity": identity} if identity else {}),
        "last_seen_on": user.last_login and user.last_login.date().isoformat(),
        "password_links": user.password_links or [],
        "interventions": user.list_interventions(),
        "former_emails": list(former_emails.values("email", "replaced_at")),
        "former_usernames": FormerUsername.list_held_by(user.id),
        "fields": [{"name": name, "value": value} for name, value in custom_fields],
        **{name: image and serialize_attachment(image) for name, image in images.items()},
    }


def _relation_source(
    model: Any, *columns: str, own_side: str = "user", other_side: str = "target"
) -> Source:
    """Returns a source of the relations that have the exporting user in the column `own_side`."""

    def serialize(row: Any) -> Row:
        person = getattr(row, other_side)
        return {
            "user_id": str(person.id),
            "username": person.public_name,
            "created_at": created_at(row.id),
            **{name: getattr(row, name) for name in columns},
        }

    rows = model.objects.select_related(other_side).only(
        f"{other_side}__username", f"{other_side}__handle", *columns
    )
    if other_side == "follower":
        rows = rows.filter(follower__suspended_at=None)
    return Source(lambda id: rows.filter(**{own_side: id}), per_row(serialize))


def _serialize_lists(lists: Sequence[PeopleList]) -> Iterator[Row]:
    members = defaultdict(list)
    rows = ListMember.objects.filter(list_id__in=[people_list.id for people_list in lists])
    for list_id, id, name in rows.order_by("id").values_list(
        "list_id",
        "target",
        Coalesce("target__handle", "target__username", output_field=TextField()),
    ):
        members[list_id].append({"user_id": str(id), "username": name})
    return (
        {
            "id": str(people_list.id),
            "name": people_list.name,
            "exclusive": people_list.exclusive,
            "members": members[people_list.id],
        }
        for people_list in lists
    )


def _serialize_membership(membership: Membership) -> Row:
    return {
        "group_id": str(membership.group_id),
        "slug": membership.group.slug,
        "name": membership.group.name,
        "is_leader": membership.is_leader,
        "notifies": membership.notifies,
        "created_at": created_at(membership.id),
    }


def _serialize_filter(muted_word: Filter) -> Row:
    data = {name: getattr(muted_word, name) for name in ("phrase", "whole_word", "action", "until")}
    return data | {"contexts": muted_word.contexts.split()}


def _serialize_grant(grant: Grant) -> Row:
    return {
        "app": grant.app.name,
        "website": grant.app.website,
        "scopes": grant.scope.split(),
        "created_at": created_at(grant.id),
        "used_at": grant.used_at,
    }


def _serialize_preferences(preferences: Preferences) -> Row:
    data = {name: getattr(preferences, name) for name in ("sensitive", "language", "discoverable")}
    read_id = preferences.read_entry_id and str(preferences.read_entry_id)
    return {
        "defaults": data | {"visibility": preferences.visibility},
        "page_language": preferences.page_language,
        "mails_broadcasts": preferences.mails_broadcasts,
        "mails_digest": preferences.mails_digest,
        "last_read_id": read_id,
        "dismissed_suggestions": list(map(str, preferences.dismissed)),
    }


def _serialize_filter_groups(groups: Sequence[FilterGroup]) -> Iterator[Row]:
    phrases = defaultdict(list)
    members = Filter.objects.filter(user_id__in={group.user_id for group in groups}).order_by("id")
    for group_id, phrase in members.values_list("group_id", "phrase"):
        phrases[group_id].append(phrase)
    return ({"title": group.title, "phrases": phrases[group.id]} for group in groups)


OWN_DATA = {
    "app_settings": Source(
        lambda id: Preferences.objects.filter(user_id=id), per_row(_serialize_preferences)
    ),
    "muted_word_groups": Source(
        lambda id: FilterGroup.objects.filter(user_id=id), _serialize_filter_groups
    ),
    "featured_hashtags": Source(
        lambda id: FeaturedTag.objects.filter(user_id=id), per_row(lambda row: {"tag": row.name})
    ),
    "apps": Source(select_grants, per_row(_serialize_grant)),
    "profile": Source(lambda id: User.objects.filter(id=id), per_row(_serialize_profile)),
    "following": _relation_source(
        Follow, *_FOLLOW_CHOICES, own_side="follower", other_side="following"
    ),
    "followers": _relation_source(Follow, own_side="following", other_side="follower"),
    "follow_requests": _relation_source(FollowRequest, *_FOLLOW_CHOICES),
    "blocks": _relation_source(Block),
    "domain_blocks": Source(
        lambda id: oldest_of(DomainBlock.objects.all(), "user_id", id),
        per_row(lambda block: {"domain": block.domain, "created_at": created_at(block.id)}),
    ),
    "mutes": _relation_source(Mute, "until", "hides_notifications"),
    "notes": _relation_source(Note, "text"),
    "lists": Source(
        lambda id: PeopleList.objects.filter(user_id=id), _serialize_lists, page_size=10
    ),
    "groups": Source(
        lambda id: Membership.objects.filter(user_id=id).select_related("group"),
        per_row(_serialize_membership),
    ),
    "muted_words": Source(lambda id: Filter.objects.filter(user_id=id), per_row(_serialize_filter)),
    "hashtags": Source(
        lambda id: TagFollow.objects.filter(user_id=id),
        per_row(lambda follow: {"tag": follow.name or follow.tag}),
    ),
}
