"""The facts that decide about messages between two users. They are never cached."""

from collections.abc import Collection
from dataclasses import dataclass
from datetime import datetime

from grpc_services.clients import accounts
from grpc_services.clients.calls import call_batches
from grpc_services.generated import user_service_pb2 as pb
from grpc_services.mapping import Mapper


@dataclass(frozen=True, slots=True, kw_only=True)
class Contact:
    """A user, as a viewer who writes or reads messages stands to them."""

    is_gone: bool  # suspended or deleted
    blocked_at: datetime | None  # since when either blocks the other
    refuses_new_chats: bool  # takes them only from followed users, and the viewer is none
    following: bool  # the viewer follows the user


CONTACT = Mapper(Contact, pb.ContactStruct)


def get_contacts(user_ids: Collection[int], *, viewer_id: int) -> dict[int, Contact]:
    """For each of the users, unknown ones included."""
    answers = call_batches(
        accounts.stub().GetContacts,
        lambda ids: pb.GetRelationsReq(viewer_id=str(viewer_id), user_ids=map(str, ids)),
        user_ids,
        accounts.SERVICE,
    )
    return {
        int(one.user_id): CONTACT.from_proto(one) for answer in answers for one in answer.contacts
    }


def has_block(user_id: int, other_ids: Collection[int]) -> bool:
    """Whether the user blocks one of the others, or is blocked by one."""
    return any(one.blocked_at for one in get_contacts(other_ids, viewer_id=user_id).values())
