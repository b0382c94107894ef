"""The users and objects on which the tables of permissions are checked."""

import json
from typing import Any

from django.contrib.auth.hashers import make_password
from django.contrib.auth.models import Group
from django.contrib.contenttypes.models import ContentType
from django.test import Client
from django.utils import timezone
from rest_framework.test import APIClient

from accounts import services
from accounts.mail import texts
from accounts.models import (
    Announcement,
    Application,
    Invitation,
    Login,
    Method,
    RefusedDomain,
    SitePage,
    User,
)
from accounts.services.auth.password_reset import make_link
from accounts.services.auth.sessions import start_session
from common import file_urls
from common.chat_ids import chat_id_of
from common.tokens.suspension import issue_token
from grpc_services.clients import polls
from media.names import name_of
from messaging.models import OutboxEvent
from moderation.models import Case, LogEntry
from notifications.expected import Key
from notifications.models import Notification
from notifications.services import refresh
from tests.support.factories import PASSWORD, FollowFactory, TweetFactory, UserFactory
from tests.support.features.drafts import body_of, later
from tests.support.features.groups import make_group
from tests.support.features.jobs import make_export, start_import
from tests.support.features.notifications import add_request
from tests.support.features.uploads import make_document, make_image, send_file
from tests.unit.access.permission_table import ROLES
from tweets.models import HiddenTrend, HiddenTrendingTweet, Like, Tweet
from tweets.rules.polls import start_poll
from tweets.services import post_tweet
from tweets.services.drafts.saving import save_draft

MADE_UP = "made up"


class Scenario:
    """A user for each role, the owner's objects, and a valid body for each call."""

    def __init__(self) -> None:
        encoded = make_password(PASSWORD)
        self.users = {
            role: UserFactory.create(
                username=role,
                email_state="assumed",
                password=encoded,
                is_staff=role == "staff",
                is_superuser=role == "staff",
            )
            for role in ROLES[1:]
        }
        self.owner: User = self.users["owner"]
        self.application = Application.objects.create(username="applicant")
        self.page = SitePage.objects.create(name="rules")
        self.announcement = Announcement.objects.create(text="Hello")
        self.invitation = Invitation.objects.create()
        self.domain = RefusedDomain.objects.create(name="spam.example")
        self.trend = HiddenTrend.objects.create(tag="spam")
        self.kept_out = HiddenTrendingTweet.objects.create(id=1)
        self.friend = FollowFactory.create(follower=self.owner, following__username="friend")
        post_tweet(user_id=self.friend.following_id, content="@owner hi", visibility="mentioned")
        poll = polls.dump(start_poll({"options": ["a", "b"]}))
        self.tweet: Tweet = TweetFactory.create(user_id=self.owner.id, poll=poll)
        self.draft = save_draft(user_id=self.owner.id, **body_of("hello"))
        self.like = Like.objects.create(
            tweet=self.tweet, user_id=self.owner.id, created_at=timezone.now()
        )
        friend_id = self.friend.following_id
        Like.objects.create(tweet=self.tweet, user_id=friend_id, created_at=timezone.now())
        refresh([Key(self.owner.id, "like", self.tweet.id, friend_id)])
        self.notification = Notification.objects.get()
        self.request_id = str(add_request(self.owner.id, self.tweet.id))
        self.filter = services.create_filter(user_id=self.owner.id, phrase="rain")
        self.list = services.create_list(user_id=self.owner.id, name="Friends")
        self.team = make_group(self.owner)
        self.export = make_export(self.owner.id)
        self.picture = make_image(self.owner.id)
        self.document = make_document(self.owner.id)
        self.avatar = make_image(self.owner.id, purpose="avatar")
        case = Case.objects.create(id=self.owner.id, username="owner")
        self.action = case.actions.create(id=1, kind="warn")
        self.entry = LogEntry.objects.create(id=1, user_id=self.owner.id)
        self.group = Group.objects.create(name="moderators")
        self.tokens = {
            role: start_session(user, method=Method.PASSWORD).tokens
            for role, user in self.users.items()
        }
        self.login = Login.objects.get(user_id=self.owner.id)
        self.cookies = {role: _log_in(user) for role, user in self.users.items()}
        self.links = {role: make_link(user) for role, user in self.users.items()}
        services.suspend(user_id=self.users["suspended"].id)

    def ask(self, method: str, route: str, role: str) -> Any:
        client, pair = APIClient(), self.tokens.get(role)
        if pair:
            client.credentials(HTTP_AUTHORIZATION=f"Bearer {pair.token}")
        if (method, route) == ("POST", "/media"):
            return send_file(client)
        if (method, route) == ("POST", "/users/me/import"):
            return start_import(client)
        body = self.body(f"{method} {route}", role, pair.refresh if pair else MADE_UP)
        return client.generic(method, self._address(route), body, content_type="application/json")

    def ask_admin(self, method: str, route: str, role: str) -> Any:
        """Confirms deletions."""
        client = Client()
        if role in self.users:
            client.cookies.load(self.cookies[role])
        if method == "POST":
            return client.post(self._admin_address(route), {"post": "yes"})
        return client.get(self._admin_address(route))

    def _admin_address(self, route: str) -> str:
        """Fills in the id of the existing row of the route's model."""
        ids = {
            "/admin/accounts/user/": self.owner.id,
            "/admin/accounts/application/": self.application.id,
            "/admin/accounts/sitepage/": self.page.id,
            "/admin/accounts/announcement/": self.announcement.id,
            "/admin/accounts/invitation/": self.invitation.id,
            "/admin/accounts/refuseddomain/": self.domain.id,
            "/admin/accounts/follow/": self.friend.id,
            "/admin/tweets/hiddentrend/": self.trend.id,
            "/admin/tweets/hiddentrendingtweet/": self.kept_out.id,
            "/admin/tweets/tweet/": self.tweet.id,
            "/admin/tweets/like/": self.like.id,
            "/admin/notifications/notification/": self.notification.id,
            "/admin/moderation/case/": self.owner.id,
            "/admin/moderation/logentry/": self.entry.id,
            "/admin/media/media/": self.avatar.id,
            "/admin/messaging/outboxevent/": OutboxEvent.objects.latest("id").id,
            "/admin/auth/group/": self.group.id,
        }
        for kind, id in ids.items():
            if route.startswith(kind):
                route = route.replace("<object_id>", str(id))
        user_type = ContentType.objects.get_for_model(User).pk
        return (
            route.replace("<content_type_id>/<object_id>", f"{user_type}/{self.owner.id}")
            .replace("<app_label>", "accounts")
            .replace("<url>", "no/such/page/")
        )

    def _address(self, route: str) -> str:
        if route == "/tweets":
            return self.fill("/tweets?ids=<tweet_id>")
        if route.endswith("/auto-deletion/preview"):
            return f"{route}?after_days=7"
        if route.endswith("/conversations/lookup"):
            return f"{route}?ids={self.friend.following_id}"
        return f"{route}?q=hello" if route.startswith("/search") else self.fill(route)

    def fill(self, route: str) -> str:
        """Puts the owner's objects into it."""
        values = {
            "<media_id>/file": f"{self.document.id}/file",
            "<name>": self.owner.username,
            "<tweet_id>": str(self.tweet.id),
            "<draft_id>": str(self.draft.id),
            "<filter_id>": str(self.filter.id),
            "<list_id>": str(self.list.id),
            "<group_id>": str(self.team.id),
            "<following_id>": str(self.friend.following_id),
            "<conversation_id>": str(chat_id_of([self.owner.id, self.friend.following_id])),
            "<notification_id>": str(self.notification.id),
            "<request_id>": self.request_id,
            "<media_id>": str(self.picture.id),
            "<job_id>": str(self.export.id),
            "<file_name>": file_urls.for_reader(
                name_of(self.picture, self.picture.file_key), is_public=False
            ).rpartition("/")[2],
            "<action_id>": str(self.action.id),
            "<tag>": "snow",
            "<announcement_id>": str(self.announcement.id),
            "<app_id>": "1",
            "<quote_id>": "1",
            "<passkey_id>": "1",
            "<session_id>": str(self.login.id),
        }
        for name, value in values.items():
            route = route.replace(name, value)
        return route

    def body(self, call: str, role: str, refresh: str) -> str:
        content, name = {"content": "hello"}, {"name": "Family"}
        link = {"link": texts.make_link(self.owner.id, self.owner.email)}
        token = issue_token(self.users[role].id) if role == "suspended" else refresh
        bodies: dict[str, Any] = {
            "POST /users/register": {
                "email": "new@example.com",
                "username": "newcomer",
                "password": PASSWORD,
            },
            "POST /users/login": {"email": f"{role}@example.com", "password": PASSWORD},
            "POST /users/refresh": {"refresh": refresh},
            "POST /users/logout": {"refresh": refresh},
            "POST /users/forgot": {"email": f"{role}@example.com"},
            "POST /users/me/email": {"email": "new@example.com", "password": PASSWORD},
            "POST /users/me/email/confirm": link,
            "POST /users/email/release": link,
            "POST /users/reset": {
                "link": self.links.get(role, MADE_UP),
                "new_password": "pass1234",
            },
            "POST /users/me/confirm": {"password": PASSWORD},
            "POST /users/me/factors/authenticator": {"code": "123456"},
            "PATCH /users/me": {"bio": "hello"},
            "POST /users/me/export": {"password": PASSWORD},
            "DELETE /users/me": {"password": PASSWORD},
            "POST /users/me/username": {"username": "renamed", "password": PASSWORD},
            "PUT /users/me/notifications/mail": {"mentions": True, "messages": True},
            "PUT /users/me/auto-deletion": {"after_days": 7, "password": PASSWORD},
            "POST /users/me/password": {"password": PASSWORD, "new_password": "pass1234"},
            "POST /users/<name>/note": {"note": "hello"},
            "POST /users/me/filters": {"phrase": "hail"},
            "PATCH /users/me/filters/<filter_id>": {"phrase": "hail"},
            **dict.fromkeys(("POST /users/me/lists", "PATCH /lists/<list_id>"), name),
            **dict.fromkeys(("POST /users/me/groups", "PATCH /groups/<group_id>"), name),
            "POST /groups/<group_id>/members": {"usernames": ["other"]},
            "PATCH /groups/<group_id>/members/<name>": {"is_leader": True},
            "PATCH /groups/<group_id>/membership": {"notifies": False},
            "POST /users/me/notifications/read-each": {"ids": [str(self.notification.id)]},
            "POST /users/me/notifications/read": {"up_to": str(self.notification.id)},
            "PATCH /users/me/notifications/policy": {"new_accounts": "hold"},
            "POST /users/me/notifications/requests/accept": {"ids": [self.request_id]},
            "POST /users/me/notifications/requests/dismiss": {"ids": [self.request_id]},
            "POST /users/me/notifications/requests/dismiss-all": {"up_to": self.request_id},
            "POST /reports": {"user_id": str(self.owner.id), "reason": "spam"},
            "POST /users/me/moderation/<action_id>/answer": {"text": "hello"},
            "POST /users/login/suspended": {"email": f"{role}@example.com", "password": PASSWORD},
            "POST /suspension/actions": {"token": token},
            "POST /suspension/actions/<action_id>/answer": {"token": token, "text": "hello"},
            "POST /follow": {"following_id": str(self.owner.id)},
            "PATCH /users/<name>/follow": {"notifies": True},
            "PATCH /media/<media_id>": {"alt": "hello"},
            "PATCH /users/me/conversations/<conversation_id>": {"muted": True},
            "POST /threads": body_of("hello"),
            "POST /users/me/drafts": body_of("hello"),
            "PATCH /users/me/drafts/<draft_id>": body_of("hello"),
            "POST /users/me/scheduled": body_of("hello", scheduled_at=later(days=1)),
            "POST /media/link-previews": content,
            "POST /tweet": content,
            "POST /tweet/<tweet_id>/vote": {"choices": [0]},
            "POST /tweet/<tweet_id>/reply": content,
            "PATCH /tweet/<tweet_id>": content,
            "PATCH /tweet/<tweet_id>/policy": {"reply_policy": "followers"},
        }
        return json.dumps(bodies[call]) if call in bodies else ""


def _log_in(user: User) -> dict[str, str]:
    client = Client()
    client.force_login(user)
    return {name: cookie.value for name, cookie in client.cookies.items()}
