"""Fills a site with a school's members and posts. It runs with that site's settings."""

import json
import random
from pathlib import Path
from typing import cast

from django.conf import settings
from django.http import HttpResponse
from django.test import RequestFactory
from PIL import Image

from accounts.models import User
from accounts.services.auth import apps
from accounts.services.auth.sessions import start_session
from benchmarks.growth import seeding
from common.database.transactions import execute
from feed.repair.rebuilding import rebuild
from operations.responses import SessionResponse
from web.visitors import sign_in

MEMBER_COUNT, ENTRIES_PER_MEMBER = 2000, 50
_SCOPE = "read write"
_SEARCH_WORDS = [f"w{number}" for number in range(1, 200)]
# The devices and links of site.sql belong to other hosts, and its events have no content. A block
# would make a member's like fail, if another member's app has seen the post.
_CLEAN_UP_SQL = """
TRUNCATE notifications_push, notifications_subscription, messaging_outboxevent, accounts_block;
UPDATE media_media SET file_bytes = %s, preview_bytes = %s
"""


def fill(file: Path) -> None:
    """Writes each member's cookies and app token to the file, because log-ins would take long."""
    seeding.fill(people=MEMBER_COUNT, smallest=MEMBER_COUNT, entries_per_person=ENTRIES_PER_MEMBER)
    photo = Path(settings.MEDIA_ROOT, seeding.IMAGE_KEY)
    Image.effect_noise((640, 480), 16).save(photo)  # as large as a real photo's preview
    execute("tweets", _CLEAN_UP_SQL, [photo.stat().st_size] * 2)

    app, _ = apps.register_app(name="App", website="", redirect_uris=["app://back"], scope=_SCOPE)
    users = list(User.objects.filter(username__regex=r"\d$").order_by("id"))
    random.Random(0).shuffle(users)
    members = [
        {"cookies": _log_in(user), "token": apps.create_grant(app=app, user=user, scope=_SCOPE)}
        for user in users
    ]
    for user in users:  # a site that is in use has its members' timelines
        rebuild(user.id)
    file.write_text(json.dumps({"members": members, "words": _SEARCH_WORDS}))


def _log_in(user: User) -> dict[str, str]:
    tokens, response = start_session(user).tokens, HttpResponse()
    login = {"token": tokens.token, "refresh": tokens.refresh, "user": {"locked": user.locked}}
    sign_in(RequestFactory().get("/"), response, cast(SessionResponse, login))
    return {name: cookie.value for name, cookie in response.cookies.items() if cookie.value}
