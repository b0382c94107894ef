"""The writes of tweets, with the events that they publish.

All writers lock rows in one order, so they cannot deadlock: tweets before their likes and reposts,
and several tweets with `Tweet.objects.lock`. Code that writes likes or reposts holds the tweet's
lock, which keeps the tweet's counters exact.
"""

from tweets.services.attachments import refresh_media
from tweets.services.backfill import backfill_tweets, complete_old_tweets
from tweets.services.chats import (
    file_in_chats,
    hide_chat,
    mark_chat_read,
    mark_chat_unread,
    mute_chat,
)
from tweets.services.counters import repair_counters
from tweets.services.deletion import (
    allow_import,
    delete_dependent_rows,
    delete_tweet,
    publish_next_removals,
    remove_likes,
    remove_reposts,
    remove_tweets,
    remove_user,
    remove_user_batch,
)
from tweets.services.editing import edit_tweet
from tweets.services.group_pins import pin_in_group, unpin_in_group
from tweets.services.hidden_trends import (
    hide_trend,
    hide_trending_tweet,
    unhide_trending_tweets,
    unhide_trends,
)
from tweets.services.likes import like, unlike
from tweets.services.link_previews import (
    remove_own_preview,
    remove_previews,
    request_previews,
    store_previews,
)
from tweets.services.marks import (
    bookmark,
    mute_thread,
    pin,
    remove_bookmark,
    unmute_thread,
    unpin,
)
from tweets.services.moderation import (
    mark_sensitive,
    remove_as_staff,
    remove_for_moderator,
    remove_previews_as_staff,
)
from tweets.services.polls import end_polls, remove_votes, repair_polls, vote, withdraw_vote
from tweets.services.posting import post_tweet, prune_idempotency_keys, reply
from tweets.services.reposts import repost, undo_repost
