"""Checks the recipients of a direct message before it is written."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace

from django.conf import settings
from django.utils.translation import gettext as _

from common.chat_ids import chat_id_of
from common.errors import Invalid
from common.fediverse.handles import is_foreign
from common.field_errors import name_field
from common.text.mentions import find_at_words
from grpc_services.clients import federation
from grpc_services.clients.contacts import Contact, get_contacts
from grpc_services.clients.tweets import MENTIONED, Tweet
from tweets import permissions
from tweets.rules import consent
from tweets.selectors.chats import find_writers


def check_recipient_list(
    recipient_ids: Sequence[int], *, author_id: int, visibility: str | None
) -> None:
    """Validates `recipient_ids` as far as is possible without calling another service."""
    if visibility and visibility != MENTIONED:
        # Only programs get this error.
        raise Invalid.of_field("visibility", f"must be {MENTIONED} beside recipient_ids")
    for index, id in enumerate(recipient_ids):
        if id == author_id:
            raise Invalid.of_field(f"recipient_ids[{index}]", _("must be somebody else"))
        if id in recipient_ids[:index]:
            raise Invalid.of_field(f"recipient_ids[{index}]", _("must not be in the list twice"))


def check_addressed(message: Tweet, recipient_ids: Sequence[int]) -> None:
    """Checks a direct message with explicit recipients. The error lists all unreachable users."""
    if (message.parent_user_id or message.user_id) not in (message.user_id, *recipient_ids):
        raise Invalid.of_field("recipient_ids", _("must include the author of the answered tweet"))
    contacts = get_contacts(message.recipient_ids, viewer_id=message.user_id)
    if unreachable_ids := _find_unreachable_recipients(message, contacts):
        names = [
            f"recipient_ids[{i}]" for i, id in enumerate(recipient_ids) if id in unreachable_ids
        ]
        # The error is the same whatever the reason, so that the sender does not learn of a block or
        # a suspension.
        problem = _("cannot get this message")
        raise Invalid(name_field(names[0], problem), fields={name: [problem] for name in names})
    check_sharing(message, contacts)


def check_mentioned(message: Tweet, *, known_ids: Collection[int] = ()) -> None:
    """Checks a direct message whose recipients are the users that its text mentions.

    `known_ids` are the users who could read it before an edit.
    """
    check_hosts(message)
    contacts = get_contacts(message.recipient_ids, viewer_id=message.user_id)
    if unreachable_ids := _find_unreachable_recipients(message, contacts, known_ids):
        handles = (
            f"@{mention.username}"
            for mention in message.entities.mentions
            if mention.user_id in unreachable_ids
        )
        if handle := next(handles, None):
            problem = _("%(handle)s cannot get this message") % {"handle": handle}
        else:
            problem = _("the author of the answered tweet cannot get this message")
        raise Invalid.of_field("content", problem)
    check_sharing(message, contacts)


def check_hosts(message: Tweet) -> None:
    """Refuses a handle of another site that is no mention, because it would get no message."""
    mention_starts = {mention.start for mention in message.entities.mentions}
    for word in find_at_words(message.content, is_restricted=True, with_attached=True):
        if not is_foreign(word) or word.start in mention_starts:
            continue
        problem = _("%(handle)s is on another site, and cannot get this message")
        if settings.FEDERATES:
            consent.check_message(message)
            problem = _(
                "%(handle)s cannot get this message; check the handle, and look it up first"
            )
        handle = message.content[word.start : word.end]
        raise Invalid.of_field("content", problem % {"handle": handle})


def check_sharing(message: Tweet, contacts: Mapping[int, Contact]) -> None:
    """Checks everybody's consent if one of the recipients, who are the `contacts`, is remote."""
    if any(contact.is_remote for contact in contacts.values()):
        consent.check_message(message, contacts.keys())


def check_documents(tweet: Tweet) -> None:
    """Refuses a direct message with a document to a remote person, who cannot log in to get it."""
    if tweet.visibility == MENTIONED and any(item.kind == "file" for item in tweet.media):
        contacts = get_contacts(tweet.recipient_ids, viewer_id=tweet.user_id)
        if any(contact.is_remote for contact in contacts.values()):
            problem = _("a document cannot be sent to somebody on another server")
            raise Invalid.of_field("media_ids", problem)


def find_unreachable(contacts: Mapping[int, Contact], chat_id: int) -> set[int]:
    """Returns the chat's members who cannot receive a direct message from the sender.

    `contacts` must have been loaded with the sender as the viewer.
    """
    needs_writers = any(contact.refuses_new_chats for contact in contacts.values())
    writers = find_writers(chat_id) if needs_writers else set()
    return {
        id
        for id, contact in contacts.items()
        if not permissions.send_message.allows(recipient=contact, has_written=id in writers)
    }


def find_undeliverable(contacts: Mapping[int, Contact]) -> set[int]:
    """Returns the remote contacts to whom the rules for hosts let this site send nothing.

    This concerns only the messages of members. It makes no call unless a contact is remote.
    """
    remote_ids = [id for id, contact in contacts.items() if contact.is_remote]
    return federation.find_undeliverable(remote_ids) if remote_ids and settings.FEDERATES else set()


def _find_unreachable_recipients(
    message: Tweet, current_contacts: Mapping[int, Contact], known_ids: Collection[int] = ()
) -> set[int]:
    # An edit may keep an existing recipient who has since been suspended, or whose host is no
    # longer allowed. It still must not start a chat with a user who refuses new chats.
    contacts = {
        id: replace(contact, is_gone=False) if id in known_ids else contact
        for id, contact in current_contacts.items()
    }
    new_contacts = {id: contact for id, contact in contacts.items() if id not in known_ids}
    chat_id = chat_id_of([message.user_id, *message.recipient_ids])
    return find_unreachable(contacts, chat_id) | find_undeliverable(new_contacts)
