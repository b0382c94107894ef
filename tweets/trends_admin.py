"""The admin's lists of the hashtags and tweets that moderators keep out of the trends."""

from typing import TYPE_CHECKING, Any

from django import forms
from django.contrib import admin
from django.db.models import Model, OuterRef, QuerySet, Subquery
from django.http import HttpRequest, HttpResponse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, pgettext_lazy

from common.admin import LargeTableAdmin
from common.errors import NotFound
from common.ids import parse_id, possible_tweet_ids
from common.text.tags import require_hashtag
from common.text.tweet_urls import parse_tweet_url
from grpc_services.domain.constants import PUBLIC
from tweets import permissions, services
from tweets.models import HiddenTrend, HiddenTrendingTweet, Tweet

if TYPE_CHECKING:
    from django_stubs_ext import StrOrPromise


# Keeps a folded hashtag within the size of an entry of PostgreSQL's index.
_MAX_BYTES = 2000


class HiddenTrendForm(forms.ModelForm):  # type: ignore[type-arg]
    tag = forms.CharField(
        label=gettext_lazy("Hashtag"),
        help_text=gettext_lazy(
            "It leaves the trends in every spelling. Its posts and its page stay."
        ),
    )

    def clean_tag(self) -> str:
        try:
            tag = require_hashtag(self.cleaned_data["tag"].lstrip("#\uff03"))
        except NotFound:
            raise forms.ValidationError(_("Enter one hashtag, such as #snow.")) from None
        if len(tag.encode()) > _MAX_BYTES:
            raise forms.ValidationError(_("This hashtag is too long."))
        if HiddenTrend.objects.filter(tag=tag).exists():
            raise forms.ValidationError(_("This hashtag is kept out of the trends already."))
        return tag


class HiddenTweetForm(forms.ModelForm):  # type: ignore[type-arg]
    id = forms.CharField(
        label=pgettext_lazy("noun", "Post"),
        help_text=gettext_lazy("Its URL or its id. The post stays everywhere else."),
    )

    def clean_id(self) -> int:
        text = self.cleaned_data["id"]
        entered_id = url.tweet_id if (url := parse_tweet_url(text)) else parse_id(text)
        public_tweets = Tweet.objects.tweets().filter(visibility=PUBLIC)
        ids = possible_tweet_ids(entered_id) if entered_id else ()
        id = next((id for id in ids if public_tweets.filter(id=id).exists()), None)
        if id is None:
            raise forms.ValidationError(_("Enter the URL or the id of a public post."))
        if HiddenTrendingTweet.objects.filter(id=id).exists():
            raise forms.ValidationError(_("This post is kept out of the trends already."))
        return id


class TrendExclusionAdmin(LargeTableAdmin):
    """A list to which moderators add, and from which they delete."""

    list_title: StrOrPromise
    list_subtitle: StrOrPromise
    add_title: StrOrPromise
    list_display_links = None

    def changelist_view(
        self, request: HttpRequest, extra_context: dict[str, Any] | None = None
    ) -> HttpResponse:
        headings = {"title": self.list_title, "subtitle": self.list_subtitle}
        return super().changelist_view(request, headings)

    def add_view(
        self, request: HttpRequest, form_url: str = "", extra_context: dict[str, Any] | None = None
    ) -> HttpResponse:
        context = {"title": self.add_title, "show_save_and_continue": False}
        return super().add_view(request, form_url, context)

    def has_module_permission(self, request: HttpRequest) -> bool:
        return self._is_allowed(request, "view")

    def has_view_permission(self, request: HttpRequest, obj: Model | None = None) -> bool:
        return self._is_allowed(request, "view")

    def has_add_permission(self, request: HttpRequest) -> bool:
        return self._is_allowed(request, "add")

    def has_delete_permission(self, request: HttpRequest, obj: Model | None = None) -> bool:
        return self._is_allowed(request, "delete")

    def _is_allowed(self, request: HttpRequest, action: str) -> bool:
        return action in self.staff_may and request.user.has_perm(
            permissions.HIDE_TRENDS_PERMISSION
        )


class HiddenTrendAdmin(TrendExclusionAdmin):
    staff_may = permissions.STAFF_MAY["hiddentrend"]
    list_title = gettext_lazy("Hashtags kept out of trends")
    list_subtitle = gettext_lazy("Delete a hashtag from this list to let it trend again.")
    add_title = gettext_lazy("Keep a hashtag out of trends")
    form = HiddenTrendForm

    def save_model(self, request: HttpRequest, obj: HiddenTrend, form: Any, change: bool) -> None:
        obj.id = services.hide_trend(obj.tag, moderator=request.user.get_username()).id

    def delete_model(self, request: HttpRequest, obj: HiddenTrend) -> None:
        services.unhide_trends([obj.id], moderator=request.user.get_username())

    def delete_queryset(self, request: HttpRequest, queryset: QuerySet[HiddenTrend]) -> None:
        ids = list(queryset.values_list("id", flat=True))
        services.unhide_trends(ids, moderator=request.user.get_username())


class HiddenTweetAdmin(TrendExclusionAdmin):
    staff_may = permissions.STAFF_MAY["hiddentrendingtweet"]
    list_title = gettext_lazy("Posts kept out of trends")
    list_subtitle = gettext_lazy("Delete a post from this list to let it trend again.")
    add_title = gettext_lazy("Keep a post out of trends")
    form = HiddenTweetForm
    list_display = ("id", "content")

    @admin.display(description=gettext_lazy("Content"))
    def content(self, row: HiddenTrendingTweet) -> str:
        text: str | None = getattr(row, "text", None)
        if text is None:
            return _("(deleted)")
        return text or _("(no text)")

    def get_queryset(self, request: HttpRequest) -> QuerySet[HiddenTrendingTweet]:
        texts = Tweet.objects.filter(id=OuterRef("id")).values("content")
        return HiddenTrendingTweet.objects.annotate(text=Subquery(texts)).order_by("-id")

    def save_model(
        self, request: HttpRequest, obj: HiddenTrendingTweet, form: Any, change: bool
    ) -> None:
        services.hide_trending_tweet(obj.id, moderator=request.user.get_username())

    def delete_model(self, request: HttpRequest, obj: HiddenTrendingTweet) -> None:
        services.unhide_trending_tweets([obj.id], moderator=request.user.get_username())

    def delete_queryset(
        self, request: HttpRequest, queryset: QuerySet[HiddenTrendingTweet]
    ) -> None:
        ids = list(queryset.values_list("id", flat=True))
        services.unhide_trending_tweets(ids, moderator=request.user.get_username())
