"""The permissions of staff. Users need no rules, because services look up only their own rows."""

from collections.abc import Container, Mapping

# Actions that the admin offers to staff, by model. Staff need Django's permission for it, too.
STAFF_MAY: Mapping[str, Container[str]] = {
    "notification": {"view"},
}
