"""The reader of environment variables, and the settings that several of these files need."""

from django.core.exceptions import ImproperlyConfigured
from environs import Env

from twitter_project import folders
from upkeep import program

from . import tls

env = Env()

BASE_DIR = folders.BASE_DIR
DATA_DIR = folders.find_data_folder(env.str("DATA_DIR", ""))
PROGRAM = program.PROGRAM  # for the messages of services, which may not import `upkeep`

# Maps each service without processes of its own to the service that hosts it. A hosted service runs
# in its host's web processes, gRPC servers and workers, and by default in its host's database.
SERVICE_HOSTS = {"moderation": "notifications", "archives": "media", "federation": "notifications"}
ALL_SERVICES = (
    *("accounts", "tweets", "feed", "search", "notifications", "media", "live", "web"),
    *SERVICE_HOSTS,
)
# The services that this process serves: their URLs, RPCs and event handlers.
SERVICES: list[str] = env.list("SERVICES", list(ALL_SERVICES))
if unknown := set(SERVICES) - set(ALL_SERVICES):
    raise ImproperlyConfigured(f"SERVICES: there is no service {min(unknown)!r}")
# Without a separate media server, the website handles uploads in its own process. So that process
# must also run the media service, which serves the files.
if "web" in SERVICES and "media" not in SERVICES and not env.str("MEDIA_GRPC", ""):
    SERVICES.append("media")
SERVICES += [
    hosted_service
    for hosted_service, host in SERVICE_HOSTS.items()
    if host in SERVICES and hosted_service not in SERVICES
]

# The certificate authority that signed the servers' certificates, for every URL that asks for TLS.
TLS_CA_FILE: str | None = env.str("TLS_CA_FILE", "") or None
if TLS_CA_FILE:
    tls.check_authority("TLS_CA_FILE", TLS_CA_FILE)


def read_seconds(name: str, default: float) -> float:
    seconds: float = env.float(name, default)
    if not seconds > 0:
        raise ImproperlyConfigured(f"{name}: must be a number of seconds above 0")
    return seconds
