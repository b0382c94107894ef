"""Moving here from another server, and moving away."""

from django.contrib import messages
from django.http import HttpResponse
from django.shortcuts import redirect
from django.utils.translation import gettext as _

from accounts import operations as accounts
from common.errors import Invalid
from federation import operations as federation
from web.federating import find_new_account
from web.forms.factors import must_repeat_login
from web.identities import get_identity
from web.pages.decorators import signed_in
from web.pages.submitting import handle_form
from web.visitors import Request


@signed_in
def overview(request: Request) -> HttpResponse:
    form = request.POST

    def save() -> HttpResponse:
        if "remove" in form:
            accounts.remove_alias(form["remove"])
            messages.success(request, _("The old account is removed."))
        elif "cancel" in form:
            accounts.cancel_move()
            messages.success(request, _("People can follow this account again."))
        elif "new_account" in form:
            accounts.move_away(_look_up(form["new_account"]), password=form.get("password"))
            messages.success(request, _("Your followers are being moved."))
        else:
            accounts.add_alias(_look_up(form.get("old_account", "")))
            messages.success(request, _("The old account is added. Go on with step 2."))
        return redirect("/settings/move")

    user = accounts.get_account()["user"]
    return handle_form(
        request,
        "settings_move.html",
        save,
        account=user,
        moved_to=find_new_account(user),
        aliases=accounts.list_aliases()["aliases"],
        typed={name: form[name] for name in ("old_account", "new_account") if name in form},
        identity=get_identity(),
        must_confirm=must_repeat_login(),
    )


def _look_up(text: str) -> str:
    """Asks the other server even about a known person, whose aliases may just have changed."""
    if (query := federation.find_remote_query(text.strip())) is None:
        message = _("must be on another server; enter its whole handle, such as @name@example.org")
        raise Invalid.of_field("user_id", message)
    if user_id := federation.fetch_remote(query).user_id:
        return user_id
    raise Invalid.of_field(
        "user_id", _("was not found; check the handle, or try again in a moment")
    )
