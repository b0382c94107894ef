"""Asks the accounts service to send mail, because only it knows the users' e-mail addresses."""

from grpc_services.clients import accounts
from grpc_services.clients.calls import call
from grpc_services.generated import user_service_pb2 as pb


def warn_of_deletion(*, user_id: int) -> None:
    request = pb.WarnOfDeletionReq(user_id=str(user_id))
    call(accounts.stub().WarnOfDeletion, request, accounts.SERVICE)
