"""Writes the larger posts and the administrator's tasks that format 6 added to a public site.

New users write them, so that the data of the earlier formats is not affected.
"""

import re

from tests.formats.credentials import Credentials
from tests.formats.moderating_4 import create_invitation
from tests.formats.people import Site, email_of, password_of
from tests.formats.writing_3 import photo, upload

# Xavier has moved here, and nadia has moved away. The inboxes of lucas's followers fail. Zelda has
# a corrected address and a password link.
PEOPLE = ("xavier", "nadia", "lucas", "zelda")
HAS_LEFT = "yvonne"
# The texts of zelda's tweets.
NAMED_POLL, TEN_PHOTOS = "Which day suits you?", "Ten photos"
FAREWELL = "This stays when I leave"
TEXTS_FOR_MODERATORS = (
    INVITATION := "For the rowing team",
    # These paths show on the page of their host.
    FAILING_INBOX := "/felix/inbox",
    REFUSING_INBOX := "/greta/inbox",
)


def write(site: Site, credentials: Credentials) -> list[str]:
    """Writes the data, and returns the ids of the new tweets. The moderator must be logged in."""
    code = create_invitation(site, credentials, INVITATION, max_uses=len(PEOPLE) + 1)
    for name in ("xavier", "nadia", "lucas", HAS_LEFT):
        site.register(name, invitation=code)
    register_with_a_typo(site, "zelda", code)
    tweets = [_post_named_poll(site), _post_ten_photos(site), site.post(HAS_LEFT, FAREWELL)]

    site.submit(f"{member_page_of(site, HAS_LEFT)}mark_as_left/", reason="Moved away")
    form = f"{member_page_of(site, 'zelda')}password_link/"
    page = site.send_form(form, {}, reason="She called").text
    [credentials.password_link, *_] = re.findall(r"/forgot\?link=([\w:.-]+)", page)
    return tweets


def member_page_of(site: Site, name: str) -> str:
    return f"/admin/accounts/user/{site.ids[name]}/"


def register_with_a_typo(site: Site, name: str, invitation: str) -> None:
    """Registers the person with a wrong e-mail address, which the administrator corrects."""
    body = {"username": name, "email": email_of(f"{name}.typo"), "password": password_of(name)}
    user = site.do("", "POST", "/users/register", invitation=invitation, **body)["user"]
    form = f"/admin/accounts/user/{user['id']}/change_email/"
    site.submit(form, email=email_of(name), reason="A typo")
    site.log_in(name)


def _post_named_poll(site: Site) -> str:
    options = [f"May {day}" for day in range(1, 11)]
    poll = {"options": options, "expires_in": 7 * 24 * 3600, "multiple": True, "shows_voters": True}
    tweet = site.post("zelda", NAMED_POLL, poll=poll)
    site.do("xavier", "POST", f"/tweet/{tweet}/vote", choices=[0, 9])
    site.do(HAS_LEFT, "POST", f"/tweet/{tweet}/vote", choices=[4, 9])
    return tweet


def _post_ten_photos(site: Site) -> str:
    images = [upload(site, "zelda", photo(width)) for width in range(100, 140, 4)]
    return site.post("zelda", TEN_PHOTOS, media_ids=images)
