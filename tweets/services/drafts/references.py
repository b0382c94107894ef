"""Records the tweets and users that drafts need. Only a site that federates prunes any."""

from collections.abc import Iterable

from django.conf import settings

from tweets.models import Draft, DraftReference
from tweets.services.drafts import handles


def record(draft: Draft) -> None:
    if settings.FEDERATION == "off":
        return
    forget([draft.id])
    ids = (
        draft.reply_to,
        *(post.get("quote_of") for post in draft.parts),
        *(draft.recipient_ids or ()),
        *handles.get_owners(draft).values(),
    )
    DraftReference.objects.bulk_create(
        DraftReference(draft_id=draft.id, target_id=int(id)) for id in set(ids) if id
    )


def forget(draft_ids: Iterable[int]) -> None:
    if settings.FEDERATION != "off":
        DraftReference.objects.filter(draft_id__in=draft_ids).delete()
