"""The mailed links that each let one member answer one poll. They start no session."""

from typing import NamedTuple

from django.conf import settings
from django.core import signing
from django.utils.translation import gettext as _

from common.errors import Invalid
from common.tokens.fingerprints import fingerprint_of

_SALT = "vote_links"


class VoteLink(NamedTuple):
    user_id: int
    tweet_id: int
    epoch: int  # of the member's sessions, so that logging out everywhere ends the link
    email_fingerprint: str
    question: str  # a digest of the post as the mail has it

    def is_for(self, email: str) -> bool:
        return self.email_fingerprint == fingerprint_of(email, salt=_SALT)


def make_vote_url(*, user_id: int, tweet_id: int, epoch: int, email: str, question: str) -> str:
    link = VoteLink(user_id, tweet_id, epoch, fingerprint_of(email, salt=_SALT), question)
    return f"{settings.SITE_URL}/answer?link={signing.Signer(salt=_SALT).sign_object(link)}"


def read_vote_link(link: str) -> VoteLink:
    """Raises `Invalid`. A link has no lifetime of its own, because it ends with its poll."""
    try:
        return VoteLink(*signing.Signer(salt=_SALT).unsign_object(link))
    except signing.BadSignature:
        raise refused_link_error() from None


def refused_link_error() -> Invalid:
    """It is the same for every cause, because a stranger may hold the link."""
    return Invalid.of_field("link", _("no longer works; log in to answer"))
