"""The sections of an archive. Each is a file `<name>.jsonl`, and pages that show it."""

from typing import NamedTuple


class Part(NamedTuple):
    service: str
    name: str  # in that service's `OWN_DATA`
    title: str


PARTS = (
    Part("tweets", "tweets", "Tweets and replies"),
    Part("tweets", "messages", "Messages that you sent"),
    Part("tweets", "received_messages", "Messages that you received"),
    Part("tweets", "drafts", "Drafts"),
    Part("tweets", "scheduled", "Scheduled tweets"),
    Part("tweets", "reposts", "Reposts"),
    Part("tweets", "likes", "Likes"),
    Part("tweets", "bookmarks", "Bookmarks"),
    Part("tweets", "votes", "Polls that you voted in"),
    Part("tweets", "pins", "Pinned tweets"),
    Part("accounts", "following", "Following"),
    Part("accounts", "followers", "Followers"),
    Part("accounts", "follow_requests", "Follow requests that you sent"),
    Part("accounts", "hashtags", "Followed hashtags"),
    Part("accounts", "featured_hashtags", "Featured hashtags"),
    Part("accounts", "lists", "Lists"),
    Part("accounts", "notes", "Notes about people"),
    Part("accounts", "blocks", "Blocked accounts"),
    Part("accounts", "mutes", "Muted accounts"),
    Part("accounts", "muted_words", "Muted words"),
    Part("accounts", "muted_word_groups", "Groups of muted words"),
    Part("tweets", "muted_threads", "Muted threads"),
    Part("tweets", "muted_chats", "Muted chats"),
    Part("accounts", "apps", "Apps that may use your account"),
    Part("accounts", "app_settings", "Settings for apps"),
    Part("notifications", "push_devices", "Devices that get push notifications"),
    Part("notifications", "notification_policy", "Your filter for notifications"),
    Part("notifications", "accepted_senders", "Accounts whose notifications you accepted"),
    Part("moderation", "reports", "Reports that you sent"),
    Part("moderation", "moderation", "Moderators' actions and your appeals"),
    Part("media", "media", "Pictures and videos"),
)
