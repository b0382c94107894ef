"""Internal operations on a user's preferences, for `web` and `mastodon_api`.

They cover `discoverable`, posting defaults, the read position in the feed, and featured hashtags.
"""

from django.utils.translation import gettext as _

from accounts import selectors, serializers, services
from accounts.serializers.preferences import UnsubscribeBody
from accounts.services import broadcasts
from common.errors import Invalid, NotFound
from common.text.folding import fold
from common.text.tags import require_hashtag
from common.times import format_time
from common.tokens.unsubscribe_links import BROADCASTS, DIGEST, read_unsubscribe_link
from grpc_services.clients.accounts import User
from grpc_services.domain.constants import FOLLOWERS, PUBLIC, narrowest
from hydration.shapes import Json
from hydration.shapes.users import serialize_user
from operations import responses
from operations.declaring import NoToken, OptionalAuth, SignedIn, operation


@operation("GET", internal=True, scope="read")
def get_preferences(caller: SignedIn) -> Json:
    return _serialize_preferences(*selectors.get_profile_and_preferences(caller.viewer_id))


@operation("GET", internal=True, scope="read", returns=responses.AccountResponse)
def get_account_with_preferences(caller: SignedIn) -> Json:
    user, preferences = selectors.get_profile_and_preferences(caller.viewer_id)
    return {
        "user": serialize_user(user),
        "preferences": _serialize_preferences(user, preferences),
        "num_requests": selectors.count_requests(user.id) if user.locked else 0,
    }


def _serialize_preferences(user: User, preferences: Json) -> Json:
    """Returns the preferences. A locked account's default visibility is at most `followers`."""
    return preferences | {
        "visibility": narrowest(preferences["visibility"], FOLLOWERS if user.locked else PUBLIC),
        "quote_policy": user.quote_policy,
    }


@operation("POST", internal=True, scope="write", body=serializers.PreferencesBody)
def update_preferences(caller: SignedIn, /, **changes: str | bool | None) -> None:
    values = {name: value for name, value in changes.items() if value is not None}
    services.update_preferences(user_id=caller.viewer_id, **values)


# These have no rate limit, because a mail provider sends its users' requests from few IP addresses.
@operation("POST", internal=True, body=UnsubscribeBody, is_counted=False)
def stop_broadcast_mail(caller: NoToken, link: str) -> None:
    broadcasts.stop_mail("mails_broadcasts", user_id=read_unsubscribe_link(link, BROADCASTS))


@operation("POST", internal=True, body=UnsubscribeBody, is_counted=False)
def stop_digest(caller: NoToken, link: str) -> None:
    broadcasts.stop_mail("mails_digest", user_id=read_unsubscribe_link(link, DIGEST))


@operation("GET", internal=True, scope="read")
def get_position(caller: SignedIn) -> Json:
    """Returns the user's read position in the feed, if an app has saved one."""
    preferences = selectors.get_preferences(caller.viewer_id)
    if preferences.read_at is None:
        return {"position": None}
    saved_at = format_time(preferences.read_at)
    return {
        "position": {
            "entry_id": str(preferences.read_entry_id),
            "version": preferences.read_version,
            "saved_at": saved_at,
        }
    }


@operation("POST", internal=True, scope="write", body=serializers.PositionBody)
def save_position(caller: SignedIn, entry_id: str) -> None:
    services.save_position(user_id=caller.viewer_id, entry_id=int(entry_id))


@operation("GET", internal=True, scope="read", query=serializers.FeaturedTagsQuery)
def list_featured_tags(caller: OptionalAuth, user_id: str) -> Json:
    user = selectors.get_person(user_id, viewer_id=caller.viewer_id).user
    rows = selectors.list_featured_tags(user.id)
    return {
        "tags": [{"id": str(row.id), "tag": row.tag, "name": row.name} for row in rows],
    }


@operation("POST", internal=True, scope="write", body=serializers.FeaturedTagBody)
def feature_tag(caller: SignedIn, name: str) -> None:
    try:
        tag = require_hashtag(name)
    except NotFound:
        raise Invalid.of_field("name", _("is not a hashtag")) from None
    services.feature_tag(user_id=caller.viewer_id, tag=tag, name=name)


@operation("POST", internal=True, scope="write", body=serializers.FeaturedTagBody)
def unfeature_tag(caller: SignedIn, name: str) -> None:
    services.unfeature_tag(user_id=caller.viewer_id, tag=fold(name))
