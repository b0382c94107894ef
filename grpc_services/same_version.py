"""All processes of a site run one version, so a server refuses a caller of another version.

Each call carries the caller's version in its metadata. The refusal has the status UNIMPLEMENTED,
which every release treats as an outage: a request gets a 503, and a worker keeps its messages.
"""

from django.conf import settings

from grpc_services.credentials import Metadata
from grpc_services.generated import tweet_service_pb2, user_service_pb2

KEY = "site-version"
REMEDY = "stop all processes of the site, and start them with one version"

# The public interface, which other programs call without a version. Earlier releases send none
# either, so such a caller gets no other method.
PUBLIC_METHODS = frozenset(
    f"/{service.full_name}/{method.name}"
    for module in (user_service_pb2, tweet_service_pb2)
    for service in module.DESCRIPTOR.services_by_name.values()
    for method in service.methods
)
_STANDARD_PREFIXES = ("/grpc.health.", "/grpc.reflection.")
_MAX_VERSION_LENGTH = 60


def metadata() -> Metadata:
    return ((KEY, settings.SITE_VERSION),)


def find_refusal(path: str, *, server_version: str, caller_version: str) -> str | None:
    """Returns why the call is refused, or None. `caller_version` is empty if the call has none."""
    if caller_version == server_version:
        return None
    if caller_version:
        caller = f"runs {caller_version[:_MAX_VERSION_LENGTH]}"
    elif path in PUBLIC_METHODS or path.startswith(_STANDARD_PREFIXES):
        return None
    else:
        caller = "of an internal method sends no version"
    return f"the gRPC server runs {server_version}, but its caller {caller}: {REMEDY}"
