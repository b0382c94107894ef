"""The Jinja2 environment for the templates in `jinja2/web/`, and its filters."""

import re
from collections.abc import Iterator
from datetime import datetime
from functools import cache, partial
from typing import Any
from urllib.parse import quote

from django.template.defaultfilters import capfirst, truncatechars
from django.templatetags.static import static
from django.utils.formats import date_format, number_format
from django.utils.html import conditional_escape, format_html, format_html_join
from django.utils.safestring import SafeString
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, pgettext
from jinja2 import ChainableUndefined, Environment
from jinja2.ext import Extension
from jinja2.lexer import TOKEN_DATA, Token, TokenStream

from common import documents
from common.fediverse.handles import shorten_handle, shorten_host
from common.field_errors import name_problem
from common.languages import current_language, format_number
from common.limits import media
from common.site.profile import DEFAULT_DESCRIPTION
from common.text.length import measure
from common.times import parse_time
from operations.json_types import Tweet, TweetContent, UserSummary, warning_of
from web.display import gallery
from web.display.audiences import PUBLIC_LABEL, UNLISTED_LABEL
from web.display.avatars import avatar_of, draw_banner, drawn_avatar_of
from web.display.content import (
    external_link,
    render_content,
    render_name,
    render_text,
    render_unlinked,
    with_emojis,
)
from web.display.polls import voters_label
from web.links import url
from web.page_languages import is_machine_translated
from web.pages.field_errors import describe_problem
from web.scripts import load_module, render_catalogue
from web.translating import TranslatingEnvironment
from web.wording import reword

_AUDIENCE_LABELS = {
    "unlisted": UNLISTED_LABEL,
    "followers": gettext_lazy("Followers and the mentioned only"),
    "mentioned": gettext_lazy("Direct message"),
}
# Lists show this many lines of a tweet (tweets.css). A small phone fits this much into a line.
_MAX_LINES, _LINE_LENGTH = 20, 24
_EXCERPT_LENGTH = 400


class _Environment(TranslatingEnvironment):
    def getattr(self, obj: Any, attribute: str) -> Any:
        """Prefers a dict's key to its method of the same name, as Django's templates do."""
        if isinstance(obj, dict) and attribute in obj:
            return obj[attribute]
        return super().getattr(obj, attribute)


class _JoinLines(Extension):
    """Compiles each line break of a template, with its indentation, to one space.

    This makes pages smaller without changing how they look. Interpolated values are not affected.
    """

    def filter_stream(self, stream: TokenStream) -> Iterator[Token]:
        for token in stream:
            if token.type == TOKEN_DATA:
                yield token._replace(value=re.sub(r"\n[\n ]*", " ", token.value))
            else:
                yield token


def environment(**options: Any) -> Environment:
    """Builds the environment of the active language. Django's backend turns escaping on.

    A missing field of a tweet or user renders as an empty string. Jinja2 applies filters to
    constants when it compiles a template, so most URLs and icons take no time to render.
    """
    jinja = _Environment(**options | {"undefined": ChainableUndefined, "extensions": [_JoinLines]})
    jinja.globals["is_machine_translated"] = is_machine_translated(current_language())
    jinja.globals["script_catalogue"] = render_catalogue
    jinja.filters |= {
        "tweet_url": tweet_url,
        "about": lambda problem, field: capfirst(describe_problem(field, problem)),
        "audience": audience,
        "average_colour": gallery.average_colour,
        "badge": badge,
        "banner": draw_banner,
        "byline": byline,
        "capfirst": capfirst,
        "card_source": gallery.card_source,
        "content": render_content,
        "date_and_time": date_and_time,
        "drawn_avatar": drawn_avatar_of,
        "excerpt": excerpt,
        "avatar": avatar_of,
        "facts_label": gallery.facts_label,
        "focus_classes": gallery.focus_classes,
        "frame_ratio": gallery.frame_ratio,
        "grouped": format_number,
        "handle": handle,
        "icon": icon,
        "length_label": gallery.length_label,
        "link": external_link,
        "linked": render_text,
        "listed_media": gallery.listed_media,
        "may_be_cut": may_be_cut,
        "module": load_module,
        "muted_label": muted_label,
        "name": render_name,
        "kind_label": gallery.kind_label,
        "lang": lang_attribute,
        "embeddable_media": gallery.embeddable_media,
        "preview": preview,
        "preview_html": render_preview,
        "excerpt_html": partial(render_preview, max_length=_EXCERPT_LENGTH),
        "quote": partial(quote, safe=""),
        "remote_suffix": remote_suffix,
        "reword": reword,
        "short_handle": short_handle,
        "shorten": shorten,
        "shorten_handle": shorten_handle,
        "shorten_host": shorten_host,
        "reveal_label": gallery.reveal_label,
        "sound_title": gallery.sound_title,
        "static": static,
        "time": time,
        "truncatechars": truncatechars,
        "undescribed_label": gallery.undescribed_label,
        "visual_media": gallery.visual_media,
        "voters_label": voters_label,
        "warning": translated_warning,
        "with_emojis": with_emojis,
        "unlinked": render_unlinked,
        "url": url,
    }
    jinja.globals |= {"limits": media, "document_extensions": ",".join(documents.CONTENT_TYPES)}
    # These macros are globals, because importing them in templates would take 2% of a page's time.
    for name in ("new_items_button", "next_link", "gallery"):
        jinja.globals[name] = _load_macro(jinja, f"web/{name}.html", name)
    poll_fields = _load_macro(jinja, "web/poll_fields.html", "poll_fields")
    jinja.globals |= {"poll_fields": poll_fields, "no_poll_fields": poll_fields()}
    render_tool = _load_macro(jinja, "web/composer_fields.html", "pictures_tool")
    jinja.globals["empty_pictures_tool"] = render_tool()
    jinja.globals["name_problem"] = name_problem
    jinja.globals["default_description"] = DEFAULT_DESCRIPTION
    jinja.globals |= {"public_label": PUBLIC_LABEL, "unlisted_label": UNLISTED_LABEL}
    return jinja


def _load_macro(jinja: Environment, template: str, name: str) -> Any:
    return vars(jinja.get_template(template).module)[name]


def icon(name: str, label: str = "") -> SafeString:
    """Renders an icon. Screen readers skip it unless it has a label, which may be lazy."""
    return _render_icon(name, conditional_escape(label))


@cache
def _render_icon(name: str, label: SafeString) -> SafeString:
    """Memoizes the HTML. The label is already translated, so it tells the languages apart."""
    if label:
        return format_html(
            '<i class="i {}" role="img" aria-label="{}" title="{}"></i>', name, label, label
        )
    return format_html('<i class="i {}" aria-hidden="true"></i>', name)


def time(moment: str | None) -> str:
    """Renders a `<time>` element in UTC. A script replaces its text by a relative local time."""
    if moment is None:
        return ""
    when: datetime = parse_time(moment)
    return format_html(
        '<time datetime="{}" title="{}">{}</time>',
        moment,
        f"{date_and_time(when)} UTC",
        date_format(when, pgettext("date format", "j M Y")),
    )


def date_and_time(when: datetime) -> str:
    return date_format(when, pgettext("date format", "j F Y, H:i"))


def tweet_url(tweet: Tweet) -> str:
    author = tweet.get("author")
    return f"/@{author['username']}/{tweet['id']}" if author else f"/t/{tweet['id']}"


def chat_or_tweet_url(tweet: Tweet) -> str:
    """Returns the URL of a direct message's chat, or of any other tweet's page."""
    chat_id = tweet.get("conversation_id")
    return f"/messages/{chat_id}" if chat_id else tweet_url(tweet)


def handle(username: str) -> str:
    """Renders `@username`. A remote person's wraps, even where other text is cut off."""
    if "@" in username:
        return format_html('<bdi class="remote">@{}</bdi>', username)
    return f"@{username}"


def short_handle(username: str) -> str:
    """Works like `handle` in a sticky bar, where the longest handle would cover the page."""
    return handle(shorten_handle(username))


def remote_suffix(user: UserSummary | None) -> str:
    """Renders a remote person's handle, for places that show only a member's display name."""
    if user and "@" in user["username"] and user["display_name"] != user["username"]:
        return format_html(' <bdi class="remote">(@{})</bdi>', user["username"])
    return ""


def byline(user: UserSummary | None) -> str:
    """Names a user in a title. Titles get cut, so a remote person's display name is left out."""
    if not user:
        return _("Author unavailable")
    if "@" in user["username"]:
        return f"@{shorten_handle(user['username'])}"
    return f"{user['display_name']} (@{user['username']})"


def translated_warning(tweet: TweetContent) -> str:
    """Works like `warning_of`, but the site's own warning is in the page's language."""
    return tweet["content_warning"] or (_("Sensitive") if warning_of(tweet) else "")


def muted_label(tweet: Tweet) -> SafeString:
    """Names the muted words that hide the tweet."""
    phrases = format_html_join(", ", "<bdi>{}</bdi>", zip(tweet["filtered"]))
    return _fill(_("Muted: %(words)s"), words=phrases)


def _fill(text: str, **values: SafeString) -> SafeString:
    """Escapes a translated text, and inserts HTML into it."""
    return SafeString(conditional_escape(text) % values)


def preview(tweet: Tweet) -> str:
    """Returns a plain-text summary of the tweet, or the warning that hides it."""
    if warning := translated_warning(tweet):
        return _("Content warning: %(warning)s") % {"warning": warning}
    text: str = tweet["content"] or gallery.describe_media(tweet)
    return text or (pgettext("noun", "Quote") if tweet.get("quote_of") else "")


def render_preview(tweet: Tweet, max_length: int | None = None) -> SafeString:
    """Renders `preview`. The author's words get the tweet's language, and the site's do not."""
    own_text = tweet["content_warning"] or ("" if warning_of(tweet) else tweet["content"])
    text = own_text or preview(tweet)
    html = render_unlinked(truncatechars(text, max_length) if max_length else text)
    html = conditional_escape(with_emojis(html, tweet))
    if tweet["content_warning"]:
        warning = format_html("<bdi{}>{}</bdi>", lang_attribute(tweet), html)
        return _fill(_("Content warning: %(warning)s"), warning=warning)
    if own_text and (lang := lang_attribute(tweet)):
        return format_html("<span{}>{}</span>", lang, html)
    return html


def lang_attribute(tweet: TweetContent) -> str:
    """Returns ` lang="…"`, or an empty string if the tweet has no language."""
    language = tweet.get("language")
    return format_html(' lang="{}"', language) if language else ""


def excerpt(text: str) -> str:
    """Cuts a long tweet where a page only refers to it."""
    return text if len(text) <= _EXCERPT_LENGTH else truncatechars(text, _EXCERPT_LENGTH)


def may_be_cut(content: str) -> bool:
    """Returns whether a list may cut this text on a narrow screen."""
    if content.count("\n") + 2 * len(content) // _LINE_LENGTH < _MAX_LINES:  # most tweets
        return False
    return sum(1 + measure(line) // _LINE_LENGTH for line in content.split("\n")) > _MAX_LINES


def shorten(number: int | None) -> str:
    """Formats 1234 as 1.2K, and 0 as an empty string."""
    if not number:
        return ""
    if number >= 1_000_000:
        # Translators: This abbreviates millions on a small button, as in 1.2M.
        return _("%(number)sM") % {"number": _round_to_tenths(number / 1_000_000)}
    if number >= 1_000:
        # Translators: This abbreviates thousands on a small button, as in 1.2K.
        return _("%(number)sK") % {"number": _round_to_tenths(number / 1_000)}
    return str(number)


def _round_to_tenths(number: float) -> str:
    return number_format(f"{number:.1f}".removesuffix(".0"))


def badge(number: int | None) -> str:
    return "99+" if number and number > 99 else str(number or "")


def audience(visibility: str) -> str:
    return str(_AUDIENCE_LABELS.get(visibility, PUBLIC_LABEL))
