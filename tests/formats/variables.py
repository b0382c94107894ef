"""The variables with which the stored sites run, both when they are written and in the tests."""

from ipaddress import ip_network

from tests.formats.people import SITE_URL
from tests.formats.remote_sites import PEER_NETWORKS

# The data has links and push endpoints that point to servers which must not be contacted.
NO_OUTGOING_REQUESTS = {"OUTGOING_DENY": "0.0.0.0/0,::/0"}
_BEYOND_LOOPBACK = ip_network("0.0.0.0/0").address_exclude(ip_network("127.0.0.0/8"))
ONLY_LOOPBACK_REQUESTS = {"OUTGOING_DENY": ",".join(map(str, [*_BEYOND_LOOPBACK, "::/0"]))}
CLUB_VARIABLES = {
    "MEMBERS_ONLY": "on",
    "SITE_URL": "http://localhost",  # passkeys sign it, and nothing requests it
    "OIDC_MODERATORS": "groups=staff",
}


def variables_of(format: int) -> dict[str, str]:
    """Returns the variables that the format's public site needs at every start."""
    if format < 5:
        return {}
    allowed = f"127.0.0.1/32,{PEER_NETWORKS}"
    return {"FEDERATION": "open", "SITE_URL": SITE_URL, "OUTGOING_ALLOW": allowed}
