"""Exports name people and posts of other servers, and imports find them."""

import json
from datetime import timedelta

import pytest
from django.utils import timezone

from accounts import services as accounts
from accounts.models import Block, FollowRequest, ListMember, Mute
from archives.models import UNFINISHED_STATES, Job, Problem
from archives.services import running
from common.fediverse.ids import tweet_uri, user_uri
from federation.models import Failure, ImportLookup
from federation.services import site
from federation.services.remote import import_lookups, import_queue
from grpc_services.clients.federation import look_up_for_import
from tests.support.features import jobs
from tests.support.features.federating import SITE_URL, account_of, share, tweet_of
from tests.support.servers.loopback_sites import respond
from tests.support.servers.peers import Person, serve_json
from tweets.models import Bookmark, Tweet


@pytest.fixture
def run_import(fediverse, as_alice):
    """Returns an import's problems. Both workers are replaced at each wait, as after a kill."""

    def run(*lines, client=as_alice, content=b"", **fields):
        response = jobs.start_import(client, content or "\n".join(lines).encode(), **fields)
        assert response.status_code == 202, response.content
        for _ in range(30):
            if not Job.objects.filter(state__in=UNFINISHED_STATES).update(
                due_at=timezone.now(), attempts=0
            ):
                break
            jobs.run_jobs()
            fediverse.restart()
            fediverse.end_pauses()
            fediverse.run()
        job = Job.objects.latest("id")
        assert (job.state, job.done) == ("done", job.total)
        return [problem.cause for problem in Problem.objects.filter(job=job).order_by("id")]

    return run


@pytest.mark.core
def test_an_import_asks_unknown_people_once(run_import, peer, dora, emil, bob):
    assert run_import(dora.handle, "@bob", emil.document["url"], dora.handle) == []
    num_requests = len(peer.received)
    assert run_import(dora.handle) == []

    assert peer.take_types() == emil.peer.take_types() == ["Follow"]
    assert len(peer.received) == num_requests


@pytest.mark.parametrize(
    ("name", "line", "model"),
    [
        ("blocked_accounts.csv", "{}", Block),
        ("muted_accounts.csv", "{},true", Mute),
        ("lists.csv", "Friends,{}", ListMember),
    ],
)
def test_other_lists_need_no_sharing(run_import, dora, bob, sign_in, name, line, model):
    assert run_import(line.format(dora.handle), name=name, client=sign_in(bob)) == []
    assert model.objects.get().target == account_of(dora)


def test_a_user_who_does_not_share_learns_why(run_import, peer, dora, bob, sign_in):
    [cause] = run_import(dora.handle, client=sign_in(bob))

    assert "Share with other servers" in cause
    assert peer.received == []


def test_an_alias_leads_to_the_person(run_import, peer, emil):
    peer.add_webfinger("alias", emil.uri)

    assert run_import(f"alias@{peer.host}") == []
    assert FollowRequest.objects.get().target == account_of(emil)


@pytest.mark.parametrize(
    ("status", "failure"),
    [(404, Failure.NO_PERSON), (401, Failure.REFUSED), (200, Failure.UNUSABLE)],
)
def test_a_failing_line_has_a_reason_and_spoils_no_other(run_import, peer, dora, status, failure):
    peer.otherwise = respond(status)

    assert run_import(f"nobody@{peer.host}", dora.handle) == [failure.label]


def test_suspended_and_invalid_hosts_get_no_request(run_import, fediverse, peer, dora):
    fediverse.set_rule(peer)

    assert run_import(dora.handle, "emil@no..host") == [
        Failure.BARRED.label,
        Failure.BAD_HOST.label,
    ]
    assert not ImportLookup.objects.exists()


def test_an_import_ends_on_a_paused_site(run_import, dora):
    assert site.is_active()
    site.pause()

    assert run_import(dora.handle) == [Failure.PAUSED.label]


def test_a_host_that_is_down_gets_two_requests(run_import, peer, emil):
    peer.otherwise = respond(503)

    causes = run_import(*(f"user{number}@{peer.host}" for number in range(600)), emil.handle)

    assert (causes, len(peer.received)) == ([Failure.DOWN.label] * 600, 2)
    assert emil.peer.take_types() == ["Follow"]


def test_a_busy_host_gets_more_time(run_import, peer, dora):
    fay = Person(peer, "fay")
    routes = [respond(429)] * 3 + [peer.routes[fay.path]]
    peer.routes[fay.path] = lambda exchange: routes.pop(0)(exchange)

    assert run_import(dora.handle, fay.handle) == []


def test_imports_take_turns_at_a_host_and_searches_pass_them(
    fediverse, peer, dora, alice, bob, monkeypatch
):
    monkeypatch.setattr(import_lookups, "PAUSE", timedelta(minutes=1))
    handles = [f"user{number}@{peer.host}" for number in range(50)]

    for user in (alice, alice, bob):
        look_up_for_import(handles, user_id=user.id)
        fediverse.run()

    paths = [request.path.partition("?")[0] for request in peer.received]
    assert paths == ["/.well-known/webfinger", "/.well-known/host-meta"]  # of one look-up
    assert ImportLookup.objects.count() == 1 + 2 * import_queue.MAX_WAITING_PER_DOMAIN
    assert fediverse.look_up(dora.handle).result_id


def test_a_domain_with_many_new_people_gets_long_pauses(fediverse, dora, alice, monkeypatch):
    monkeypatch.setattr(import_lookups, "MANY_NEW_ACCOUNTS", 1)
    look_up_for_import([dora.handle], user_id=alice.id)
    started_at = timezone.now()

    fediverse.run()

    assert ImportLookup.objects.get().due_at > started_at + import_lookups.LONG_PAUSE


def test_a_waiting_import_gives_up_the_last_slot(as_alice, dora, bob, sign_in, monkeypatch):
    monkeypatch.setattr(running, "MAX_OPEN_JOBS", 1)
    jobs.start_import(as_alice, dora.handle.encode())
    jobs.start_import(sign_in(bob), b"alice")

    jobs.run_jobs()

    assert Job.objects.get(user_id=bob.id).state == "done"


def test_bookmarked_posts_are_fetched(run_import, peer, dora):
    note = dora.note(id=f"{peer.url}/statuses/01HXYZ")
    peer.routes["/statuses/01HXYZ"] = serve_json(note)

    causes = run_import(note["id"], f"{peer.url}/notes/gone", dora.uri, name="bookmarks.csv")

    assert causes == [Failure.NO_POST.label] * 2
    assert Bookmark.objects.get().tweet_id == tweet_of(note).id


def test_the_bookmark_of_a_members_tweet_is_exported_as_its_id(as_alice, post):
    as_alice.post(f"/tweet/{(id := post())}/bookmark")

    assert jobs.export(as_alice).read("bookmarks.csv").decode() == f"{tweet_uri(id)}\n"


@pytest.mark.parametrize("path", ["/t/", "/ap/tweets/"])
def test_a_bookmark_may_name_a_members_tweet_by_its_page_or_its_id(run_import, post, path):
    id = post()

    assert run_import(f"{SITE_URL}{path}{id}", name="bookmarks.csv") == []
    assert Bookmark.objects.get().tweet_id == int(id)


def test_a_bookmark_does_not_reveal_anothers_message(run_import, fediverse, dora, bob):
    note = fediverse.publish(dora, to=user_uri(share(bob).id))
    assert tweet_of(note).visibility == "mentioned"

    assert run_import(note["id"], name="bookmarks.csv") == [Failure.NO_POST.label]


@pytest.mark.parametrize("is_noticed", [False, True])
def test_an_import_does_not_reach_the_new_owner_of_an_old_handle(
    run_import, fediverse, peer, dora, is_noticed
):
    def rename():
        dora.document["preferredUsername"] = "doris"
        peer.add_webfinger("doris", dora.uri)

    id = fediverse.look_up(dora.uri).result_id
    if is_noticed:
        rename()
    fediverse.look_up(Person(peer, "dora").uri)
    rename()

    assert run_import(f"doris@{peer.host}", name="blocked_accounts.csv") == []
    target = Block.objects.get().target
    assert (target.id, target.handle) == (id, f"doris@{peer.host}")


def test_a_muted_thread_is_exported_without_its_url(fediverse, follow, dora, as_alice):
    """The user may be unable to read the first post, whose URL would name its author."""
    id = tweet_of(fediverse.publish(dora)).id
    as_alice.post(f"/tweet/{id}/mute")

    text = jobs.export(as_alice).read("muted_threads.jsonl").decode()

    assert (str(id) in text, dora.peer.host in text) == (True, False)


def test_an_export_links_to_the_origins_of_posts(
    run_import, fediverse, follow, dora, as_alice, bob, sign_in
):
    note = fediverse.publish(dora, url=f"{dora.peer.url}/@dora/1")
    path = f"/tweet/{tweet_of(note).id}"
    as_alice.post(f"{path}/like")
    as_alice.post(f"{path}/repost")
    as_alice.post(f"{path}/bookmark", {"folder": "Later"})
    as_alice.post(f"{path}/reply", {"content": f"@{dora.handle} yes"})

    archive = jobs.export(as_alice)
    run_import(content=as_alice.get("/users/me/export").getvalue(), client=sign_in(bob))

    for section in ("likes", "reposts", "bookmarks", "tweets"):
        assert note["url"] in json.loads(archive.read(f"{section}.jsonl")).values()
        assert f'href="{note["url"]}"' in archive.read(f"pages/{section}-1.html").decode()
    assert archive.read("bookmarks.csv").decode() == f"{note['id']}\n"
    assert Bookmark.objects.get(user_id=bob.id).folder == "Later"
    reply = Tweet.objects.get(user_id=bob.id)
    assert (reply.parent_url, reply.content) == (note["url"], f"@{dora.handle} yes")


def test_an_export_has_handles_that_an_import_reads(
    run_import, fediverse, follow, dora, emil, alice, as_alice, bob, sign_in, post
):
    fediverse.follow(dora, alice)
    fediverse.publish(dora, to=user_uri(alice.id), mentions=[user_uri(alice.id)])
    post(f"@{dora.handle} psst", visibility="mentioned")
    run_import(emil.handle)
    run_import(f"Friends,{dora.handle}", name="lists.csv")
    accounts.mute(user_id=alice.id, target_id=account_of(emil).id, duration=3600)

    archive = jobs.export(as_alice)
    run_import(content=as_alice.get("/users/me/export").getvalue(), client=sign_in(share(bob)))

    for section in ("following", "followers", "lists", "messages", "received_messages"):
        assert f'"username":"{dora.handle}"' in archive.read(f"{section}.jsonl").decode()
    assert json.loads(archive.read("follow_requests.jsonl"))["username"] == emil.handle
    assert FollowRequest.objects.get(user=bob).target == account_of(dora)
    assert ListMember.objects.get(user=bob).target == account_of(dora)
    assert Mute.objects.get(user=bob).until
