"""Applies a file's records by calls to the services. Applying twice equals applying once."""

from archives.importing.applying import apply, batches
from archives.importing.outcomes import Outcome

__all__ = ["Outcome", "apply", "batches"]
