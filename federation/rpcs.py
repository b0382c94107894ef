"""The functions behind the calls of other services: see `grpc_services.rpcs`."""

from collections.abc import Collection, Sequence

from federation.selectors.actors import describe_actors
from federation.selectors.health import has_overdue_deliveries
from federation.selectors.recipients import find_undeliverable
from federation.services.remote import import_queue
from grpc_services.clients import federation

federation.find_undeliverable.implement(find_undeliverable)
federation.has_delivery_backlog.implement(has_overdue_deliveries)


@federation.get_actors.implement
def get_actors(user_ids: Collection[int]) -> dict[int, federation.RemoteActor]:
    return {actor.id: actor for actor in describe_actors(user_ids)}


@federation.look_up_for_import.implement
def look_up_for_import(queries: Sequence[str], *, user_id: int) -> list[federation.LookupResult]:
    return import_queue.poll(queries, user_id=user_id)
