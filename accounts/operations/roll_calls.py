"""Operations that tell the organizers of a named poll who has not answered it."""

from collections.abc import Iterator
from datetime import UTC

from django.utils.translation import gettext as _
from rest_framework import serializers

from accounts import selectors
from accounts.examples import user_with_relation
from accounts.selectors.roll_calls import RollCall, find_next_step, get_roll_call, select_named
from accounts.serializers.groups import TweetIdQuery
from accounts.serializers.users import UsersAnswer
from common.http.pagination import DEFAULT_LIMIT, PageQuery, cut_page, format_cursor, read_cursor
from common.ids import require_id
from common.text.spreadsheets import format_lines
from grpc_services.domain.named_polls import digest_question
from hydration.people import serialize_people
from hydration.shapes import Json
from operations import responses
from operations.declaring import SignedIn, operation


class UnansweredAnswer(UsersAnswer):
    total = serializers.IntegerField(help_text="also counts the people whom a block hides")
    num_outdated = serializers.IntegerField(help_text="the answers from before the last edit")
    next_step = serializers.CharField(
        allow_null=True, help_text="what the web interface offers you: notify, wait or remind"
    )


@operation(
    "GET /tweet/{tweet_id}/unanswered",
    tag="tweets",
    scope="read",
    query=PageQuery,
    response=UnansweredAnswer,
    returns=responses.UnansweredPage,
    errors=[403],
    response_example={
        "users": [user_with_relation()],
        "next": None,
        "total": 1,
        "num_outdated": 0,
        "next_step": None,
    },
)
def list_unanswered(
    caller: SignedIn, tweet_id: str, cursor: str | None = None, limit: int = DEFAULT_LIMIT
) -> Json:
    """List the members who have not answered a poll.

    The poll must have `shows_voters`, and be in a group or be public on a members-only site (404).
    A group's leaders and the poll's author see its list, and moderators that of the whole site
    (403). The oldest account comes first.
    """
    call, after_id = _get_roll_call(caller, tweet_id), read_cursor(cursor) or 0
    named_users = select_named(caller.viewer_id, call.tweet.group_id).filter(id__gt=after_id)
    ids = sorted(set(call.missing_ids).intersection(named_users.values_list("id", flat=True)))
    page, question = (
        cut_page(ids[: limit + 1], limit, key=lambda id: id),
        digest_question(call.tweet),
    )
    return {
        "users": serialize_people(page.items, viewer_id=caller.viewer_id),
        "next": format_cursor(page.next),
        "total": len(call.missing_ids),
        "num_outdated": sum(vote.is_outdated(question) for vote in call.votes),
        "next_step": find_next_step(call),
    }


@operation("GET", internal=True, scope="read", query=TweetIdQuery)
def get_vote_table(caller: SignedIn, tweet_id: str) -> Json:
    """Returns a CSV with a row for each voter and for each missing person."""
    call = _get_roll_call(caller, tweet_id)
    rows = sorted(_list_rows(call, caller.viewer_id), key=lambda row: row[0].casefold())
    # A heading such as "10/3" alone would become a date.
    options = [
        f"{_('Option %(number)s') % {'number': number}}: {text}"
        for number, text in enumerate(call.poll.options, 1)
    ]
    details = [_("Time (UTC)"), _("By e-mail"), _("Before the last edit"), _("Member")]
    return {"csv": format_lines([[_("Name"), _("Username"), *options, *details], *rows]).decode()}


def _get_roll_call(caller: SignedIn, tweet_id: str) -> RollCall:
    return get_roll_call(selectors.get_account(caller.viewer_id), require_id(tweet_id, "tweet"))


def _list_rows(call: RollCall, viewer_id: int) -> Iterator[list[str]]:
    """A mark is 1 or 0, which a spreadsheet can add up. A missing person has empty cells."""
    users = select_named(viewer_id).values_list("id", "display_name", "username")
    names = {id: [name or username, username] for id, name, username in users}
    hidden, positions = [_("(hidden)"), ""], range(len(call.poll.options))
    question, present_ids = digest_question(call.tweet), call.member_ids | {call.tweet.user_id}
    for vote in call.votes:
        time = f"{vote.voted_at.astimezone(UTC):%Y-%m-%d %H:%M}" if vote.voted_at else ""
        chosen = [str(int(position in vote.choices)) for position in positions]
        marks = (vote.is_by_mail, vote.is_outdated(question), vote.user_id in present_ids)
        yield [*names.get(vote.user_id, hidden), *chosen, time, *(str(int(m)) for m in marks)]
    for id in call.missing_ids:
        yield names.get(id, hidden) + [""] * (len(positions) + 3) + ["1"]
