"""The functions behind the calls of other services: see `grpc_services.rpcs`."""

from accounts.rpcs import counts, enforcement, federation, mails, own_data, relations, users

__all__ = ["counts", "enforcement", "federation", "mails", "own_data", "relations", "users"]
