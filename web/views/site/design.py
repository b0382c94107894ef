"""A style guide page, which renders each component with the site's real templates."""

import re
from pathlib import Path
from typing import cast

from django.conf import settings
from django.contrib.staticfiles import finders
from django.http import HttpResponse
from django.utils.translation import gettext as _

from common.default_avatars import default_avatar_path
from common.errors import NotFound
from hydration.shapes import Json
from hydration.shapes.tweets import TWEET_EXAMPLE
from hydration.shapes.users import AUTHOR_EXAMPLE, RELATION_EXAMPLE, USER_EXAMPLE
from operations.json_types import Tweet
from web.display.cards import render_cards
from web.forms.composer import composer_context
from web.pages.decorators import page
from web.pages.rendering import render_page
from web.visitors import Request, Visitor

_SAMPLE_VISITOR = Visitor(1, "you")
_SAMPLE_USER = USER_EXAMPLE | {"relation": RELATION_EXAMPLE}
_TEXT_WITH_HASHTAG = "Snow, at last. #winter"


@page
def design(request: Request) -> HttpResponse:
    if settings.IS_PRODUCTION:
        raise NotFound(_("there is no such page"))
    return render_page(
        request,
        "design.html",
        themes=[_samples(theme, number) for number, theme in enumerate(("light", "dark"))],
        colours=_find_in_stylesheet("design.css", r"^\.swatch\.([\w-]+)"),
        icons=_find_in_stylesheet("icons.css", r"^\.i\.(\w+)"),
        sample_visitor=_SAMPLE_VISITOR,
        own_avatar_url=default_avatar_path(_SAMPLE_VISITOR.id, _SAMPLE_VISITOR.username),
        person=_SAMPLE_USER,
        **composer_context(request),
    )


def _samples(theme: str, number: int) -> Json:
    """Returns one theme's samples. `number` offsets their ids, so that DOM ids are unique."""
    first_id, second_id = ({"id": str(1 + 2 * number + n)} for n in range(2))
    tag = {"tag": "winter", "start": 15, "end": 22}
    tagged_tweet = TWEET_EXAMPLE | first_id
    tagged_tweet |= {"content": _TEXT_WITH_HASHTAG, "liked": True, "num_likes": 1200}
    tagged_tweet["entities"] = TWEET_EXAMPLE["entities"] | {"hashtags": [tag]}
    quote_tweet = TWEET_EXAMPLE | second_id
    quote_tweet |= {"quote_of": "1", "quoted": TWEET_EXAMPLE, "visibility": "followers"}
    notice = first_id | {"kind": "like", "icon": "heart", "words": "liked your post", "count": 3}
    notice |= {"actors": [AUTHOR_EXAMPLE], "created_at": TWEET_EXAMPLE["created_at"]}
    return {
        "name": theme,
        "email": f"email-{theme}",
        "username": f"username-{theme}",
        "errors": ["is taken by another account; choose another"],
        "cards": render_cards(
            [cast(Tweet, tagged_tweet), cast(Tweet, quote_tweet), None], viewer_id=None
        ),
        "notices": [notice | {"tweet": TWEET_EXAMPLE}],
    }


def _find_in_stylesheet(file: str, pattern: str) -> list[str]:
    text = Path(str(finders.find(f"web/{file}"))).read_text()
    return re.findall(pattern, text, re.MULTILINE)
