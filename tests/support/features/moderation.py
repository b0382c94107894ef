"""Helpers that send reports through the API, and act as a moderator in the admin."""

from typing import Any

from django.contrib.auth.models import Group
from django.test import Client
from rest_framework.test import APIClient

from accounts.models import User
from common.database.transactions import alias
from common.ids import new_id
from common.permissions import MODERATORS_GROUP
from moderation import roles
from moderation.models import Action
from tests.support.factories import UserFactory
from tests.support.features.timelines import Person
from tweets.models import Tweet

QUEUE = "/admin/moderation/case/"


def make_moderator(username: str) -> User:
    roles.create_group(alias("accounts"))  # an earlier test's flush may have deleted the group
    user: User = UserFactory.create(username=username, is_staff=True)
    user.groups.add(Group.objects.get(name=MODERATORS_GROUP))
    return user


def report(
    reporter: Person, user: Person | User, *tweet_ids: int, key: str = "", **fields: str
) -> Any:
    body = {"user_id": str(user.id), "reason": "spam", "tweet_ids": list(map(str, tweet_ids))}
    headers = {"Idempotency-Key": key} if key else {}
    return reporter.client.post("/reports", body | fields, headers=headers)


def report_tweet(tweet: Tweet, api: APIClient) -> Any:
    body = {"user_id": str(tweet.user_id), "reason": "spam", "tweet_ids": [str(tweet.id)]}
    return api.post("/reports", body)


def actions_against(person: Person) -> list[dict[str, Any]]:
    return list(person.client.get("/users/me/moderation").json()["actions"])


class CaseAdminClient:
    """A moderator's client for the admin page of one account's moderation case."""

    def __init__(self, staff: User, user_id: int) -> None:
        self.client = Client()
        self.client.force_login(staff)
        self.url = f"{QUEUE}{user_id}/change/"

    def read(self) -> str:
        return self.client.get(self.url).text

    def press(self, **fields: Any) -> Any:
        return self.client.post(self.url, fields)

    def send(self, kind: str, *tweet_ids: int, **fields: Any) -> Any:
        form = {"kind": kind, "reason": "spam", "tweets": tweet_ids, "seen": new_id()}
        return self.press(decide="1", **form | fields)

    def act(self, kind: str, *tweet_ids: int, **fields: Any) -> int:
        response = self.send(kind, *tweet_ids, **fields)
        assert response.status_code == 302, response.text
        return Action.objects.latest("id").id

    def undo(self, action_id: int) -> None:
        assert self.press(undo=action_id).status_code == 302

    def queue(self, **query: str) -> list[tuple[str, int, int]]:
        """Returns each row's name, and its numbers of reports and appeals."""
        rows = self.client.get(QUEUE, query).context["cl"].result_list
        return [(case.username, case.num_reports, case.num_answers) for case in rows]

    def select(self, page: str, action: str, *ids: int, **fields: Any) -> Any:
        body = {"action": action, "_selected_action": ids, "post": "yes", **fields}
        return self.client.post(f"/admin/{page}/", body)
