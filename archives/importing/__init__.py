"""Imports a file's records by calling the other services. Importing is idempotent."""

from archives.importing.applying import apply, batches
from archives.importing.outcomes import Outcome

__all__ = ["Outcome", "apply", "batches"]
