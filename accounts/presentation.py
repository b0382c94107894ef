"""The JSON of accounts, follows and tokens."""

from datetime import timedelta

from django.conf import settings

from accounts.auth.tokens import TokenPair
from accounts.models import EmailNotice, EmailState, Login, Passkey, User
from accounts.selectors import ListedFollow, Person, Suggestion, as_public_user
from accounts.serializers import FOLLOW
from common.http.pagination import Page, format_cursor
from common.ids import created_at
from common.times import format_time, parse_time
from grpc_services.clients.accounts import Follow
from hydration.fields import serialize_shape
from hydration.shapes import Json
from hydration.shapes.users import serialize_author, serialize_user

_MAX_NAMED_FRIENDS = 3  # per suggestion
_MAX_REPORTED_RECORDS = 5  # the recovery of a stolen account leaves this many
# One log-in is not enough to end the notice, because the link's maker could have made that log-in.
_NOTICE_DURATION = timedelta(days=7)


def serialize_account(row: User) -> Json:
    """Returns the account as its owner sees it."""
    data = serialize_user(as_public_user(row)) | {
        "email": row.email,
        "messages_from": row.messages_from,
        "reply_policy": row.reply_policy,
        "quote_policy": row.quote_policy,
    }
    if settings.FEDERATES:
        data["federates"] = row.is_sharing if row.has_decided_on_sharing else None
    if row.is_administrator:
        data["administrator"] = True
    return data | {"moderator": True} if row.is_moderator else data


def serialize_email(row: User) -> Json:
    is_notice_outdated = row.email_state == EmailState.RELEASED or (
        row.email_notice == EmailNotice.UNSENT and row.has_trusted_email
    )
    notice = "" if is_notice_outdated else row.email_notice
    return {
        "email": None if row.email_state == EmailState.RELEASED else row.email,
        "email_state": row.email_state,
        "new_email": row.new_email or None,
        **({"notice": notice} if notice else {}),
    }


def serialize_interventions(row: User) -> dict[str, list[Json]]:
    """Returns all that staff did to the account's access, oldest first."""
    return {"password_links": row.password_links or [], "interventions": row.list_interventions()}


def serialize_recent_interventions(row: User) -> Json:
    """Reports each record until the member has been seen a week after it was made.

    `row` must have the `last_login` from before this log-in.
    """

    def is_recent(record: Json) -> bool:
        reported_until = parse_time(record["made_at"]) + _NOTICE_DURATION
        return not row.last_login or row.last_login < reported_until

    return {
        name: recent_records
        for name, records in serialize_interventions(row).items()
        if (recent_records := list(filter(is_recent, records[-_MAX_REPORTED_RECORDS:])))
    }


def serialize_tokens(tokens: TokenPair) -> dict[str, str]:
    return {"token": tokens.token, "refresh": tokens.refresh}


def serialize_login(login: Login, *, current_family: str) -> Json:
    return {
        "id": str(login.id),
        "device": login.device or None,
        "method": login.method,
        "started_at": format_time(login.started_at),
        "used_at": format_time(login.used_at),
        "current": login.family == current_family,
    }


def serialize_passkey(passkey: Passkey) -> Json:
    return {
        "id": str(passkey.id),
        "name": passkey.name,
        "host": passkey.host,
        "created_at": format_time(created_at(passkey.id)),
        "used_at": passkey.used_at and format_time(passkey.used_at),
    }


def serialize_person(person: Person) -> Json:
    data = serialize_user(person.user, relation=person.relation)
    if person.note is not None:
        data["relation"]["note"] = person.note
        if person.relation and person.relation.muting:
            data["relation"]["hides_notifications"] = person.relation.ignoring
    if person.is_suspended:
        data["suspended"] = True
    return data


def serialize_people(page: Page[Person]) -> Json:
    return {"users": list(map(serialize_person, page.items)), "next": format_cursor(page.next)}


def serialize_suggestion(suggestion: Suggestion) -> Json:
    return {
        "user": serialize_person(suggestion.person),
        "friends": list(map(serialize_author, suggestion.friends[:_MAX_NAMED_FRIENDS])),
        "num_friends": len(suggestion.friends),
    }


def serialize_tag(tag: str, *, following: bool = True) -> Json:
    return {"tag": tag, "following": following}


def serialize_follow(follow: Follow) -> Json:
    return serialize_shape(FOLLOW, follow)


def serialize_users(page: Page[ListedFollow]) -> Json:
    return serialize_people(Page([item.person for item in page.items], page.next))


def serialize_follows(page: Page[ListedFollow]) -> Json:
    result = [
        serialize_follow(item.follow) | {"user": serialize_person(item.person)}
        for item in page.items
    ]
    return {"result": result, "next": format_cursor(page.next)}
