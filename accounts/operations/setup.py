"""Operations on the checklist that a new site shows to its superusers."""

from accounts import permissions, selectors, services
from accounts.mail import lateness, texts
from accounts.models import User
from common.smtp import is_mail_printed
from hydration.shapes import Json
from operations.declaring import SignedIn, operation


@operation("GET", internal=True, is_counted=False)
def get_setup(caller: SignedIn) -> Json:
    """Returns whether each step is done. `steps` is None once the checklist has ended."""
    steps = selectors.find_setup_steps(_get_administrator(caller))
    sends_email = texts.can_send() and not is_mail_printed()
    has_late_mails = bool(steps and sends_email and lateness.count_late())
    return {"steps": steps, "sends_email": sends_email, "has_late_mails": has_late_mails}


@operation("POST", internal=True)
def dismiss_setup(caller: SignedIn) -> None:
    """Ends the checklist for all superusers."""
    _get_administrator(caller)
    services.dismiss_setup()


def _get_administrator(caller: SignedIn) -> User:
    user = selectors.get_account(caller.viewer_id)
    permissions.set_up_site.check(is_administrator=user.is_administrator)
    return user
