"""The facts that decide whether two users can exchange direct messages, or find each other."""

from collections.abc import Collection
from dataclasses import dataclass
from datetime import datetime

from grpc_services.clients import accounts
from grpc_services.clients.calls import call, call_batches
from grpc_services.generated import user_service_pb2 as pb
from grpc_services.mapping import Mapper


@dataclass(frozen=True, slots=True, kw_only=True)
class Contact:
    """A user's relation to a viewer who writes or reads direct messages."""

    is_gone: bool  # suspended or deleted
    blocked_at: datetime | None  # when a block in either direction began
    # The user accepts new chats only from people they follow, and does not follow the viewer.
    refuses_new_chats: bool
    following: bool  # the viewer follows the user
    is_remote: bool = False  # the user is on another server


CONTACT = Mapper(Contact, pb.ContactStruct)


def get_contacts(user_ids: Collection[int], *, viewer_id: int) -> dict[int, Contact]:
    """Returns a contact for each of the users, unknown users included."""
    responses = call_batches(
        accounts.stub().GetContacts,
        lambda ids: pb.GetRelationsReq(viewer_id=str(viewer_id), user_ids=map(str, ids)),
        user_ids,
        accounts.SERVICE,
    )
    return {
        int(contact.user_id): CONTACT.from_proto(contact)
        for response in responses
        for contact in response.contacts
    }


def has_block(user_id: int, other_ids: Collection[int]) -> bool:
    """Returns whether the user blocks one of the others, or is blocked by one."""
    return any(
        contact.blocked_at for contact in get_contacts(other_ids, viewer_id=user_id).values()
    )


def get_unsearchable(viewer_id: int) -> tuple[set[int], set[int]]:
    """Returns the members who hide from searches, and those who have a block with the viewer."""
    request = pb.GetUnsearchableReq(viewer_id=str(viewer_id))
    response = call(accounts.stub().GetUnsearchable, request, accounts.SERVICE)
    return set(map(int, response.hiding_ids)), set(map(int, response.blocked_ids))
