"""Makes codes and sessions for the person of site.sql who logs in with a second factor."""

from functools import cache

from django_otp.oath import totp
from django_otp.plugins.otp_totp.models import TOTPDevice

from accounts.models import Method, User
from accounts.services.auth.recovery_codes import replace_codes
from accounts.services.auth.sessions import start_session

PERSON = "guarded"


def make_app_code() -> str:
    """Returns an unused code of the confirmed app, or else of the app that is being set up."""
    devices = TOTPDevice.objects.filter(user__username=PERSON)
    devices.update(last_t=-1)
    return f"{totp(devices.latest('confirmed').bin_key):06}"


def make_recovery_code() -> str:
    return replace_codes(User.objects.get(username=PERSON).id)[0]


@cache
def get_confirmed_token(user: User, epoch: int) -> str:
    """Keeps one session for each epoch, because only the session that got a key can add its app."""
    return start_session(user, method=Method.AUTHENTICATOR).tokens.token
