"""Writes the invitations, appeals and timed decisions that format 4 added, through the admin."""

import base64
import re

from deploy.local.conditions import wait_until
from tests.formats.credentials import Credentials
from tests.formats.people import MODERATOR, Json, Site, email_of, password_of
from tests.formats.writing_3 import photo, upload
from tests.formats.writing_4 import in_days

# Oscar has appealed three decisions. Peggy is suspended for a week.
APPELLANT, SUSPENDED_FOR_A_WEEK, APPLICANT = "oscar", "peggy", "quentin"
REFUSED_DOMAIN = "spam.example"
RULES = "Be kind.\n\nNo advertising."
TEXTS_FOR_MODERATORS = (
    OPEN_INVITATION := "For the choir",
    USED_INVITATION := "For one friend",
    APPLICATION := "I keep bees",
    REPORTED_MESSAGE := "Pay me or else",
    PARENT_OF_REPORTED := "Who wants honey",
    GRANTED_APPEAL := "That is my own photo",
    GRANTING := "You are right about the photo",
    UPHELD_APPEAL := "It was no advertisement",
    UPHOLDING := "It names a price",
    OPEN_APPEAL := "Please show me in the search again",
    SUSPENDED_APPEAL := "It was a joke",
    REFUSED_DOMAIN,
)
# A script that limits judy's account for one second. The admin's shortest duration is a day.
ENDING_AT_ONCE = f"""
from datetime import timedelta

from accounts.models import User
from moderation.permissions import Moderator
from moderation.services import deciding

ids = dict(User.objects.values_list("username", "id"))
moderator = Moderator(id=ids[{MODERATOR!r}], username={MODERATOR!r}, is_superuser=True)
act = getattr(deciding, "take_actions", None) or deciding.act  # its name up to format 4
act(moderator, "limit", user_id=ids["judy"], duration=timedelta(seconds=1))
"""


def write(site: Site, credentials: Credentials) -> None:
    """Writes the moderation data. The site must run with REGISTRATION=approval."""
    site.log_in(MODERATOR)
    site.submit("/admin/accounts/sitepage/add/", name="rules", text=RULES)
    site.submit("/admin/accounts/refuseddomain/add/", name=REFUSED_DOMAIN)
    _invite(site, credentials)
    application = {"username": APPLICANT, "password": password_of(APPLICANT), "reason": APPLICATION}
    site.do("", "POST", "/users/register", email=email_of(APPLICANT), **application)
    _decide_on_appeals(site, credentials)
    _suspend(site)


def _invite(site: Site, credentials: Credentials) -> None:
    """Creates two invitations and uses each once. `OPEN_INVITATION` then has one use left."""
    for note, uses, invitee in (
        (OPEN_INVITATION, 2, APPELLANT),
        (USED_INVITATION, 1, SUSPENDED_FOR_A_WEEK),
    ):
        site.register(invitee, invitation=create_invitation(site, credentials, note, max_uses=uses))


def create_invitation(site: Site, credentials: Credentials, note: str, *, max_uses: int) -> str:
    """Saves the new invitation's code in the credentials, and returns it."""
    form = {"note": note, "max_uses": max_uses, "expires_at": in_days(7)[:16]}
    site.submit("/admin/accounts/invitation/add/", **form)
    page = site.ask(MODERATOR, "GET", "/admin/accounts/invitation/").text
    [code] = set(re.findall(r"invitation=([\w-]+)", page)) - {*credentials.invitations.values()}
    credentials.invitations[note] = code
    return str(code)


def case_of(site: Site, name: str) -> str:
    return f"/admin/moderation/case/{site.ids[name]}/change/"


def list_actions(site: Site, name: str) -> list[Json]:
    return list(site.do(name, "GET", "/users/me/moderation")["actions"])


def decide(site: Site, name: str, kind: str, **form: str) -> None:
    page = site.ask(MODERATOR, "GET", case_of(site, name)).text
    [seen] = re.findall(r'name="seen" value="(\d+)"', page)
    site.submit(case_of(site, name), decide="1", kind=kind, reason="spam", seen=seen, **form)


def _decide_on_appeals(site: Site, credentials: Credentials) -> None:
    def appeal(text: str) -> str:
        id = list_actions(site, APPELLANT)[0]["id"]
        site.do(APPELLANT, "POST", f"/users/me/moderation/{id}/answer", text=text)
        return str(id)

    for width, text, step, response in (
        (72, GRANTED_APPEAL, "grant", GRANTING),
        (76, UPHELD_APPEAL, "uphold", UPHOLDING),
    ):
        image = photo(width)
        credentials.removed_images[text] = base64.b64encode(image).decode()
        media_id = upload(site, APPELLANT, image)
        tweet = site.post(APPELLANT, f"Only {width} euros", media_ids=[media_id])
        decide(site, APPELLANT, "remove", tweets=tweet)
        path = f"/media/{media_id}"
        wait_until(lambda path=path: site.ask(APPELLANT, "GET", path).status_code == 404, 60)
        site.submit(case_of(site, APPELLANT), response=response, **{step: appeal(text)})

    marked = site.post(APPELLANT, "A wasp", media_ids=[upload(site, APPELLANT, photo(80))])
    decide(site, APPELLANT, "sensitive", tweets=marked)
    decide(site, APPELLANT, "limit", duration="30")
    appeal(OPEN_APPEAL)


def _suspend(site: Site) -> None:
    """Reports peggy, suspends her, and sends her appeal.

    The report contains a direct message, and a reply whose parent is deleted afterwards.
    """
    name = SUSPENDED_FOR_A_WEEK
    parent = site.post(APPELLANT, PARENT_OF_REPORTED)
    message = site.post(name, REPORTED_MESSAGE, recipient_ids=[site.ids[APPELLANT]])
    tweets = [message, site.reply(name, parent, "Nobody wants yours")]
    site.do(APPELLANT, "POST", "/reports", reason="spam", username=name, tweet_ids=tweets)
    site.do(APPELLANT, "DELETE", f"/tweet/{parent}")
    decide(site, name, "suspend", duration="7")
    token, [action] = read_suspension(site)
    path = f"/suspension/actions/{action['id']}/answer"
    site.do("", "POST", path, token=token, text=SUSPENDED_APPEAL)


def read_suspension(site: Site) -> tuple[str, list[Json]]:
    """Returns Peggy's token for appeals, and the decisions that concern her."""
    name = SUSPENDED_FOR_A_WEEK
    login = {"email": email_of(name), "password": password_of(name)}
    token = site.do("", "POST", "/users/login/suspended", **login)["token"]
    return token, site.do("", "POST", "/suspension/actions", token=token)["actions"]
