"""The permissions of staff. Users do not need rules, as queries select only their own rows."""

from collections.abc import Container, Mapping

# Actions that the admin offers to staff, by model. Each also requires the Django permission.
STAFF_MAY: Mapping[str, Container[str]] = {
    "notification": {"view"},
}
