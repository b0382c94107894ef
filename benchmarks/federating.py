"""Turns federation on for one row, and writes remote people to the database directly."""

from collections.abc import Mapping, Sequence
from ipaddress import ip_network

from django.apps import apps
from django.test import override_settings
from django.utils import timezone

from accounts.models import User
from benchmarks import activities, amqp
from benchmarks.datasets import write_follows, write_users
from benchmarks.push_server import HOST
from benchmarks.testbed import Testbed
from common.database.transactions import execute
from common.ids import new_ids
from federation.handlers import WORKER
from federation.models import Actor, ActorKey, Follower, SentFollow
from federation.protocol import uris
from federation.services.delivery import holders
from messaging.broker import broker
from messaging.worker import workers

# The site's URL appears in ids and signatures. Nothing requests it.
ENVIRONMENT = {"FEDERATION": "open", "SITE_URL": f"https://{HOST}"}


def turn_on(testbed: Testbed) -> None:
    """Turns federation on in this process. Its queues and rows are deleted when the scope ends.

    Once a process has started with `ENVIRONMENT`, no server or worker can start without it.
    """
    _ = testbed.grpc_environment  # starts the gRPC servers, which outlive the scope
    testbed.enter(
        override_settings(FEDERATES=True, OUTGOING_ALLOW=[ip_network(HOST)], **ENVIRONMENT)
    )
    testbed.defer(_delete_queues_and_rows)
    broker().declare([WORKER])


def drop_events() -> None:
    """Deletes the events that wait for a relay or a worker that a benchmark did not run."""
    execute("tweets", "DELETE FROM messaging_outboxevent", [])
    for worker in workers().values():
        broker().purge(worker.queue)
    broker().close()  # an idle connection misses heartbeats


def _delete_queues_and_rows() -> None:
    amqp.delete_queues(WORKER.queue)
    tables = [model._meta.db_table for model in apps.get_app_config("federation").get_models()]
    execute("federation", f"TRUNCATE {', '.join(tables)}", [])
    drop_events()


def write_author(name: str) -> User:
    [author] = write_users(name, 1)
    share([author.id])
    return author


def share(user_ids: Sequence[int]) -> None:
    User.objects.filter(id__in=user_ids).update(federates_from=1)


def write_actors(inboxes: Sequence[str]) -> list[Actor]:
    """Inserts an actor without an account for each inbox."""
    return Actor.objects.bulk_create(
        Actor(
            id=id,
            uri=f"https://{uris.host_of(inbox)}/users/{id}",
            host=uris.host_of(inbox),
            inbox=inbox,
            profile={},
            fetched_at=timezone.now(),
        )
        for id, inbox in zip(new_ids(len(inboxes)), inboxes, strict=True)
    )


def write_people(name: str, urls: Sequence[str]) -> list[Actor]:
    """Inserts a remote person with an account and a key for each server's URL."""
    actors, pem = write_actors([f"{url}/inbox" for url in urls]), activities.get_pem()
    for number, actor in enumerate(actors):
        actor.handle = f"{name}{number}@{actor.host}"
    Actor.objects.bulk_update(actors, ["handle"], batch_size=200)
    ActorKey.objects.bulk_create(
        ActorKey(actor=actor, uri=f"{actor.uri}#main-key", pem=pem) for actor in actors
    )
    User.objects.bulk_create(
        User(
            id=actor.id,
            username=f"~{actor.id}",
            email=f"{actor.id}@remote.invalid",
            handle=actor.handle,
            url=actor.uri,
        )
        for actor in actors
    )
    execute("federation", "ANALYZE federation_actor, federation_actorkey", [])
    return actors


def write_following(followed: Mapping[User, Sequence[Actor]]) -> None:
    """Makes local users follow remote people, each of whom gets one follower."""
    pairs = [(user, actor) for user, actors in followed.items() for actor in actors]
    write_follows([(user, User(id=actor.id)) for user, actor in pairs])
    User.objects.filter(id__in=[actor.id for _, actor in pairs]).update(num_followers=1)
    SentFollow.objects.bulk_create(
        SentFollow(id=actor.id, user_id=user.id, actor=actor, is_accepted=True)
        for user, actor in pairs
    )


def write_followers(author: User, inboxes: Sequence[str]) -> None:
    add_followers(author, write_actors(inboxes))


def add_followers(author: User, actors: Sequence[Actor]) -> None:
    """Writes federation's side of the follows."""
    Follower.objects.bulk_create(
        Follower(id=actor.id, user_id=author.id, actor=actor, inbox=actor.inbox, is_accepted=True)
        for actor in actors
    )
    holders.add_inboxes(author.id, [actor.inbox for actor in actors])
    execute("federation", "ANALYZE federation_follower, federation_host", [])
