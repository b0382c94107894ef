"""The functions behind the calls of other services: see `grpc_services.rpcs`."""

from tweets.rpcs import enforcement, federation, own_data, reading

__all__ = ["enforcement", "federation", "own_data", "reading"]
