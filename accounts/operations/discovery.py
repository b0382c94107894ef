"""Operations that suggest users, search users by name, and follow hashtags."""

from accounts import selectors, serializers, services
from accounts.examples import user_with_relation
from accounts.presentation import serialize_person, serialize_suggestion, serialize_tag
from accounts.serializers import DismissalBody
from common.http.pagination import DEFAULT_LIMIT
from common.ids import require_id
from common.text.tags import require_hashtag
from hydration.shapes import Json
from hydration.shapes.users import AUTHOR_EXAMPLE
from operations import responses
from operations.declaring import SignedIn, operation

_TAG_EXAMPLE = {"tag": "snow", "following": True}


@operation(
    "GET /users/me/suggestions",
    id="list_suggestions",
    tag="people",
    scope="read",
    query=serializers.SuggestionsQuery,
    response=serializers.SuggestionsAnswer,
    returns=responses.SuggestionList,
    response_example={
        "suggestions": [
            {"user": user_with_relation(), "friends": [AUTHOR_EXAMPLE], "num_friends": 1}
        ]
    },
)
def suggest(caller: SignedIn, limit: int = DEFAULT_LIMIT) -> Json:
    """Whom I may want to follow.

    Suggests users who are followed by the users you follow. Leaves out users whom you block, mute,
    follow or have asked to follow.
    """
    suggestions = selectors.suggest(caller.viewer_id, limit=limit)
    return {"suggestions": list(map(serialize_suggestion, suggestions))}


@operation("POST", internal=True, scope="write", body=DismissalBody)
def dismiss_suggestion(caller: SignedIn, user_id: str) -> None:
    """Dismisses a suggestion, without revealing whether the user exists."""
    services.dismiss_suggestion(user_id=caller.viewer_id, target_id=require_id(user_id, "user"))


@operation(
    "GET /search/users",
    id="search_users",
    tag="people",
    scope="read",
    query=serializers.PeopleQuery,
    response=serializers.FoundUsersAnswer,
    returns=responses.UserList,
    response_example={"users": [user_with_relation(following=True)]},
)
def search_people(
    caller: SignedIn,
    q: str,
    limit: int = DEFAULT_LIMIT,
    following: bool = False,
    profiles: bool = False,
) -> Json:
    """Find users by their names.

    Use this for autocompletion. Users whom you follow come first. Names with one letter wrong
    come after exact matches. Known people on other servers are found by the start of their handle.
    With `profiles`, members whose bio, location or fields have the words follow the names.
    """
    find = selectors.find_by_name_or_profile if profiles else selectors.find_people
    people = find(q, viewer_id=caller.viewer_id, limit=limit, only_followed=following)
    return {"users": list(map(serialize_person, people))}


@operation(
    "POST /tags/{tag}/follow",
    id="follow_hashtag",
    tag="follows",
    scope="follow",
    response=serializers.TagSerializer,
    errors=[422],
    response_example=_TAG_EXAMPLE,
)
def follow_tag(caller: SignedIn, tag: str) -> Json:
    """Follow a hashtag.

    Its public tweets, old and new, appear in your feed. Case and accents do not matter. You can
    follow up to 100 hashtags.
    """
    folded_tag = require_hashtag(tag)
    services.follow_tag(user_id=caller.viewer_id, tag=folded_tag, name=tag)
    return serialize_tag(folded_tag, following=True)


@operation(
    "DELETE /tags/{tag}/follow",
    id="unfollow_hashtag",
    tag="follows",
    scope="follow",
    response=serializers.TagSerializer,
    response_example=_TAG_EXAMPLE | {"following": False},
)
def unfollow_tag(caller: SignedIn, tag: str) -> Json:
    """Unfollow a hashtag."""
    folded_tag = require_hashtag(tag)
    services.unfollow_tag(user_id=caller.viewer_id, tag=folded_tag)
    return serialize_tag(folded_tag, following=False)


@operation(
    "GET /users/me/tags",
    id="list_followed_hashtags",
    tag="follows",
    scope="read",
    response=serializers.TagsAnswer,
    response_example={"tags": [_TAG_EXAMPLE | {"name": "Snow"}]},
)
def list_tags(caller: SignedIn) -> Json:
    """List the hashtags I follow.

    The most recently followed hashtag comes first.
    """
    names = selectors.get_tag_names(caller.viewer_id)
    return {"tags": [serialize_tag(tag) | {"name": name} for tag, name in names.items()]}
