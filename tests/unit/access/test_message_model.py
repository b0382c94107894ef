"""After any steps, every surface gives a message to exactly those whom `message_model` names."""

import re
from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace
from itertools import count, permutations
from typing import Any

import hypothesis
import pytest
from django.test import Client
from hypothesis import strategies as st
from hypothesis.stateful import (
    RuleBasedStateMachine,
    initialize,
    invariant,
    precondition,
    rule,
    run_state_machine_as_test,
)

from accounts import services as accounts
from accounts.models import User
from common.chat_ids import chat_id_of
from grpc_services.clients import own_data
from tests.conftest import is_real
from tests.support.factories import FollowFactory, UserFactory
from tests.support.features.drafts import DRAFTS, body_of, later, make_due
from tests.support.features.timelines import Person
from tests.support.features.tweets import tick
from tests.support.fixture_types import Drain
from tests.unit.access.message_model import Message, World
from tweets.models import Draft, Tweet
from tweets.services.scheduling import post_due_drafts

pytestmark = [pytest.mark.slow, pytest.mark.long if is_real() else pytest.mark.embedded]

NAMES = ("anna", "anna.b", "anna.b.c", "anna-b", "annab")
EVERYONE = range(len(NAMES))
_SECRET = re.compile(r"secret\d+")  # each version of each message has its own
_numbers = count()

person = st.sampled_from(EVERYONE)
some = st.frozensets(person, max_size=3)
which = st.integers(0, 20)


@dataclass(frozen=True)
class Request:
    """A message or a thread, as its author asks for it."""

    author: int
    named: Sequence[frozenset[int]]  # by each part
    texts: Sequence[str]
    recipients: frozenset[int] | None
    parent_id: str | None
    known: frozenset[int] = frozenset()  # the people who had their first name at that time


class Messaging(RuleBasedStateMachine):
    """A step whose author is gone, or whose message does not exist, does nothing."""

    def __init__(self, drain: Drain) -> None:
        super().__init__()
        self.drain, self.world = drain, World()
        prefix = f"n{next(_numbers)}"
        users = self._create_users([prefix + name for name in NAMES])
        for one, other in permutations(EVERYONE, 2):
            if ((one + other) % 2 or one == 0) and one not in self.world.remote:
                FollowFactory.create(follower=users[one], following=users[other])
                self.world.follows.add((one, other))
        self.people = list(map(Person, users))
        self.names = [user.public_name for user in users]
        self.deleted: set[int] = set()
        self.drafts: list[tuple[str, Request, list[Message] | None]] = []  # a scheduled one's parts
        self.notified: set[tuple[int, str]] = set()  # readers who must have a notification

    def teardown(self) -> None:
        Draft.objects.update(scheduled_at=None, due_at=None)

    # Steps

    @initialize(author=person, named=some, recipients=some)
    def begin(self, author: int, named: frozenset[int], recipients: frozenset[int]) -> None:
        self.write(author, [named], None, None, "now")
        self.write((author + 1) % len(NAMES), [named], recipients | {author}, None, "now")

    @rule(
        author=person,
        named=st.lists(some, min_size=1, max_size=2),
        recipients=st.none() | some,
        parent=st.none() | which,
        when=st.sampled_from(["now", "now", "draft", "scheduled"]),
    )
    def write(
        self,
        author: int,
        named: list[frozenset[int]],
        recipients: frozenset[int] | None,
        parent: int | None,
        when: str,
    ) -> None:
        if author in self.world.absent:
            return
        parent_id = (
            None if parent is None else self._pick(parent, lambda one: author in one.members)
        )
        recipients = (recipients or frozenset()) - {author} or None
        known = frozenset(EVERYONE).difference(self.world.successors)
        request = Request(author, named, list(map(self._text, named)), recipients, parent_id, known)
        fields: dict[str, Any] = {"visibility": "mentioned"}
        if recipients:
            fields = {"recipient_ids": [str(self.people[x].id) for x in recipients]}
        body = body_of(*request.texts, **fields, **({"reply_to": parent_id} if parent_id else {}))
        client, expected = self.people[author].client, self._predict(request)
        if when == "draft":
            self.drafts.append((client.post(DRAFTS, body).json()["draft"]["id"], request, None))
        elif when == "scheduled":
            response = client.post("/users/me/scheduled", body | {"scheduled_at": later(days=1)})
            assert (response.status_code == 200) == bool(expected), response.content
            if expected:
                self.drafts.append((response.json()["draft"]["id"], request, expected))
        elif len(named) > 1:
            self._note(client.post("/threads", body), expected)
        else:
            path = f"/tweet/{parent_id}/reply" if parent_id else "/tweet"
            self._note(client.post(path, {"content": request.texts[0], **fields}), expected)

    @precondition(lambda self: self.drafts)
    @rule()
    def post_a_draft(self) -> None:
        id, request, as_scheduled = self.drafts.pop(0)
        expected = [] if request.author in self.world.gone else self._predict(request)
        if as_scheduled:
            if [one.mentions for one in as_scheduled] != [one.mentions for one in expected]:
                expected = []  # a name no longer means the same
            make_due(id)
            post_due_drafts()
            rows = Tweet.objects.filter(content__in=request.texts).order_by("id")
            self._add([str(row.id) for row in rows], expected)
        elif request.author not in self.world.gone:
            self._note(self.people[request.author].client.post(f"{DRAFTS}/{id}/publish"), expected)

    @rule(number=which, named=some, keeps=st.booleans())
    def edit(self, number: int, named: frozenset[int], keeps: bool) -> None:
        if not (id := self._pick(number, lambda one: one.author not in self.world.absent)):
            return
        old, text = self.world.messages[id], self._text(named)
        new = replace(old, text=text, earlier=[*old.earlier, (old.text, old.members)])
        meant = (named & old.mentions) | self.world.owners(named - old.mentions)
        added = meant - old.mentions
        if keeps or (old.stored is not None and not (old.inherits and named)):
            new.stored, new.mentions = old.members, frozenset()
            new.inherits = old.inherits and not keeps
        else:
            new.stored, new.inherits = None, False
            new.mentions = self.world.resolve(old.author, added) | (meant & old.mentions)
        body = {"content": text, "keep_recipients": keeps}
        response = self.people[old.author].client.patch(f"/tweet/{id}", body)
        is_allowed = self.world.may_edit(old) and self.world.may_send(new, old_members=old.members)
        is_allowed &= new.stored is not None or not self.world.misses_handle(old.author, added)
        assert (response.status_code == 200) == is_allowed, response.content
        if is_allowed:
            self.world.messages[id] = new
            self.notified -= {(x, id) for x in old.members - new.members}

    @rule(number=which)
    def delete(self, number: int) -> None:
        if id := self._pick(number, lambda one: one.author not in self.world.absent):
            self.people[self.world.messages.pop(id).author].delete(int(id))

    @rule(one=person, other=person)
    def block_or_unblock(self, one: int, other: int) -> None:
        world = self.world
        if (
            one in {other, *world.remote}
            or {one, other} & world.gone
            or (other, one) in world.blocks
        ):
            return
        client = self.people[one].client
        send = client.delete if (one, other) in world.blocks else client.post
        assert send(f"/users/{self.people[other].id}/block").status_code == 200
        world.blocks ^= {(one, other)}
        world.follows -= {(one, other), (other, one)}
        written = {id for id, message in world.messages.items() if message.author in (one, other)}
        self.notified -= {(x, id) for x in (one, other) for id in written}

    @rule(who=person, is_locked=st.booleans(), is_selective=st.booleans())
    def change_settings(self, who: int, is_locked: bool, is_selective: bool) -> None:
        if who not in self.world.absent:
            body = {
                "locked": is_locked,
                "messages_from": "following" if is_selective else "everyone",
            }
            assert self.people[who].client.patch("/users/me", body).status_code == 200
            (self.world.selective.add if is_selective else self.world.selective.discard)(who)

    @rule(who=person, leaves=st.sampled_from([False, False, True]))
    def suspend_restore_or_leave(self, who: int, leaves: bool) -> None:
        world, user_id = self.world, self.people[who].id
        if who in world.gone - self.deleted - world.remote:
            accounts.restore(user_id=user_id)
            world.gone.remove(who)
            self.people[who] = Person(User.objects.get(id=user_id))
        elif who not in world.absent and len(world.gone) < 2:
            (accounts.delete_user if leaves else accounts.suspend)(user_id=user_id)
            world.gone.add(who)
            if leaves:
                self.deleted.add(who)
                world.blocks = {pair for pair in world.blocks if who not in pair}
                world.messages = {
                    id: one for id, one in world.messages.items() if one.author != who
                }

    # Surfaces

    @invariant()
    def every_surface_agrees(self) -> None:
        self.drain()
        tick()
        for viewer in set(EVERYONE) - self.world.absent:
            messages = self.world.messages.items()
            readable = {id: one for id, one in messages if self.world.may_read(viewer, one)}
            self._check_by_id(viewer, readable)
            self._check_chats(viewer, readable)
            self._check_lists(viewer, readable)
            self._check_export(viewer, readable)

    def _check_by_id(self, viewer: int, readable: dict[str, Message]) -> None:
        client = self.people[viewer].client
        for id, message in self.world.messages.items():
            expected = {message.text} if id in readable else set()
            found = client.get(f"/tweet/{id}?limit=1").json()
            assert {one["content"] for one in [found.get("tweet")] if one} == expected
            if message.earlier:
                versions = client.get(f"/tweet/{id}/history?limit=100").json().get("versions", [])
                texts = message.history(viewer) if id in readable else []
                assert [one["content"] for one in versions] == texts

    def _check_chats(self, viewer: int, readable: dict[str, Message]) -> None:
        expected: dict[str, list[str]] = {}
        for id in sorted(readable, key=int, reverse=True):
            if len(members := readable[id].members) > 1:
                chat_id = chat_id_of(self.people[x].id for x in members)
                expected.setdefault(str(chat_id), []).append(readable[id].text)
        client, path = self.people[viewer].client, "/users/me/conversations"
        found = {}
        for chat in client.get(f"{path}?limit=100").json()["conversations"]:
            tweets = client.get(f"{path}/{chat['id']}?limit=100").json()["tweets"]
            found[chat["id"]] = [one["content"] for one in tweets]
            assert chat["last_tweet"] == tweets[0]
        assert found == expected

    def _check_lists(self, viewer: int, readable: dict[str, Message]) -> None:
        world, client = self.world, self.people[viewer].client
        seen = {id: one for id, one in readable.items() if world.may_see(viewer, one)}
        followed = {viewer, *(other for one, other in world.follows if one == viewer)}
        in_feed = _secrets(*(one.text for one in seen.values() if one.author in followed))
        assert _secrets(client.get("/feed?limit=100").text) == in_feed
        notifications = _secrets(client.get("/users/me/notifications?limit=100").text)
        assert notifications <= _secrets(
            *(one.text for one in seen.values() if one.author != viewer)
        )
        assert notifications >= _secrets(
            *(seen[id].text for id in seen if (viewer, id) in self.notified)
        )
        for page in (
            client.get("/search?q=hush"),
            Client().get(f"/@{self.people[viewer].username}/rss"),
        ):
            assert (page.status_code, _secrets(page.text)) == (200, set())

    def _check_export(self, viewer: int, readable: dict[str, Message]) -> None:
        user_id = self.people[viewer].id
        parts = ("tweets", "messages", "received_messages")
        rows = [own_data.get_page("tweets", part, user_id=user_id).items for part in parts]
        own = (text for one in readable.values() if one.author == viewer for text, _ in one.earlier)
        expected = _secrets(*own, *(one.text for one in readable.values()))
        assert _secrets(str(rows)) == expected

    # Helpers

    def _create_users(self, names: Sequence[str]) -> list[User]:
        return [UserFactory.create(username=name) for name in names]

    def _text(self, named: frozenset[int]) -> str:
        names = "".join(f"@{self.names[x]}. " for x in sorted(named))
        return f"{names}hush secret{next(_numbers)}"

    def _pick(self, number: int, is_fit: Callable[[Message], bool]) -> str | None:
        ids = [id for id, message in self.world.messages.items() if is_fit(message)]
        return ids[number % len(ids)] if ids else None

    def _predict(self, request: Request) -> list[Message]:
        """The parts that posting it now makes. None, if it is refused."""
        world, author = self.world, request.author
        parent = world.messages.get(request.parent_id or "")
        if request.parent_id and not (parent and world.may_see(author, parent)):
            return []
        parts: list[Message] = []
        for named, text in zip(request.named, request.texts, strict=True):
            stored = request.recipients
            if stored is None and parts and not named and len(parts[-1].members) > 1:
                stored = parts[-1].members
            # A handle means its earlier owner in an older draft, and in a reply to a mention.
            meant = request.known | (parent.mentions if parent and not parts else frozenset())
            if stored is None and (
                world.misses_handle(author, named) or named & meant & set(world.successors)
            ):
                return []
            mentions = world.resolve(author, world.owners(named)) if stored is None else frozenset()
            parent_author = author if parts else parent.author if parent else None
            parts.append(
                Message(author, text, mentions, stored, parent_author, stored != request.recipients)
            )
        return parts if all(map(world.may_send, parts)) else []

    def _note(self, response: Any, expected: list[Message]) -> None:
        assert response.status_code in ([200] if expected else [404, 422]), response.content
        if expected:
            tweets = response.json().get("tweets") or [response.json()["tweet"]]
            self._add([tweet["id"] for tweet in tweets], expected)

    def _add(self, ids: Sequence[str], expected: list[Message]) -> None:
        for id, message in zip(ids, expected, strict=True):
            self.world.messages[id] = message
            self.notified |= {(x, id) for x in message.members - {message.author}}
        tick()


def _secrets(*texts: str) -> set[str]:
    return {secret for text in texts for secret in _SECRET.findall(text)}


def test_messages_reach_exactly_their_recipients(drain: Drain, pytestconfig: pytest.Config) -> None:
    examples, steps = (30, 25) if pytestconfig.getoption("--full") else (3, 10)
    phases = [hypothesis.Phase.generate]  # shrinking a failure would take minutes
    settings = hypothesis.settings(max_examples=examples, stateful_step_count=steps, phases=phases)

    run_state_machine_as_test(lambda: Messaging(drain), settings=settings)
