"""Writing a new tweet."""

from functools import partial
from hashlib import sha256
from urllib.parse import urlencode

from django.http import HttpResponse, JsonResponse, QueryDict
from django.shortcuts import redirect

from accounts import operations as accounts
from common.errors import OUTAGES, Invalid, NotFound, ServiceError, Unauthenticated
from common.http.multipart import takes_files
from common.text.length import MAX_CHARACTERS, measure
from hydration.shapes import Json
from tweets import operations as tweets
from web import languages, uploading
from web.cards import show_card
from web.composer import TYPED, composer
from web.pages import is_part, problems, show, signed_in
from web.polls import read_poll
from web.templating import address
from web.unsent import form_page
from web.visitors import Request, remember_locked, was_locked

_OPTIONS = 6


@takes_files
@form_page
def compose(request: Request) -> HttpResponse:
    if request.method == "POST":
        return _post(request)
    unsent = request.unsent
    said = unsent or request.GET
    is_locked = _is_locked(request)
    context = composer(
        request,
        reply_to=_find(said.get("reply"), may_be_gone=bool(unsent)),
        quoted=_find(said.get("quote"), may_be_gone=bool(unsent)),
        is_locked=is_locked,
        typed={name: said.get(name, "") for name in TYPED if name in said},
    )
    context |= uploading.show_again(unsent, uploading.list_attached(unsent))
    context["poll"] = read_poll(unsent)
    template = "compose_dialog.html" if is_part(request) else "compose.html"
    response = show(request, template, **context)
    remember_locked(response, is_locked)
    return response


@signed_in
def lengths(request: Request) -> HttpResponse:
    """The length of each word, for the counter. A POST keeps the words out of logs."""
    words = request.POST.get("words", "")
    if len(words) > MAX_CHARACTERS:
        raise Invalid(f"words: must be at most {MAX_CHARACTERS} characters long")
    return JsonResponse({"lengths": [measure(word) for word in words.split(" ")]})


@signed_in
def complete(request: Request) -> HttpResponse:
    """Options for the composer: people who begin with `@al`, or hashtags that begin with `#sn`."""
    text = request.GET.get("text", "")
    sign, name = text[:1], text[1:]
    return show(
        request,
        "options.html",
        people=accounts.search_people(name, limit=_OPTIONS)["users"]
        if sign == "@" and name
        else (),
        tags=tweets.search_tags(name, limit=_OPTIONS)["names"] if sign == "#" and name else (),
    )


def _post(request: Request) -> HttpResponse:
    """Answers with the new card, or goes to its page. A refused text is shown again.

    The key of the page and all that was typed make the key of the tweet. So a form that is sent
    twice posts once, also if the first answer was an error, and a changed text is another tweet.
    """
    said = request.POST
    typed: Json = {name: said.get(name, "") for name in TYPED}
    attached = uploading.list_attached(said)
    try:
        uploading.attach_files(request, attached)
        uploading.describe(attached)
        media_ids = [one["id"] for one in attached]
        post = partial(tweets.reply, said["reply"]) if said.get("reply") else tweets.post
        tweet = post(
            content=typed["content"],
            quote_of=said.get("quote"),
            visibility=typed["visibility"] or None,
            content_warning=typed["content_warning"].strip() or None,
            language=typed["language"] or None,
            media_ids=media_ids or None,
            poll=read_poll(said),
            sensitive=True if media_ids and typed["sensitive"] else None,
            idempotency_key=_find_key(said, media_ids),
        )["tweet"]
    except Unauthenticated:
        raise
    except ServiceError as error:
        if is_part(request):
            raise
        if "key" in said:
            typed["key"] = said["key"]
        context = composer(
            request,
            reply_to=_find(said.get("reply"), may_be_gone=True),
            quoted=_find(said.get("quote"), may_be_gone=True),
            typed=typed,
        )
        context |= uploading.show_again(said, attached)
        context["poll"] = read_poll(said)
        errors = problems(error, "content")
        return show(request, "compose.html", status=422, errors=errors, **context)
    response = _show_posted(request, tweet)
    languages.remember(response, typed["language"])
    if not typed["visibility"] and tweet["visibility"] == "followers" and not tweet["parent_id"]:
        remember_locked(response, True)
    return response


def _show_posted(request: Request, tweet: Json) -> HttpResponse:
    if is_part(request):  # only a thread shows a new reply at once
        among = "thread" if tweet["parent_id"] else ""
        return HttpResponse(show_card(tweet, viewer_id=request.viewer_id, among=among))
    return redirect(address(tweet))


def _is_locked(request: Request) -> bool:
    try:
        return bool(accounts.get_user(str(request.viewer_id))["user"]["locked"])
    except Unauthenticated:
        raise
    except (ServiceError, *OUTAGES):  # people can write while accounts is down
        return was_locked(request)


def _find_key(said: QueryDict, media_ids: list[str]) -> str | None:
    """Scripts send line breaks as LF, browsers as CRLF. A picture counts by its id alone."""
    fields = [pair for pair in said.items() if not pair[0].startswith(("file_", "alt_", "media_"))]
    text = urlencode(fields).replace("%0D%0A", "%0A") + ",".join(media_ids)
    return sha256(text.encode()).hexdigest() if said.get("key") else None


def _find(tweet_id: str | None, *, may_be_gone: bool = False) -> Json | None:
    try:
        return tweets.get_thread(tweet_id, limit=1)["tweet"] if tweet_id else None
    except NotFound:
        if may_be_gone:
            return None
        raise
