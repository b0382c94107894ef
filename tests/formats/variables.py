"""The variables with which the stored sites run, both when they are written and in the tests."""

from ipaddress import ip_network

from tests.formats.people import SITE_URL
from tests.formats.remote_sites import NETWORK_OF_FORMAT_7, PEER_NETWORKS


def _deny_all_but(network: str) -> dict[str, str]:
    others = ip_network("0.0.0.0/0").address_exclude(ip_network(network))
    return {"OUTGOING_DENY": ",".join(map(str, [*others, "::/0"]))}


# The data has links and push endpoints that point to servers which must not be contacted.
NO_OUTGOING_REQUESTS = {"OUTGOING_DENY": "0.0.0.0/0,::/0"}
ONLY_LOOPBACK_REQUESTS = _deny_all_but("127.0.0.0/8")
ONLY_PEERS_OF_FORMAT_7 = _deny_all_but(NETWORK_OF_FORMAT_7)
CLUB_VARIABLES = {
    "MEMBERS_ONLY": "on",
    "SITE_URL": "http://localhost",  # passkeys sign it, and nothing requests it
    "OIDC_MODERATORS": "groups=staff",
    "SITE_LANGUAGES": "en,de,fr",
}


def variables_of(format: int) -> dict[str, str]:
    """Returns the variables that the format's public site needs at every start."""
    if format < 5:
        return {}
    allowed = f"127.0.0.1/32,{PEER_NETWORKS}"
    return {"FEDERATION": "open", "SITE_URL": SITE_URL, "OUTGOING_ALLOW": allowed}
