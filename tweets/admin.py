"""Admin pages for tweets and likes. Deletion uses the same service functions as the API.

These pages omit direct messages and their likes. Reported direct messages appear on the moderation
pages instead.
"""

from collections.abc import Sequence
from datetime import timedelta

from django.contrib import admin, messages
from django.contrib.admin.views.main import ChangeList
from django.db.models import OuterRef, QuerySet, Subquery, Value
from django.db.models.functions import Coalesce
from django.http import HttpRequest
from django.utils import timezone
from django.utils.functional import lazy
from django.utils.html import format_html, format_html_join
from django.utils.text import format_lazy
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, gettext_noop, pgettext, pgettext_lazy

from common import file_urls
from common.admin import MAX_ROWS, LargeTableAdmin, format_admin_time
from common.database.index_order import newest_of
from common.errors import Unavailable
from common.ids import first_id_at, parse_id
from common.languages import format_number
from grpc_services.clients import enforcement, media, polls
from grpc_services.domain import link_previews
from grpc_services.domain.audiences import OPEN_TO_MODERATORS
from grpc_services.domain.staff_content import ContentAdmin
from tweets import permissions, services
from tweets.models import HiddenTrend, HiddenTrendingTweet, Like, Tweet, TweetQuerySet
from tweets.models.tweets import TABS
from tweets.selectors.listings import select_replies
from tweets.trends_admin import HiddenTrendAdmin, HiddenTweetAdmin

# These pages omit direct messages.
_VISIBILITY_LABELS = {
    "public": pgettext_lazy("visibility", "public"),
    "unlisted": pgettext_lazy("visibility", "unlisted"),
    "followers": pgettext_lazy("visibility", "followers"),
}

admin.site.register(HiddenTrend, HiddenTrendAdmin)
admin.site.register(HiddenTrendingTweet, HiddenTweetAdmin)


class KindFilter(admin.SimpleListFilter):
    title = gettext_lazy("kind")
    parameter_name = "kind"

    def lookups(
        self, request: HttpRequest, model_admin: admin.ModelAdmin[Tweet]
    ) -> Sequence[tuple[str, str]]:
        return [("own", _("no replies")), ("reply", _("replies"))]

    def queryset(self, request: HttpRequest, queryset: QuerySet[Tweet]) -> QuerySet[Tweet]:
        if self.value() in ("own", "reply"):
            return queryset.filter(TABS["tweets" if self.value() == "own" else "replies"])
        return queryset


class PostedFilter(admin.SimpleListFilter):
    """Filters by posting time, using the timestamp in the high bits of the id."""

    title = pgettext_lazy("filter by", "posted")
    parameter_name = "posted"

    def lookups(
        self, request: HttpRequest, model_admin: admin.ModelAdmin[Tweet]
    ) -> Sequence[tuple[str, str]]:
        return [
            ("1", _("in the last hour")),
            ("24", _("in the last day")),
            ("168", _("in the last week")),
        ]

    def queryset(self, request: HttpRequest, queryset: QuerySet[Tweet]) -> QuerySet[Tweet]:
        hours = self.value()
        if hours not in ("1", "24", "168"):
            return queryset
        return queryset.filter(id__gte=first_id_at(timezone.now() - timedelta(hours=int(hours))))


class TweetList(ChangeList):
    """A page of tweets with their authors' names, read in one call to the accounts service."""

    def get_results(self, request: HttpRequest) -> None:
        super().get_results(request)
        tweets = list(self.result_list)
        try:
            authors = enforcement.get_standings({tweet.user_id for tweet in tweets})
        except Unavailable:
            authors = {}
        for tweet in tweets:
            if author := authors.get(tweet.user_id):
                name = _("%(name)s (suspended)") if author.is_suspended else "%(name)s"
                tweet.author_name = name % {"name": author.username}
        self.result_list = tweets


@admin.register(Tweet)
class TweetAdmin(ContentAdmin):
    staff_may = permissions.STAFF_MAY["tweet"]
    list_display = (
        "author",
        "content",
        "likes",
        "replies",
        "reposts",
        "posted",
    )
    list_display_links = ("content",)
    actions = ("remove_link_previews",)
    list_filter = (KindFilter, PostedFilter)
    search_fields = ("content",)
    search_help_text = format_lazy(
        gettext_lazy(
            "The id of a post, its parent or its author, or an author's @username; other text is "
            "searched in the newest {limit} posts"
        ),
        limit=lazy(format_number, str)(MAX_ROWS),
    )
    fields = (
        "id",
        "user_id",
        "audience",
        "content_warning",
        "content",
        "attachments",
        "poll_options",
        "preview_of_link",
        "parent_id",
        "parent_url",
        "likes",
        "replies",
        "reposts",
        "posted",
    )

    @admin.display(description=gettext_lazy("Author"))
    def author(self, tweet: Tweet) -> str:
        return getattr(tweet, "author_name", _("(not known)"))

    @admin.display(description=gettext_lazy("Visibility"))
    def audience(self, tweet: Tweet) -> str:
        return str(_VISIBILITY_LABELS[tweet.visibility])

    @admin.display(description=gettext_lazy("Attachments"))
    def attachments(self, tweet: Tweet) -> str:
        items = [attachment.serialize() for attachment in media.load(tweet.media)]
        thumbnails = (
            (
                item["url"],
                item["preview_url"],
                item["alt"] or item["name"] or pgettext("kind of upload", item["kind"]),
            )
            for item in items
        )
        return format_html_join(
            " ", '<a href="{}"><img src="{}" alt="{}" height="160"></a>', thumbnails
        )

    @admin.display(description=gettext_lazy("Poll options"))
    def poll_options(self, tweet: Tweet) -> str:
        poll = polls.load(tweet.poll)
        return "\n".join(poll.options) if poll else ""

    @admin.display(description=gettext_lazy("Link preview"))
    def preview_of_link(self, tweet: Tweet) -> str:
        preview = link_previews.load(tweet.link_preview)
        if preview is None:
            return ""
        text = format_html("{}: {}<br>{}", preview.host, preview.title, preview.description)
        if preview.image_url is None:
            return text
        image_url = file_urls.for_reader(preview.image_url, is_public=True)
        return format_html('{}<br><img src="{}" alt="" height="160">', text, image_url)

    @admin.action(
        description=gettext_lazy("Remove the link previews of selected posts"),
        permissions=["delete"],
    )
    def remove_link_previews(self, request: HttpRequest, queryset: QuerySet[Tweet]) -> None:
        tweets = list(queryset)
        services.remove_previews_as_staff(
            [tweet.id for tweet in tweets], moderator=str(request.user)
        )
        for tweet in tweets:
            if tweet.link_preview:
                self.log_change(request, tweet, gettext_noop("Removed the link preview."))
        self.message_user(request, _("The selected posts have no link previews any more."))

    @admin.display(description=pgettext_lazy("time", "Posted"))
    def posted(self, tweet: Tweet) -> str:
        return format_admin_time(tweet.created_at)

    # Short column headings leave room for the content.
    @admin.display(description=gettext_lazy("Likes"))
    def likes(self, tweet: Tweet) -> int:
        return tweet.num_likes

    @admin.display(description=gettext_lazy("Replies"))
    def replies(self, tweet: Tweet) -> int:
        return tweet.num_replies

    @admin.display(description=gettext_lazy("Reposts"))
    def reposts(self, tweet: Tweet) -> int:
        return tweet.num_reposts

    def get_queryset(self, request: HttpRequest) -> TweetQuerySet:
        return Tweet.objects.tweets().filter(visibility__in=OPEN_TO_MODERATORS).order_by("-id")

    def get_changelist(self, request: HttpRequest, **kwargs: object) -> type[ChangeList]:
        return TweetList

    def get_search_results(
        self, request: HttpRequest, queryset: QuerySet[Tweet], search_term: str
    ) -> tuple[QuerySet[Tweet], bool]:
        term = search_term.strip()
        id = parse_id(term)
        if id is not None:
            return _by_id(queryset, id), False
        if term.startswith("@"):
            return self._written_by(request, queryset, term[1:]), False
        if term:
            queryset = queryset.filter(id__gte=_oldest_searched(), content__icontains=term)
        return queryset, False

    def delete_model(self, request: HttpRequest, obj: Tweet) -> None:
        services.remove_as_staff([obj.id], moderator=str(request.user))

    def delete_queryset(self, request: HttpRequest, queryset: QuerySet[Tweet]) -> None:
        services.remove_as_staff(
            list(queryset.values_list("id", flat=True)), moderator=str(request.user)
        )

    def _written_by(
        self, request: HttpRequest, queryset: QuerySet[Tweet], username: str
    ) -> QuerySet[Tweet]:
        try:
            author_id = enforcement.find_user_id(username)
        except Unavailable:
            # Translators: "accounts" is a part of the site. Say so, and leave out its name.
            self.message_user(
                request, _("accounts is down; search by the author's id"), messages.WARNING
            )
            return queryset.none()
        return newest_of(queryset, "user_id", author_id) if author_id else queryset.none()


def _by_id(queryset: QuerySet[Tweet], id: int) -> QuerySet[Tweet]:
    """Selects the tweets of the author with this id, or else that tweet and its replies.

    A single condition on author, id and parent would make PostgreSQL scan the whole table.
    """
    if newest_of(Tweet.objects.all(), "user_id", id).first():
        return newest_of(queryset, "user_id", id)
    reply_ids = select_replies(id).reverse().values_list("id", flat=True)[:MAX_ROWS]
    return queryset.filter(id__in=[id, *reply_ids])


def _oldest_searched() -> int:
    newest = Tweet.objects.order_by("-id").values_list("id", flat=True)
    return newest[MAX_ROWS - 1 : MAX_ROWS].first() or 0


@admin.register(Like)
class LikeAdmin(LargeTableAdmin):
    staff_may = permissions.STAFF_MAY["like"]
    actions = None
    list_display = fields = ("id", "post_id", "user_id", "created_at")
    search_fields = ("tweet",)
    search_help_text = gettext_lazy("The id of the post or of the user who likes it")

    @admin.display(description=gettext_lazy("Post id"))
    def post_id(self, like: Like) -> int:
        return like.tweet_id

    def get_queryset(self, request: HttpRequest) -> QuerySet[Like]:
        # This is a scalar subquery because PostgreSQL would turn NOT EXISTS into a join that reads
        # all older tweets. The condition is an inequality, so that the planner expects most likes
        # to pass, and reads them in the index's order.
        liked_tweet = Tweet.objects.filter(id=OuterRef("tweet_id"))
        hidden_tweet = liked_tweet.exclude(visibility__in=OPEN_TO_MODERATORS).values(found=Value(1))
        likes = Like.objects.alias(is_hidden=Coalesce(Subquery(hidden_tweet), Value(0)))
        return likes.exclude(is_hidden=1).order_by("-id")

    def get_search_results(
        self, request: HttpRequest, queryset: QuerySet[Like], search_term: str
    ) -> tuple[QuerySet[Like], bool]:
        term = search_term.strip()
        if not term:
            return queryset, False
        id = parse_id(term) or 0
        is_tweet = newest_of(Like.objects.all(), "tweet_id", id).first() is not None
        return newest_of(queryset, "tweet_id" if is_tweet else "user_id", id), False
