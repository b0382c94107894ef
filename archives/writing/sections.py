"""The sections of an archive. Each is a file `<name>.jsonl`, and HTML pages that show it."""

from typing import NamedTuple

from django.conf import settings


class Section(NamedTuple):
    service: str
    name: str  # a key of that service's `OWN_DATA`
    title: str
    needs_federation: bool = False


SECTIONS = (
    Section("tweets", "tweets", "Posts and replies"),
    Section("tweets", "messages", "Messages that you sent"),
    Section("tweets", "received_messages", "Messages that you received"),
    Section("tweets", "drafts", "Drafts"),
    Section("tweets", "scheduled", "Scheduled posts"),
    Section("tweets", "reposts", "Reposts"),
    Section("tweets", "likes", "Likes"),
    Section("tweets", "bookmarks", "Bookmarks"),
    Section("tweets", "votes", "Polls that you voted in"),
    Section("tweets", "pins", "Pinned posts"),
    Section("tweets", "auto_deletion", "Your rule for automatic deletion"),
    Section("accounts", "following", "Following"),
    Section("accounts", "followers", "Followers"),
    Section("accounts", "follow_requests", "Follow requests that you sent"),
    Section("accounts", "hashtags", "Followed hashtags"),
    Section("accounts", "featured_hashtags", "Featured hashtags"),
    Section("accounts", "lists", "Lists"),
    Section("accounts", "groups", "Groups that you are in"),
    Section("accounts", "notes", "Notes about people"),
    Section("accounts", "blocks", "Blocked accounts"),
    Section("accounts", "domain_blocks", "Blocked servers", needs_federation=True),
    Section("accounts", "mutes", "Muted accounts"),
    Section("accounts", "muted_words", "Muted words"),
    Section("accounts", "muted_word_groups", "Groups of muted words"),
    Section("tweets", "muted_threads", "Muted threads"),
    Section("tweets", "muted_chats", "Muted chats"),
    Section("accounts", "apps", "Apps that may use your account"),
    Section("accounts", "app_settings", "Settings for apps"),
    Section("notifications", "push_devices", "Devices that get push notifications"),
    Section("notifications", "mail_settings", "E-mail about unread notifications"),
    Section("notifications", "notification_policy", "Your filter for notifications"),
    Section("notifications", "accepted_senders", "Accounts whose notifications you accepted"),
    Section("moderation", "reports", "Reports that you sent"),
    Section("moderation", "moderation", "Moderators' actions and your appeals"),
    Section("media", "media", "Pictures and videos"),
)


def list_sections() -> list[Section]:
    """Returns the sections that this site exports."""
    has_federation = settings.FEDERATION != "off"
    return [section for section in SECTIONS if has_federation or not section.needs_federation]
