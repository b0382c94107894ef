"""The directory of a members-only site."""

from collections.abc import Sequence

from django.db.models import Exists, F, OuterRef
from django.db.models.functions import Lower

from accounts.models import Preferences, User
from accounts.models.name_words import SHOWN_NAME
from accounts.models.user_queries import UserQuerySet
from accounts.selectors.people import Person, get_people, without_blocked
from common.ids import parse_id

ORDERS = {"active": (F("last_tweeted_on").desc(nulls_last=True), "-id"), "new": ("-id",)}


def list_by_username(
    viewer_id: int, *, cursor: str | None, limit: int
) -> tuple[list[Person], str | None]:
    """Returns a page, and the next page's cursor, which is a username in lower case."""
    users = select_listed(viewer_id).annotate(name=Lower("username"))
    if cursor:
        users = users.filter(name__gt=cursor.lower())
    rows = list(users.order_by("name").values_list("id", "name")[: limit + 1])
    next_cursor = rows[limit - 1][1] if len(rows) > limit else None
    return load_in_order([id for id, _ in rows[:limit]], viewer_id), next_cursor


def list_by_shown_name(
    viewer_id: int, *, cursor: str | None, limit: int
) -> tuple[list[Person], str | None]:
    """Returns a page, and the next page's cursor, which is a folded name, a slash and an id."""
    users = select_listed(viewer_id).annotate(name=SHOWN_NAME)
    if cursor:
        name, _, id = cursor.rpartition("/")
        users = users.filter(name__gte=name).exclude(name=name, id__lte=parse_id(id) or 0)
    rows = list(users.order_by("name", "id").values_list("name", "id")[: limit + 1])
    next_cursor = "{}/{}".format(*rows[limit - 1]) if len(rows) > limit else None
    return load_in_order([id for _, id in rows[:limit]], viewer_id), next_cursor


def list_in_order(viewer_id: int, *, order: str, offset: int, limit: int) -> list[Person]:
    ids = select_listed(viewer_id).order_by(*ORDERS[order]).values_list("id", flat=True)
    return load_in_order(list(ids[offset : offset + limit]), viewer_id)


def select_listed(viewer_id: int) -> UserQuerySet[User]:
    opted_out = Preferences.objects.filter(user_id=OuterRef("id"), discoverable=False)
    users = User.objects.members().filter(~Exists(opted_out), limited=False)
    return without_blocked(users, side="id", viewer_id=viewer_id)


def load_in_order(ids: Sequence[int], viewer_id: int) -> list[Person]:
    people = get_people(ids, viewer_id=viewer_id)
    return [people[id] for id in ids if id in people]
