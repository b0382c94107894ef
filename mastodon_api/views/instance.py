"""Describes the server and its features. Apps read these endpoints before any others."""

import re
from html import escape
from typing import TypedDict
from urllib.parse import urlsplit

from django.conf import settings
from django.conf.global_settings import LANGUAGES

from accounts import operations as accounts
from common.ids import EPOCH
from common.text.html import adapt_site_html, render_paragraphs
from common.times import format_time
from hydration.shapes import Json
from mastodon_api.endpoints import Call, endpoint
from mastodon_api.entities.instance import LIMITS, FeedAccess, Instance, InstanceV1, NodeInfo, Rule
from mastodon_api.views.apps import get_push_key

MASTODON_VERSION = "4.5.0"
VERSION = f"{MASTODON_VERSION} (compatible; Microblog)"
API_VERSION = 7

_FEDERATES = "federates" if settings.FEDERATES else "does not federate"
_DESCRIPTION = f"A microblog. It works with Mastodon's apps, and {_FEDERATES}."
_EMAIL_PATTERN = re.compile(r"[\w.+-]{1,64}@[\w-]{1,63}(\.[\w-]{1,63}){1,8}")
_NODEINFO_SCHEMA = "http://nodeinfo.diaspora.software/ns/schema/2.0"


class ExtendedDescription(TypedDict):
    updated_at: str
    content: str


class Language(TypedDict):
    code: str
    name: str


@endpoint("GET /api/v1/instance", scope=None)
def describe_v1(call: Call) -> InstanceV1:
    site, totals = accounts.get_site(), accounts.count_totals()
    profile = accounts.get_cached_site_profile()
    return {
        "uri": urlsplit(call.site).netloc,
        "title": profile.name,
        "short_description": profile.description or _DESCRIPTION,
        "description": escape(profile.description, quote=False) or _DESCRIPTION,  # HTML
        "email": _find_email(site),
        "version": VERSION,
        "urls": {"streaming_api": _streaming_url(call)},
        "stats": {
            "user_count": totals["num_users"],
            "status_count": totals["num_tweets"],
            "domain_count": 0,
        },
        "thumbnail": call.site + profile.images["card"],
        "languages": ["en"],
        "registrations": site["registration"] == "open" and settings.PASSWORD_LOGIN,
        "approval_required": False,
        "invites_enabled": False,
        "configuration": LIMITS,
        "max_toot_chars": LIMITS["statuses"]["max_characters"],
        "contact_account": None,
        "rules": _serialize_rules(site),
    }


@endpoint("GET /api/v2/instance", scope=None)
def describe(call: Call) -> Instance:
    site = accounts.get_site()
    profile = accounts.get_cached_site_profile()
    is_open = site["registration"] == "open" and settings.PASSWORD_LOGIN
    feed_access: FeedAccess = "authenticated" if settings.MEMBERS_ONLY else "public"
    remote_access: FeedAccess = "authenticated" if settings.FEDERATES else "disabled"
    return {
        "domain": urlsplit(call.site).netloc,
        "title": profile.name,
        "version": VERSION,
        "source_url": f"{call.site}/about",
        "description": profile.description or _DESCRIPTION,
        "usage": {"users": {"active_month": 0}},  # the site does not record who is active
        "thumbnail": {"url": call.site + profile.images["card"]},
        "icon": [
            {"src": call.site + profile.images[side], "size": f"{side}x{side}"}
            for side in ("192", "512")
            if profile.has_logo
        ],
        "languages": ["en"],
        "configuration": {
            **LIMITS,
            "urls": {
                "streaming": _streaming_url(call),
                "status": None,
                "about": f"{call.site}/about",
                "privacy_policy": f"{call.site}/about/privacy",
                "terms_of_service": None,
            },
            "vapid": {"public_key": get_push_key()},
            "translation": {"enabled": False},
            "timelines_access": {
                "live_feeds": {"local": feed_access, "remote": "disabled"},
                "hashtag_feeds": {"local": feed_access, "remote": remote_access},
                "trending_link_feeds": {"local": "disabled", "remote": "disabled"},
            },
            "limited_federation": settings.FEDERATION != "open",
        },
        "registrations": {
            "enabled": is_open,
            "approval_required": False,
            "reason_required": False,
            "message": None,
            "min_age": None,
            "url": None if is_open else f"{call.site}/signup",
        },
        "api_versions": {"mastodon": API_VERSION},
        "contact": {"email": _find_email(site), "account": None},
        "rules": _serialize_rules(site),
    }


@endpoint("GET /api/v1/instance/rules", scope=None)
def list_rules(call: Call) -> list[Rule]:
    return _serialize_rules(accounts.get_site())


@endpoint("GET /api/v1/instance/extended_description", scope=None)
def get_extended_description(call: Call) -> ExtendedDescription:
    """Returns the About page. Until that is written, it returns the description and the contact."""
    site = accounts.get_site()
    description = accounts.get_cached_site_profile().description or _DESCRIPTION
    content = _render_page(call, site, "about") or (
        render_paragraphs(description, call.site) + _render_page(call, site, "contact")
    )
    return {"updated_at": format_time(EPOCH), "content": content}


@endpoint("GET /api/v1/instance/privacy_policy", scope=None)
def get_privacy_policy(call: Call) -> ExtendedDescription:
    content = _render_page(call, accounts.get_site(), "privacy")
    return {"updated_at": format_time(EPOCH), "content": content}


@endpoint("GET /api/v1/instance/languages", scope=None)
def list_languages(call: Call) -> list[Language]:
    """Lists the languages that Django knows. A status may also have any other code of ISO 639."""
    return [Language(code=code, name=name) for code, name in LANGUAGES if "-" not in code]


@endpoint("GET /api/v1/instance/translation_languages", scope=None)
def list_translations(call: Call) -> dict[str, list[str]]:
    """Returns no languages, because the site does not offer translation."""
    return {}


@endpoint("GET /.well-known/nodeinfo", scope=None)
def find_nodeinfo(call: Call) -> dict[str, list[dict[str, str]]]:
    return {"links": [{"rel": _NODEINFO_SCHEMA, "href": f"{call.site}/nodeinfo/2.0"}]}


@endpoint("GET /nodeinfo/2.0", scope=None)
def get_nodeinfo(call: Call) -> NodeInfo:
    """Returns the NodeInfo. Client libraries read `upstream` to decide which API to use."""
    totals = accounts.count_totals()
    return {
        "version": "2.0",
        "software": {"name": "microblog", "version": VERSION},
        "protocols": ["activitypub"] if settings.FEDERATES else [],
        "services": {"inbound": [], "outbound": []},
        "usage": {"users": {"total": totals["num_users"]}, "localPosts": totals["num_tweets"]},
        "openRegistrations": settings.REGISTRATION == "open" and settings.PASSWORD_LOGIN,
        "metadata": {
            "nodeName": accounts.get_cached_site_profile().name,
            "upstream": {"name": "mastodon", "version": MASTODON_VERSION},
        },
    }


def _streaming_url(call: Call) -> str:
    return call.site.replace("http", "ws", 1)


def _find_email(site: Json) -> str:
    """Returns the first e-mail address on the contact page."""
    match = _EMAIL_PATTERN.search(site["pages_html"].get("contact", ""))
    return match[0] if match else ""


def _render_page(call: Call, site: Json, name: str) -> str:
    return adapt_site_html(site["pages_html"].get(name, ""), call.site)


def _serialize_rules(site: Json) -> list[Rule]:
    return [
        Rule(id=str(number), text=text, hint="") for number, text in enumerate(site["rules"], 1)
    ]
