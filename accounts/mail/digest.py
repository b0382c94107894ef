"""The weekly digest. It is composed when it is sent, as its recipient may read the posts then."""

from collections import Counter
from collections.abc import Callable, Iterator, Mapping
from functools import partial

import orjson
from django.conf import settings
from django.utils import timezone
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from accounts.mail import texts
from accounts.mail.broadcast import format_warning
from accounts.mail.delivery import Outcome
from accounts.models import QueuedMail, SiteProfile, User
from accounts.selectors.broadcasts import DIGEST_PERIOD, select_digest_readers
from accounts.selectors.groups import list_own
from common.ids import first_id_at
from common.text.cutting import cut
from common.text.invisible import to_line
from common.tokens.unsubscribe_links import DIGEST, make_unsubscribe_url
from grpc_services.clients.groups import Group, list_for_digest
from hydration.filters import apply_filters
from hydration.read import load
from operations.json_types import Tweet, warning_of

KIND = "digest"
_MAX_POSTS, _MAX_LENGTH = 10, 200

type Groups = Mapping[str, Group]  # by id


def prepare(mail: QueuedMail) -> Callable[[], Outcome] | None:
    """Returns a function that sends the mail, or None if it is unwanted or would be empty."""
    user = select_digest_readers().filter(id=mail.user_id or 0).first()
    if user is None:
        return None
    groups = {str(group.id): group for group in list_own(user.id)}
    posts = _list_posts(user.id, groups)
    return partial(_send, user, posts, groups) if posts else None


def _list_posts(user_id: int, groups: Groups) -> list[Tweet]:
    """Leaves out a post with a muted word even if pages only fold it, which a mail cannot do."""
    now = timezone.now()
    since = max(SiteProfile.objects.get().digest_since or now, now - DIGEST_PERIOD)
    # Closed groups are listed apart, so that their posts do not displace those that can be quoted.
    closed_ids = {group.id for group in groups.values() if group.is_closed}
    open_ids, after_id = {group.id for group in groups.values()} - closed_ids, first_id_at(since)
    ids = list_for_digest(open_ids, with_public=True, after_id=after_id)
    ids += list_for_digest(closed_ids, with_public=False, after_id=after_id)
    tweets = [
        tweet
        for tweet in load(ids, viewer_id=user_id)
        if tweet.is_visible and tweet.is_listed and tweet.left_out_until <= now.timestamp()
    ]
    filtered = apply_filters(tweets, "home", viewer_id=user_id)
    posts = (orjson.loads(tweet.json) for tweet in filtered)
    return [post for post in posts if "filtered" not in post and post["user_id"] != str(user_id)]


def _send(user: User, posts: list[Tweet], groups: Groups) -> Outcome:
    with texts.in_language_of(user.id):
        return texts.send(
            KIND,
            email=user.email,
            username=user.username,
            text="\n\n".join(_list_paragraphs(posts, groups)),
            unsubscribe_url=make_unsubscribe_url(user.id, DIGEST),
        )


def _list_paragraphs(posts: list[Tweet], groups: Groups) -> Iterator[str]:
    """A closed group gives only its name and a count."""
    closed_ids = {id for id, group in groups.items() if group.is_closed}
    counts = Counter(post["group_id"] for post in posts if post.get("group_id") in closed_ids)
    for id, num in counts.items():
        text = ngettext("%(group)s: %(num)s new post", "%(group)s: %(num)s new posts", num)
        line = text % {"group": groups[id].name, "num": num}
        yield f"{line}\n{settings.SITE_URL}/g/{groups[id].slug}"
    open_posts = [post for post in posts if post.get("group_id") not in closed_ids]
    open_posts.sort(key=lambda post: -post["num_replies"] - post["num_likes"])
    for post in open_posts[:_MAX_POSTS]:
        heading = _format_heading(post, groups.get(post.get("group_id", "")))
        yield f"{heading}\n{_quote(post)}\n{settings.SITE_URL}/t/{post['id']}"


def _format_heading(post: Tweet, group: Group | None) -> str:
    name = to_line(post["author"]["display_name"]) if post["author"] else ""
    heading = _("%(name)s wrote in %(group)s:") if group else _("%(name)s wrote:")
    return heading % {"name": name, "group": group and group.name}


def _quote(post: Tweet) -> str:
    if warning_of(post):
        return format_warning(post["content_warning"])
    names = "" if post["sensitive"] else " ".join(item["name"] for item in post["media"])
    return cut(to_line(post["content"] or names), _MAX_LENGTH) or _("The post has no text.")
