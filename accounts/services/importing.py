"""Imports relations and preferences, with the same checks as the corresponding API requests."""

from collections.abc import Mapping, Sequence

from django.utils.translation import gettext_noop
from rest_framework.exceptions import ValidationError

from accounts import selectors
from accounts.models import Note, PeopleList
from accounts.serializers import MAX_MUTE_SECONDS, FilterBody, ListBody, NoteBody
from accounts.services.filters import create_filter
from accounts.services.relations.blocks import block, mute, write_note
from accounts.services.relations.domain_blocks import block_domain
from accounts.services.relations.follows import change_follow, follow
from accounts.services.relations.lists import add_member, create_list
from accounts.services.relations.tag_follows import follow_tag
from accounts.services.users import update_profile
from common.errors import Conflict, Forbidden, Invalid, NotFound, Unauthenticated, no_such
from common.http.exceptions import to_service_error
from common.http.serializers import validate
from common.text.tags import require_hashtag
from grpc_services.clients.imports import ImportedPreference, ImportedRelation

RELATION_KINDS = ("follows", "blocks", "mutes", "members", "notes")
PREFERENCE_KINDS = ("lists", "muted_words", "hashtags", "domains", "lock")


def import_relations(relations: Sequence[ImportedRelation], *, user_id: int) -> list[str]:
    """Imports the relations. Returns an error message for each, which is empty on success."""
    names = [relation.username for relation in relations]
    ids = selectors.find_former_owners(names)
    ids |= {user.public_name.lower(): user.id for user in selectors.get_accounts_named(names)}
    lists = dict(PeopleList.objects.filter(user_id=user_id).values_list("name", "id"))
    return [
        _import_relation(relation, user_id, ids.get(relation.username.lower()), lists)
        for relation in relations
    ]


def _import_relation(
    relation: ImportedRelation, user_id: int, target_id: int | None, lists: Mapping[str, int]
) -> str:
    if target_id is None:
        return no_such("user").message
    if target_id == user_id and relation.kind != "members":
        return gettext_noop("this is your own account")
    try:
        if relation.kind == "follows":
            follow(follower_id=user_id, following_id=target_id)
            # A default in the file does not undo a choice that the user has made here.
            change_follow(
                user_id=user_id,
                target_id=target_id,
                notifies=relation.notifies or None,
                shows_reposts=False if relation.hides_reposts else None,
            )
        elif relation.kind == "blocks":
            block(user_id=user_id, target_id=target_id)
        elif relation.kind == "members":
            list_id = lists.get(relation.list_name, 0)
            add_member(user_id=user_id, list_id=list_id, target_id=target_id)
        elif relation.kind == "notes":
            _add_note(relation.note, user_id, target_id)
        # An existing mute is kept. CSV files lack durations, so replacing a temporary mute would
        # make it permanent.
        elif not selectors.get_relations(user_id, [target_id])[target_id].muting:
            mute(
                user_id=user_id,
                target_id=target_id,
                duration=min(relation.duration, MAX_MUTE_SECONDS),
                notifications=relation.hides_notifications,
            )
    except ValidationError as error:
        return str(to_service_error(error))
    except (Forbidden, Invalid, NotFound) as error:
        return error.message.replace("following_id:", "this")
    except Unauthenticated:
        raise no_such("user") from None
    return ""


def _add_note(note: str, user_id: int, target_id: int) -> None:
    """Adds the note unless there is one already, which may be newer than the archive."""
    if not Note.objects.filter(user_id=user_id, target_id=target_id).exists():
        write_note(user_id=user_id, target_id=target_id, **validate(NoteBody, {"note": note}))


def import_preference(preference: ImportedPreference, *, user_id: int) -> str:
    """Imports one of `PREFERENCE_KINDS`. Returns an error message, if any."""
    fields = preference._asdict()
    kind, text = fields.pop("kind"), fields.pop("text")
    try:
        if kind == "hashtags":
            follow_tag(user_id=user_id, tag=require_hashtag(text), name=text)
        elif kind == "domains":
            block_domain(user_id=user_id, domain=text)
        elif kind == "lock":
            update_profile(user_id=user_id, locked=True)
        elif kind == "lists":
            create_list(user_id=user_id, **validate(ListBody, {"name": text}))
        else:
            create_filter(user_id=user_id, **validate(FilterBody, {"phrase": text, **fields}))
    except Conflict:
        pass  # the user has it already
    except (ValidationError, Forbidden, Invalid, NotFound) as error:
        return str(to_service_error(error))
    except Unauthenticated:
        raise no_such("user") from None
    return ""
