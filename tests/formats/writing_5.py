"""Writes the limits, names, rules and settings that format 5 added to a public site.

New users write them, so that the data of the earlier formats is not affected.
"""

import re

from deploy.local.conditions import wait_until
from tests.formats.clients import Browser, exchange_code
from tests.formats.credentials import Credentials
from tests.formats.loopback import Servers
from tests.formats.moderating_4 import decide
from tests.formats.people import Json, Site, app_of, email_of, password_of
from tests.formats.writing_3 import photo, upload
from tests.formats.writing_4 import find_preview, page_with
from tests.support.servers import loopback_sites

# Trent writes, and ursula follows him. Victor has a new name, and wendy holds notifications.
PEOPLE = ("trent", "ursula", "victor", "wendy")
URSULA_APP = app_of("ursula")
NEW_NAME = "vincent"
# The texts of trent's tweets.
LIMITED = "Only my followers may reply, and nobody may quote"
REPLY_IN_CLOSED_THREAD = "The first tweet of this thread is deleted"
# The texts of victor's tweets. His rule deletes all but the pinned one.
PINNED, FLEETING = "This one is pinned", "This one goes after a week"
HELD_MENTION = "@wendy you do not know me"
TEXTS_FOR_MODERATORS = (
    HIDDEN_TAG := "lottery",
    HIDDEN_TWEET := "Kept out of the trends",
    IMPORTED_DOMAIN := "imported.example",
    REMOTE_REPORT := "Our moderators object to this",
)


def register(site: Site, servers: Servers) -> None:
    """Registers the people, and confirms ursula's e-mail address."""
    for name in PEOPLE:
        site.register(name)
    wait_until(lambda: servers.read_mails("ursula"), 60)
    [link, *_] = re.findall(r"link=(\S+)", servers.read_mails("ursula")[0])
    site.do("ursula", "POST", "/users/me/email/confirm", link=link)


def write(site: Site, credentials: Credentials) -> list[str]:
    """Writes the data, and returns the ids of the new tweets.

    Link previews must be on, the moderator must be logged in, and the app must be registered.
    """
    for name in PEOPLE:
        site.log_in(name)
    code = Browser(site).log_in("ursula").allow(credentials.app)
    credentials.tokens[URSULA_APP] = exchange_code(site, credentials.app, code)
    site.use_tokens(credentials.tokens)
    _follow(site)
    tweets = [*_limit(site), *_moderate(site, credentials), _replace_media(site, credentials)]
    tweets += _rename_and_delete_automatically(site)
    _hold_notifications(site)
    login = {"email": email_of("wendy"), "password": password_of("wendy")}
    credentials.listed_session = site.do("", "POST", "/users/login", **login)["refresh"]
    credentials.listed_session_id = list_sessions(site, "wendy")[0]["id"]
    return tweets


def leave_mention_unread(site: Site) -> None:
    """Makes a mail to ursula due in 15 minutes."""
    site.do("ursula", "PUT", "/users/me/notifications/mail", mentions=True, messages=False)
    site.post("trent", "@ursula are you there?")


def list_sessions(site: Site, name: str) -> list[Json]:
    return list(site.do(name, "GET", "/users/me/sessions")["sessions"])


def find_tweet(site: Site, name: str, text: str) -> Json:
    tweets = site.do(name, "GET", "/tweet?limit=100")["tweets"]
    return next(tweet for tweet in tweets if tweet["content"] == text)


def _follow(site: Site) -> None:
    site.do("ursula", "POST", "/users/trent/follow")
    site.do("ursula", "PATCH", "/users/trent/follow", notifies=True, shows_reposts=False)
    site.do("ursula", "PATCH", "/users/me", hides_follows=True)
    site.do(URSULA_APP, "DELETE", f"/api/v1/suggestions/{site.ids['alice']}")
    site.do("wendy", "PATCH", "/users/me", locked=True)
    site.do("ursula", "POST", "/users/wendy/follow")
    site.do("ursula", "PATCH", "/users/wendy/follow", notifies=True)


def _limit(site: Site) -> list[str]:
    limited = site.post("trent", LIMITED, reply_policy="followers", quote_policy="nobody")
    site.do("victor", "PATCH", "/users/me", reply_policy="following", quote_policy="followers")

    first = site.post("trent", "Deleted with its limit", reply_policy="followers")
    orphan = site.reply("trent", first, REPLY_IN_CLOSED_THREAD)
    site.do("trent", "DELETE", f"/tweet/{first}")

    quoted = site.post("trent", "Taken out of a quote")
    quote = site.post("ursula", "A detached quote", quote_of=quoted)
    site.do("trent", "DELETE", f"/tweet/{quoted}/quotes/{quote}")
    return [limited, orphan, quoted, quote]


def _moderate(site: Site, credentials: Credentials) -> list[str]:
    """Keeps a hashtag and a tweet out of the trends, and removes a link preview."""
    hidden = site.post("trent", HIDDEN_TWEET)
    site.submit("/admin/tweets/hiddentrend/add/", tag=HIDDEN_TAG)
    site.submit("/admin/tweets/hiddentrendingtweet/add/", id=hidden)

    with loopback_sites.Site() as linked:
        linked.otherwise = page_with(title="A rude page")
        credentials.banned_link = f"{linked.url}/rude"
        tweet = site.post("trent", f"See {credentials.banned_link}")
        wait_until(lambda: find_preview(site, tweet), 60)
    decide(site, "trent", "remove_preview", tweets=tweet)
    wait_until(lambda: not find_preview(site, tweet), 60)
    return [hidden, tweet]


def _replace_media(site: Site, credentials: Credentials) -> str:
    """Replaces a tweet's image by an edit, and frees another image by deleting its tweet."""
    first, second, freed = (upload(site, "trent", photo(width)) for width in (84, 88, 92))
    edited = site.post("trent", "Its image was replaced", media_ids=[first])
    site.do("trent", "PATCH", f"/tweet/{edited}", media_ids=[second])
    deleted = site.post("trent", "To be written again", media_ids=[freed])
    site.do("trent", "DELETE", f"/tweet/{deleted}")
    credentials.freed_upload = freed
    return edited


def _rename_and_delete_automatically(site: Site) -> list[str]:
    pinned, fleeting = site.post("victor", PINNED), site.post("victor", FLEETING)
    site.do("victor", "POST", f"/tweet/{pinned}/pin")
    mention = site.post("trent", "@victor before the new name")
    password = password_of("victor")
    site.do("victor", "PUT", "/users/me/auto-deletion", after_days=7, password=password)
    site.do("victor", "POST", "/users/me/username", username=NEW_NAME, password=password)
    site.log_in("victor")
    return [pinned, fleeting, mention]


def _hold_notifications(site: Site) -> None:
    """Wendy accepts the notifications of trent, and leaves those of victor waiting."""
    path = "/users/me/notifications/requests"

    def find_request(username: str) -> Json | None:
        requests = site.do("wendy", "GET", path)["requests"]
        return next((row for row in requests if row["actor"]["username"] == username), None)

    site.do("wendy", "PATCH", "/users/me/notifications/policy", not_following="hold")
    site.post("trent", "@wendy may I?")
    site.post("victor", HELD_MENTION)
    wait_until(lambda: find_request("trent") and find_request(NEW_NAME), 60)
    site.do("wendy", "POST", f"{path}/accept", ids=[find_request("trent")["id"]])
