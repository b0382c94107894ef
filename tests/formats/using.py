"""Checks stored data that no response reveals, such as tokens and keys, by using that data."""

import base64
import re
from datetime import timedelta

from cryptography.hazmat.primitives.asymmetric import ec

from deploy.local.conditions import wait_until
from notifications.push.keys import from_text
from tests.formats import apps_4, moderating_4, writing_3, writing_4
from tests.formats.app_responses import correct_statuses
from tests.formats.apps_4 import HEIDI_APP, IVAN_APP, READ_ONLY, REVOKED, WITHOUT_USER
from tests.formats.clients import Browser, exchange_code, request_token
from tests.formats.credentials import Credentials
from tests.formats.loopback import Servers
from tests.formats.moderating_4 import APPELLANT, APPLICANT, case_of, list_actions
from tests.formats.people import MODERATOR, Json, Site, email_of, password_of
from tests.formats.reading import Read
from tests.formats.writing_4 import IMPORTER, PEOPLE
from tests.support.features.push import Device

OWN_ACCOUNT = "/api/v1/accounts/verify_credentials"
# After this time, the waiting push and the waiting mails are due, and none has expired.
UNTIL_RETRIES = timedelta(seconds=apps_4.PUSH_RETRY_SECONDS)


def use_format_3(site: Site) -> None:
    """Checks that a draft keeps its uploads, and that a second import adds no duplicates."""
    [draft] = site.do("bob", "GET", "/users/me/drafts")["drafts"]
    first, second = site.do("bob", "POST", f"/users/me/drafts/{draft['id']}/publish")["tweets"]
    assert [image["id"] for image in first["media"]] == draft["parts"][0]["media_ids"]
    assert [option["text"] for option in second["poll"]["options"]] == ["yes", "no"]

    tweets = site.do("carol", "GET", "/tweet")["tweets"]
    writing_3.import_from_x(site)
    assert site.do("carol", "GET", "/tweet")["tweets"] == tweets


def use_format_4(site: Site, credentials: Credentials, before: list[Read], format: int) -> None:
    """Uses the data of format 4. Registration must be closed, and link previews must be on."""
    _use_apps(site, credentials)
    _use_sessions(site, credentials)
    _use_preferences_and_markers(site, before, format)
    _use_messages(site)
    _use_drafts(site)
    _use_link_previews(site)
    _use_imports(site)
    _use_admission(site, credentials)
    _use_appeals(site, credentials)


def _use_apps(site: Site, credentials: Credentials) -> None:
    app = credentials.app
    tokens = {
        "by stored code": exchange_code(site, app, credentials.authorization_code),
        "by new code": exchange_code(site, app, Browser(site).log_in("judy").allow(app)),
        "unused": request_token(site, credentials.unused_app, grant_type="client_credentials"),
    }
    site.use_tokens(tokens)
    assert site.do("by stored code", "GET", OWN_ACCOUNT)["username"] == "heidi"
    assert site.do("by new code", "GET", OWN_ACCOUNT)["username"] == "judy"
    assert site.do("unused", "GET", "/api/v1/apps/verify_credentials")["name"] == "Unused"

    assert site.ask(READ_ONLY, "POST", "/api/v1/statuses", status="no").status_code == 403
    assert site.ask(REVOKED, "GET", OWN_ACCOUNT).status_code == 401
    assert site.ask(WITHOUT_USER, "GET", OWN_ACCOUNT).status_code == 401
    site.do("", "POST", "/oauth/revoke", token=credentials.tokens[READ_ONLY])
    wait_until(lambda: site.ask(READ_ONLY, "GET", OWN_ACCOUNT).status_code == 401)


def _use_sessions(site: Site, credentials: Credentials) -> None:
    assert "Chirper" in Browser(site, credentials.cookies).open("/settings/apps").text
    session = site.do("", "POST", "/users/refresh", refresh=credentials.refresh_token)
    site.use_tokens({"refreshed": session["token"]})
    assert site.do("refreshed", "GET", "/users/me")["user"]["username"] == "ivan"
    # Format 4 did not list sessions, so the refresh adds this one to the list.
    listed = site.do("refreshed", "GET", "/users/me/sessions")["sessions"]
    assert [row["current"] for row in listed].count(True) == 1
    site.do("ivan", "POST", "/users/me/email/confirm", link=credentials.confirmation_link)


def _use_preferences_and_markers(site: Site, before: list[Read], format: int) -> None:
    favourites = next(old for old in before if old.path == "/api/v1/favourites")
    [liked] = correct_statuses(favourites, format).body
    assert apps_4.post_repeatably(site)["url"] == liked["url"]

    status = site.do(HEIDI_APP, "POST", "/api/v1/statuses", status="With my defaults")
    assert (status["visibility"], status["language"]) == ("unlisted", "de")
    marker = {"last_read_id": status["id"]}
    saved = site.do(HEIDI_APP, "POST", "/api/v1/markers", home=marker)["home"]
    old_marker = next(old.body["home"] for old in before if "/markers" in old.path)
    assert (saved["last_read_id"], saved["version"]) == (status["id"], old_marker["version"] + 1)

    hail = {"status": "More hail", "in_reply_to_id": status["id"]}
    site.do(IVAN_APP, "POST", "/api/v1/statuses", **hail)
    [reply] = site.do(HEIDI_APP, "GET", f"/api/v1/statuses/{status['id']}/context")["descendants"]
    assert [match["filter"]["title"] for match in reply["filtered"]] == ["Weather"]


def list_readers(site: Site, tweet: Json) -> list[str]:
    path = f"/tweet/{tweet['id']}"
    return [name for name in (*PEOPLE, "bob") if site.ask(name, "GET", path).status_code == 200]


def _use_messages(site: Site) -> None:
    chat = writing_4.find_chat(site, "heidi", "ivan")["id"]
    messages = site.do("heidi", "GET", f"/users/me/conversations/{chat}")["tweets"]
    [old] = [message for message in messages if message["content"] == writing_4.TO_IVAN]
    site.do("heidi", "PATCH", f"/tweet/{old['id']}", content="@judy @bob are plain text here")
    assert list_readers(site, old) == ["heidi", "ivan"]

    again = {"content": "Again", "recipient_ids": [site.ids["ivan"]]}
    assert site.do("heidi", "POST", "/tweet", **again)["tweet"]["conversation_id"] == chat
    to_judy = {"content": "Hello", "recipient_ids": [site.ids["judy"]]}
    assert site.ask("bob", "POST", "/tweet", **to_judy).status_code == 422


def _use_drafts(site: Site) -> None:
    drafts = {
        draft["parts"][0]["content"]: f"/users/me/drafts/{draft['id']}"
        for kind in ("drafts", "scheduled")
        for draft in site.do("heidi", "GET", f"/users/me/{kind}")[kind]
    }
    for text in (writing_4.ADDRESSED_DRAFT, writing_4.SCHEDULED_MESSAGE):
        [message] = site.do("heidi", "POST", f"{drafts[text]}/publish")["tweets"]
        assert list_readers(site, message) == ["heidi", "ivan"]

    site.do("heidi", "PATCH", drafts[writing_4.REPLY_DRAFT], reply_to="")
    [tweet] = site.do("heidi", "POST", f"{drafts[writing_4.REPLY_DRAFT]}/publish")["tweets"]
    assert tweet["visibility"] == "followers"


def _use_link_previews(site: Site) -> None:
    """Checks that a new tweet reuses a stored preview. The linked site itself is gone."""
    tweets = site.do("ivan", "GET", "/tweet?limit=100")["tweets"]
    previews = filter(None, (tweet["link_preview"] for tweet in tweets))
    stored = next(preview for preview in previews if preview["title"] == writing_4.PAGE_TITLE)
    tweet = site.post("judy", f"Me too {stored['url']}")
    wait_until(lambda: writing_4.find_preview(site, tweet) == stored, 60)


def _use_imports(site: Site) -> None:
    """Checks that a second import neither duplicates tweets nor restores a deleted tweet."""
    tweets = site.do(IMPORTER, "GET", "/tweet")["tweets"]
    writing_4.import_from_x(site)
    assert site.do(IMPORTER, "GET", "/tweet")["tweets"] == tweets


def _use_admission(site: Site, credentials: Credentials) -> None:
    def register(name: str, note: str, email: str = "") -> int:
        body = {"username": name, "email": email or email_of(name), "password": password_of(name)}
        code = credentials.invitations[note]
        return site.ask("", "POST", "/users/register", invitation=code, **body).status_code

    refused = f"rupert@{moderating_4.REFUSED_DOMAIN}"
    assert register("rupert", moderating_4.USED_INVITATION) == 422
    assert register("rupert", moderating_4.OPEN_INVITATION, refused) == 422
    assert register("rupert", moderating_4.OPEN_INVITATION) == 200
    assert register("sybil", moderating_4.OPEN_INVITATION) == 422

    applications = "/admin/accounts/application/"
    page = site.ask(MODERATOR, "GET", applications).text
    [id] = re.findall(r'name="_selected_action" value="(\d+)"', page)
    site.submit(applications, action="approve", _selected_action=id)
    site.log_in(APPLICANT)


def _use_appeals(site: Site, credentials: Credentials) -> None:
    def upload(appeal: str) -> int:
        image = base64.b64decode(credentials.removed_images[appeal])
        return site.try_upload(APPELLANT, "/media", image).status_code

    assert upload(moderating_4.GRANTED_APPEAL) == 200
    assert upload(moderating_4.UPHELD_APPEAL) == 422

    [limit, *_] = list_actions(site, APPELLANT)
    site.submit(case_of(site, APPELLANT), grant=limit["id"], response="Welcome back")
    assert list_actions(site, APPELLANT)[0]["response"] == "Welcome back"

    _, [suspension] = moderating_4.read_suspension(site)
    assert suspension["ends_at"]
    assert moderating_4.SUSPENDED_APPEAL in str(suspension)


def receive_pushes_and_mails(
    site: Site, credentials: Credentials, before: list[Read], servers: Servers
) -> None:
    """Checks that pending pushes and e-mails are sent, and that old subscriptions still work.

    The subscriptions must point to `servers`, and `UNTIL_RETRIES` must have passed.
    """

    def wait_for_push(name: str, text: str) -> Json:
        def find() -> list[Json]:
            payloads = map(_load_device(credentials, name).decrypt, servers.list_pushes(name))
            return [payload for payload in payloads if payload["body"] == text]

        wait_until(find, 60)
        return find()[0]

    waiting = wait_for_push(apps_4.BUSY, apps_4.WAITING_PUSH)
    assert waiting["access_token"] == credentials.tokens[IVAN_APP]

    site.do(IVAN_APP, "POST", "/api/v1/statuses", status="@heidi ping")
    to_app = wait_for_push(apps_4.PHONE, "@heidi ping")
    assert to_app["access_token"] == credentials.tokens[HEIDI_APP]
    notification = site.do(HEIDI_APP, "GET", f"/api/v1/notifications/{to_app['notification_id']}")
    assert notification["type"] == to_app["notification_type"] == "mention"
    assert wait_for_push(apps_4.LAPTOP, "@heidi ping")["title"] == "ivan mentioned you"

    # The server key must be unchanged, because a push service accepts only the key with which the
    # device subscribed.
    key = next(old.body["server_key"] for old in before if old.path.endswith("/subscription"))
    assert key.rstrip("=") in servers.list_pushes(apps_4.LAPTOP)[0].headers["Authorization"]

    wait_until(lambda: len(servers.read_mails("judy")) >= 2, 60)
    # The browser's access token has expired by now, so its session needs the stored refresh token.
    assert "Chirper" in Browser(site, credentials.cookies).open("/settings/apps").text


def _load_device(credentials: Credentials, name: str) -> Device:
    saved, device = credentials.devices[name], Device("")
    device.key = ec.derive_private_key(saved["private"], ec.SECP256R1())
    device.secret = from_text(saved["keys"]["auth"])
    return device
