"""After any steps, no output has a word or a file of a group that its receiver cannot read.

The model knows only who may read each group. Each text holds its own secret.
"""

import re
from collections import defaultdict
from collections.abc import Iterator
from contextlib import ExitStack, closing
from dataclasses import dataclass
from datetime import timedelta
from html import unescape
from ipaddress import ip_network
from itertools import count, product
from typing import Any

import hypothesis
import pytest
from django.conf import settings
from django.test import Client as Browser
from django.utils import timezone
from elasticsearch.dsl import connections
from hypothesis import strategies as st
from hypothesis.stateful import RuleBasedStateMachine, initialize, rule, run_state_machine_as_test

from accounts import services as accounts
from accounts.models import MemberGroup, QueuedMail, SiteProfile, User
from accounts.services.broadcasts import send_broadcasts
from accounts.services.digests import switch_digest
from common.fediverse.ids import tweet_uri
from common.outgoing.client import Client
from common.tokens.vote_links import make_vote_url
from mastodon_api.ids import status_id
from messaging.models import OutboxEvent
from notifications.models import Notification
from notifications.services.push_sender import Sender
from search.index import index
from tests.conftest import is_real
from tests.support.draining import drain
from tests.support.factories import UserFactory
from tests.support.features import groups, jobs, live
from tests.support.features.broadcasts import club, deliver_all  # noqa: F401 fixture
from tests.support.features.drafts import later, make_due, save
from tests.support.features.federating import Network, share
from tests.support.features.moderation import make_moderator
from tests.support.features.push import PushService
from tests.support.features.search import INDICES
from tests.support.features.uploads import make_document, make_image
from tests.support.servers import peers
from tests.support.servers.certificates import Authority
from tests.support.servers.loopback_sites import Site
from tests.unit.access.group_surfaces import Viewer
from tweets.models import Draft, Like, Tweet
from tweets.services.scheduling import post_due_drafts

LOCAL = ("leader", "member", "follower", "mentioned", "moderator", "administrator")
ANONYMOUS = "anonymous"
_SECRET_PATTERN = re.compile(r"zq\d+z|(?<=/media/files/)\d+")
# The only routes that show authors what they can no longer read.
_OWN_PATTERN = re.compile(r"drafts|scheduled|/media/\d+(/file)?$|^/documents/|^export$")
_numbers = count()

person = st.sampled_from(LOCAL)
author = st.sampled_from(LOCAL[:2]) | person
group = st.sampled_from([0, 0, 1])
which = st.integers(0, 20)
way = st.sampled_from(["api", "page", "app"])


@dataclass
class Post:
    id: str
    group: int
    author: str
    secret: str  # of its present text


@dataclass
class Surroundings:
    live: live.LiveProcess
    push: PushService
    fediverse: Network | None


class Groups(RuleBasedStateMachine):
    """Group 0 is closed, and group 1 is open at first. The leader leads both."""

    def __init__(self, surroundings: Surroundings) -> None:
        super().__init__()
        self.world, prefix = surroundings, f"n{next(_numbers)}"
        self.users = {name: UserFactory.create(username=prefix + name) for name in LOCAL[:4]}
        self.users["moderator"] = make_moderator(f"{prefix}mod")
        self.users["administrator"] = UserFactory.create(is_staff=True, is_superuser=True)
        self.viewers = {name: Viewer(self.users.get(name)) for name in (*LOCAL, ANONYMOUS)}
        leader, member = self.users["leader"], self.users["member"]
        self.groups: list[MemberGroup] = [
            groups.make_group(leader, member, name=f"{prefix} {number}", is_closed=not number)
            for number in range(2)
        ]
        self.members, self.closed = [{"leader", "member"}, {"leader", "member"}], {0}
        self.secrets: dict[str, tuple[int, str]] = {}  # their groups and authors
        self.posts: list[Post] = []
        self.media_ids: list[int] = []
        self.scheduled: dict[str, Post] = {}  # by secret
        self._connect()

    def _connect(self) -> None:
        """Gives the authors their followers, and everybody a live connection and a device."""
        self.remote, self.streams, self.devices = None, {}, {}
        if fediverse := self.world.fediverse:
            self.remote = peers.Person(fediverse.peers[0], f"dora{next(_numbers)}")
        for user in (self.users["leader"], self.users["member"]):
            follower_id = self.users["follower"].id
            accounts.follow(follower_id=follower_id, following_id=user.id)
            accounts.change_follow(user_id=follower_id, target_id=user.id, notifies=True)
            if fediverse and self.remote:
                fediverse.follow(self.remote, share(user))
        topics = ("home", "notifications", "public")
        for name, user in self.users.items():
            self.viewers[name].person.feed()  # makes the timeline, so that fan-out writes to it
            self.streams[name] = live.Client(self.world.live, user, subscribe=topics)
            self.streams[name].next()
            self.devices[name] = device = self.world.push.add_device()
            alerts = dict.fromkeys(("mention", "status", "favourite", "update", "poll"), True)
            self.viewers[name].app.post(
                "push/subscription", subscription=device.subscription, data={"alerts": alerts}
            )

    def may_read(self, name: str, group: int) -> bool:
        return name in self.members[group] or (name in LOCAL and group not in self.closed)

    # Steps

    @initialize(way=way)
    def begin(self, way: str) -> None:
        """Every example has a former member, whose post the others have answered and marked."""
        self.post("member", 0, way, "picture")
        self.post("leader", 1, "api", "poll")
        self.post("leader", 0, way, "document")
        self.post("leader", 0, "api", "poll")
        self.reply("leader", 0, way)
        for name in LOCAL[:3]:
            self.bookmark(name, 0)
            self.bookmark(name, 1)
        self.schedule("member", 0)
        self.run_workers()
        self.edit(0, "api")
        self.notify(1)
        self.remove("member", 0)

    @rule(name=author, group=group)
    def join(self, name: str, group: int) -> None:
        path, body = f"/groups/{self.groups[group].id}", {"usernames": [self.users[name].username]}
        if group in self.closed:
            response = self.viewers["leader"].api.post(f"{path}/members", body)
        else:
            response = self.viewers[name].api.post(f"{path}/membership")
        assert response.status_code == 200, response.content
        self.members[group].add(name)

    @rule(name=st.sampled_from(LOCAL[1:]), group=group)
    def remove(self, name: str, group: int) -> None:
        path = f"/g/{self.groups[group].slug}/members/{self.users[name].username}"
        assert self.viewers["leader"].browser.post(path).status_code == 302
        self.members[group].discard(name)

    @rule()
    def close(self) -> None:
        self.viewers["leader"].api.patch(f"/groups/{self.groups[1].id}", {"is_closed": True})
        self.closed.add(1)

    @rule(
        name=author,
        group=group,
        way=way,
        extra=st.sampled_from(["", "picture", "document", "poll"]),
    )
    def post(self, name: str, group: int, way: str, extra: str) -> None:
        self._write(name, group, way, extra=extra)

    @rule(name=author, number=which, way=way)
    def reply(self, name: str, number: int, way: str) -> None:
        parent = self._pick(number)
        self._write(name, parent.group, way, parent_id=parent.id)

    @rule(number=which, way=way)
    def edit(self, number: int, way: str) -> None:
        post = self._pick(number)
        viewer, secret = self.viewers[post.author], self._make_secret(post.group, post.author)
        row = Tweet.objects.get(id=post.id)
        media_ids = [str(id) for id in self.media_ids if str(id) in row.media]
        if way == "app" and not row.poll:  # an app would have to send the poll again
            path = f"statuses/{status_id(post.id)}"
            viewer.app.ask("PUT", path, status=self._text(secret), media_ids=media_ids)
        else:
            viewer.api.patch(f"/tweet/{post.id}", {"content": self._text(secret)})
        is_edited = Tweet.objects.filter(content__contains=secret).exists()
        assert is_edited == (post.author in self.members[post.group])
        post.secret = secret if is_edited else post.secret

    @rule(name=author, group=group)
    def schedule(self, name: str, group: int) -> None:
        if name in self.members[group]:
            secret, id = self._make_secret(group, name), str(self.groups[group].id)
            api = self.viewers[name].api
            save(api, self._text(secret), group_id=id, scheduled_at=later(days=1))
            self.scheduled[secret] = Post("", group, name, secret)

    @rule()
    def post_the_scheduled(self) -> None:
        make_due()
        post_due_drafts()
        while self.scheduled:
            self._note(self.scheduled.popitem()[1])

    @rule(number=which)
    def redraft(self, number: int) -> None:
        """An app sends the text again, for the followers that it believes to be its audience."""
        post = self._pick(number)
        if len(self.posts) > 1 and post.author in self.members[post.group]:
            app = self.viewers[post.author].app
            status = app.delete(f"statuses/{status_id(post.id)}")
            app.post("statuses", status=status["text"], visibility=status["visibility"])
            self.posts.remove(post)
            self._note(post)

    @rule(name=person, number=which)
    def bookmark(self, name: str, number: int) -> None:
        post = self._pick(number)
        for mark in ("bookmark", "like"):
            response = self.viewers[name].api.post(f"/tweet/{post.id}/{mark}")
            assert response.status_code == (200 if self.may_read(name, post.group) else 404)

    @rule(number=which)
    def notify(self, number: int) -> None:
        post, leader = self._pick(number), self.viewers["leader"].browser
        leader.post(f"/t/{post.id}/pin_in_group")
        if settings.MEMBERS_ONLY:
            leader.post(f"/t/{post.id}/notify")
            send_broadcasts()

    @rule()
    def run_workers(self) -> None:
        for name, text in self._list_sent():
            self._check(name, "an event, push, mail or delivery", text)

    # Surfaces

    def teardown(self) -> None:
        if self.posts:
            self._check_routes()  # the workers have not seen the last steps
            self.run_workers()
            for name in LOCAL:
                archive = jobs.export(self.viewers[name].api)
                for file in archive.namelist():
                    self._check(name, "export", archive.read(file).decode(errors="replace"))
                self._check_readers_find_all(name)
        Draft.objects.all().delete()
        for stream in self.streams.values():
            stream.drop()

    def _list_sent(self) -> Iterator[tuple[str, str]]:
        """Yields the receiver and the text of everything that the workers send."""
        marker = f"marker{next(_numbers)}"
        drain()
        self.viewers["administrator"].person.post(marker)
        self.world.push.send()
        mails = self._deliver_mails()
        for name, stream in self.streams.items():
            while marker not in (event := str(stream.next())):
                yield name, event
            yield name, str(self.world.push.read(self.devices[name]))
            yield from ((name, text) for text in mails[self.users[name].email])
        self.world.push.site.received.clear()
        if self.world.fediverse and self.remote:
            self.world.fediverse.run()
            yield ANONYMOUS, str(self.remote.peer.take())
            for post in self.posts:
                yield ANONYMOUS, self.world.fediverse.get(tweet_uri(int(post.id)), self.remote).text

    def _deliver_mails(self) -> dict[str, list[str]]:
        """Returns the mails by address, with a digest for everybody."""
        users, mails = self.users.values(), defaultdict(list)
        switch_digest(is_on=True, moderator="")
        SiteProfile.objects.update(digest_since=timezone.now() - timedelta(days=1))
        User.objects.filter(id__in=[user.id for user in users]).update(last_login=None)
        QueuedMail.objects.bulk_create(QueuedMail(kind="digest", user_id=user.id) for user in users)
        for message in deliver_all():
            mails[message.to[0]].append(f"{message.subject} {message.body}")
        return mails

    def _check_answer_pages(self, posts: list[Post]) -> None:
        """Gives everybody a link, as if they had been members when it was mailed."""
        for (name, user), post in product(self.users.items(), posts):
            url = make_vote_url(
                user_id=user.id,
                tweet_id=int(post.id),
                epoch=user.session_epoch,
                email=user.email,
                question="",
            )
            self._check(name, "a mailed link", Browser().get(url[url.index("/answer") :]).text)

    def _check_routes(self) -> None:
        if is_real():
            connections.get_connection().indices.refresh(index=INDICES, ignore_unavailable=True)
        authors = [self.users[name] for name in LOCAL[:2]]
        posts = [*self.posts[:5], *self.posts[5:][-1:]]
        self._check_answer_pages(posts)
        things: dict[str, Any] = {
            "tweets": [post.id for post in posts],
            "statuses": [status_id(post.id) for post in posts],
            "names": [user.username for user in authors],
            "users": [user.id for user in authors],
            "groups": [group.id for group in self.groups],
            "slugs": [group.slug for group in self.groups],
            "media": self.media_ids[:3],
            "drafts": Draft.objects.values_list("id", flat=True)[:2],
            "likes": Like.objects.filter(tweet_id=posts[0].id).values_list("id", flat=True)[:1],
            "events": OutboxEvent.objects.filter(body__contains="hush").values_list(
                "id", flat=True
            ),
            "tags": ["hush"],
        }
        things["events"] = list(things["events"].order_by("-id")[:3])
        for name, viewer in self.viewers.items():
            receivers = authors if name in LOCAL[4:] else [self.users.get(name, authors[0])]
            rows = Notification.objects.filter(user_id__in=[user.id for user in receivers])
            things["notifications"] = list(rows.values_list("id", flat=True)[:3]) or [1]
            for path, response in viewer.request_all(things):
                assert response.status_code < 500, (name, path)
                self._check(name, path, f"{response.headers} {response.getvalue()!r}")

    def _check(self, name: str, place: str, text: str) -> None:
        for secret in self.secrets.keys() & _SECRET_PATTERN.findall(text):
            group, author = self.secrets[secret]
            is_own = author == name and _OWN_PATTERN.search(place)
            is_readable = self.may_read(name, group) and secret not in self.scheduled
            assert is_own or is_readable, f"{name} gets {secret} from {place}: {text[:999]}"

    def _check_readers_find_all(self, name: str) -> None:
        for number, group in enumerate(self.groups):
            paths, text = [f"/g/{group.slug}"], ""
            for path in paths:
                text += (page := self.viewers[name].browser.get(path, follow=True).text)
                links = re.findall(r'class="(?:rest|next)" href="([^"]+)"', page)
                paths += set(map(unescape, links)).difference(paths)
            for post in self.posts:
                if post.group == number:
                    assert (post.secret in text) == self.may_read(name, number), (name, post)

    # Helpers

    def _pick(self, number: int) -> Post:
        return self.posts[number % len(self.posts)]

    def _make_secret(self, group: int, author: str) -> str:
        self.secrets[secret := f"zq{next(_numbers)}z"] = (group, author)
        return secret

    def _text(self, secret: str) -> str:
        handle = f"@{self.remote.handle}" if self.remote else ""
        return f"hush #hush #{secret} @{self.users['mentioned'].username} {handle}"

    def _write(
        self, name: str, group: int, way: str, *, extra: str = "", parent_id: str = ""
    ) -> None:
        viewer, row = self.viewers[name], self.groups[group]
        secret, warning, detail = (self._make_secret(group, name) for _ in range(3))
        text, media_ids, options = self._text(secret), [], [detail, "no"] * (extra == "poll")
        named_poll = {"options": options, "shows_voters": True}
        if extra == "picture":
            self.media_ids.append(id := make_image(viewer.person.id, alt=detail).id)
            self.secrets[str(id)], media_ids = (group, name), [str(id)]
        if extra == "document":  # its name and its content are secrets
            document = make_document(viewer.person.id, f"{detail}.pdf", detail.encode())
            self.media_ids.append(document.id)
            media_ids = [str(document.id)]
        if way == "api":
            body: dict[str, Any] = {"content": text, "content_warning": warning}
            body |= {"media_ids": media_ids} | ({"poll": named_poll} if options else {})
            path = f"/tweet/{parent_id}/reply" if parent_id else "/tweet"
            viewer.api.post(path, body if parent_id else body | {"group_id": str(row.id)})
        elif way == "page":
            body = {"content": text, "content_warning": warning, "reply": parent_id}
            body |= {"media_id": media_ids, "media_alt": [detail] * len(media_ids)}
            body |= {f"poll_{number}": option for number, option in enumerate(options, 1)}
            viewer.browser.post("/compose", body | {"visibility": f"group:{row.id}"})
        else:
            body = {
                "status": f"!{row.slug} {text}",
                "spoiler_text": warning,
                "media_ids": media_ids,
            }
            body |= {"poll": {"options": options, "expires_in": 3600}} if options else {}
            body |= {"status": text, "in_reply_to_id": status_id(parent_id)} if parent_id else {}
            viewer.app.ask("POST", "statuses", visibility="public", **body)
        self._note(Post("", group, name, secret))

    def _note(self, post: Post) -> None:
        """Expects that the post exists if its author is a member, and only then."""
        row = Tweet.objects.filter(content__contains=post.secret).first()
        assert bool(row) == (post.author in self.members[post.group]), post
        if row:
            post.id = str(row.id)
            self.posts.append(post)


@pytest.fixture(params=["fediverse", "club"])
def surroundings(
    transactional_db: None,
    request: pytest.FixtureRequest,
    peer_authority: Authority,
    monkeypatch: pytest.MonkeyPatch,
    settings: Any,
) -> Iterator[Surroundings]:
    """A public site that federates, or a members-only site."""
    if fediverse := request.getfixturevalue(request.param):
        fediverse.add_peer()
    monkeypatch.setenv("SSL_CERT_FILE", peer_authority.file)
    settings.OUTGOING_ALLOW = [*settings.OUTGOING_ALLOW, ip_network("127.0.0.1")]
    index().prepare()
    with ExitStack() as stack:
        site = stack.enter_context(Site(peer_authority))
        client = stack.enter_context(closing(Client(may_connect=site.is_at)))
        process = stack.enter_context(live.live_process())
        yield Surroundings(process, PushService(site, lambda: Sender(client), drain), fediverse)
    index().clear()


def test_no_output_leaks(surroundings: Surroundings, pytestconfig: pytest.Config) -> None:
    examples, steps = (6, 25) if pytestconfig.getoption("--full") else (1, 8)
    phases = [hypothesis.Phase.generate]  # shrinking a failure would take an hour
    options = hypothesis.settings(max_examples=examples, stateful_step_count=steps, phases=phases)

    run_state_machine_as_test(lambda: Groups(surroundings), settings=options)
