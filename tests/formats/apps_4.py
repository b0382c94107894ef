"""Writes the test data of third-party apps, browsers and pushes, which format 4 added."""

from deploy.local.conditions import wait_until
from tests.formats.clients import (
    EVERY_SCOPE,
    REDIRECT_URI,
    Browser,
    create_device,
    exchange_code,
    request_token,
)
from tests.formats.credentials import Credentials
from tests.formats.loopback import Servers
from tests.formats.people import Json, Site, app_of, email_of, password_of
from tests.formats.writing_4 import in_days
from tests.support.servers.loopback_sites import respond

# Alice and bob read the data of the earlier formats through their apps.
APP_USERS = ("heidi", "ivan", "judy", "alice", "bob")
HEIDI_APP, IVAN_APP, JUDY_APP = map(app_of, APP_USERS[:3])
READ_ONLY, REVOKED, WITHOUT_USER = map(app_of, ("a reader", "a former user", "nobody"))
# The names of heidi's two devices and of ivan's device. A push to `BUSY` waits for its retry.
PHONE, LAPTOP, BUSY = "phone", "laptop", "busy"
PUSH_RETRY_SECONDS = 1800
# From format 5 on, the id of a status is that of its tweet plus this number.
STATUS_ID_OFFSET = 2 * 10**18
WAITING_PUSH = "@ivan this push has to wait"


def write(site: Site, servers: Servers, credentials: Credentials) -> list[str]:
    """Writes the data, and returns the ids of the new tweets."""
    _authorize(site, credentials)
    _subscribe(site, servers, credentials)
    _save_preferences(site)
    tweets = _post(site, servers)
    _mark_as_read(site)
    return tweets


def _authorize(site: Site, credentials: Credentials) -> None:
    def register(name: str, **fields: object) -> Json:
        return site.do("", "POST", "/api/v1/apps", client_name=name, scopes=EVERY_SCOPE, **fields)

    uris = [REDIRECT_URI, "urn:ietf:wg:oauth:2.0:oob"]
    app = register("Chirper & <b>", redirect_uris=uris, website="https://chirper.example")
    credentials.app, credentials.unused_app = app, register("Unused", redirect_uris=REDIRECT_URI)

    browsers = {name: Browser(site).log_in(name) for name in APP_USERS}
    codes = {app_of(name): browser.allow(app) for name, browser in browsers.items()}
    codes[READ_ONLY] = browsers["heidi"].allow(app, "read:accounts")
    codes[REVOKED] = browsers["heidi"].allow(app)
    tokens = {name: exchange_code(site, app, code) for name, code in codes.items()}
    tokens[WITHOUT_USER] = request_token(site, app, grant_type="client_credentials")
    site.do("", "POST", "/oauth/revoke", token=tokens[REVOKED])
    site.use_tokens(tokens)
    credentials.tokens, credentials.cookies = tokens, browsers["heidi"].cookies


def _subscribe(site: Site, servers: Servers, credentials: Credentials) -> None:
    """Subscribes four devices to Web Push.

    Ivan's app asks for the standard encoding, and judy's push service responds with 403.
    """
    names = (PHONE, LAPTOP, BUSY, "refusing")
    credentials.devices = devices = {name: create_device() for name in names}
    servers.push.routes["/refusing"] = respond(403)
    servers.push.routes[f"/{BUSY}"] = respond(503, headers={"Retry-After": str(PUSH_RETRY_SECONDS)})

    for app, name, policy in (
        (HEIDI_APP, PHONE, "followed"),
        (IVAN_APP, BUSY, "all"),
        (JUDY_APP, "refusing", "all"),
    ):
        endpoint, keys = f"{servers.push.url}/{name}", devices[name]["keys"]
        subscription = {"endpoint": endpoint, "keys": keys, "standard": app == IVAN_APP}
        data = {"alerts": {"mention": True, "favourite": app == HEIDI_APP}, "policy": policy}
        site.do(app, "POST", "/api/v1/push/subscription", subscription=subscription, data=data)
    laptop = {"endpoint": f"{servers.push.url}/{LAPTOP}", **devices[LAPTOP]["keys"]}
    browser = Browser(site, credentials.cookies)
    browser.submit("/settings/notifications", choice=["messages", "mentions"], **laptop)


def _save_preferences(site: Site) -> None:
    source = {"privacy": "unlisted", "sensitive": True, "language": "de"}
    profile = {"source": source, "discoverable": False, "note": "Watches birds"}
    site.do(HEIDI_APP, "PATCH", "/api/v1/accounts/update_credentials", **profile)
    site.do(HEIDI_APP, "POST", "/api/v1/featured_tags", name="Birds")
    keywords = [{"keyword": "hail", "whole_word": True}, {"keyword": "storm", "whole_word": False}]
    weather = {"title": "Weather", "context": ["home", "thread"], "keywords_attributes": keywords}
    site.do(HEIDI_APP, "POST", "/api/v2/filters", **weather)
    sports = {"title": "Sports", "context": ["public"], "filter_action": "hide"}
    sports |= {"expires_in": 7 * 24 * 3600, "keywords_attributes": [{"keyword": "goal"}]}
    site.do(JUDY_APP, "POST", "/api/v2/filters", **sports)
    site.do(HEIDI_APP, "POST", "/api/v1/statuses", status="From an app", scheduled_at=in_days(20))


def post_repeatably(site: Site) -> Json:
    status = {"status": "Sent once #birds", "spoiler_text": "birds", "visibility": "public"}
    return site.do_once("sent-once", HEIDI_APP, "/api/v1/statuses", **status)


def _post(site: Site, servers: Servers) -> list[str]:
    status_id = post_repeatably(site)["id"]
    for action in ("favourite", "reblog", "bookmark"):
        site.do(IVAN_APP, "POST", f"/api/v1/statuses/{status_id}/{action}")
    statuses = [
        site.do(app, "POST", "/api/v1/statuses", **fields)["id"]
        for app, fields in (
            (IVAN_APP, {"status": "A thunderstorm"}),
            (IVAN_APP, {"status": "@heidi @judy look", "in_reply_to_id": status_id}),
            (HEIDI_APP, {"status": WAITING_PUSH}),
        )
    ]
    wait_until(lambda: all(map(servers.list_pushes, (PHONE, LAPTOP, BUSY, "refusing"))), 60)
    return [str(int(id) % STATUS_ID_OFFSET) for id in (status_id, *statuses)]


def _mark_as_read(site: Site) -> None:
    """Sets heidi's read markers to the middle of her lists, and clears judy's notifications."""
    for index in (3, 2):
        lists = {"home": "timelines/home", "notifications": "notifications"}
        markers = {
            name: {
                "last_read_id": site.ask(HEIDI_APP, "GET", f"/api/v1/{path}").json()[index]["id"]
            }
            for name, path in lists.items()
        }
        site.do(HEIDI_APP, "POST", "/api/v1/markers", **markers)
    site.do(JUDY_APP, "POST", "/api/v1/notifications/clear")


def begin_sessions(site: Site, credentials: Credentials) -> None:
    """Gets an authorization code and a refresh token. Call it last, as the code expires soon."""
    credentials.authorization_code = Browser(site, credentials.cookies).allow(credentials.app)
    login = {"email": email_of("ivan"), "password": password_of("ivan")}
    spent_token = site.do("", "POST", "/users/login", **login)["refresh"]
    credentials.refresh_token = site.do("", "POST", "/users/refresh", refresh=spent_token)[
        "refresh"
    ]
