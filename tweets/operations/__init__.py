"""The API's operations on tweets: see `operations.declaring`."""

from tweets.operations.auto_deletion import (
    end_auto_deletion,
    get_auto_deletion,
    get_deletion_start,
    preview_auto_deletion,
    set_auto_deletion,
)
from tweets.operations.chats import (
    change_conversation,
    count_unread_conversations,
    find_conversation,
    get_conversation,
    list_conversations,
    mark_conversation_read,
)
from tweets.operations.controls import change_policy, detach_quote, leave_quote
from tweets.operations.details import (
    get_context,
    get_history,
    list_likes,
    list_quotes,
    list_reposts,
)
from tweets.operations.drafts import (
    change_draft,
    delete_draft,
    get_draft,
    list_drafts,
    list_scheduled,
    post_draft,
    post_thread,
    save_draft,
    schedule,
)
from tweets.operations.home import list_beyond_feed
from tweets.operations.linked import look_up_linked
from tweets.operations.listings import (
    count_tag_uses,
    get_tag_histories,
    list_bookmarks,
    list_liked,
    list_of_hashtag,
    list_of_user,
    list_public,
    list_public_of_user,
    list_trending_tweets,
    list_trends,
    look_up_tweets,
    name_tags,
    search_tags,
)
from tweets.operations.mailed_votes import read_mailed_poll, vote_in_mailed_poll
from tweets.operations.marks import (
    bookmark,
    like,
    mute_thread,
    pin,
    pin_in_group,
    remove_bookmark,
    remove_link_preview,
    repost,
    undo_repost,
    unlike,
    unmute_thread,
    unpin,
    unpin_in_group,
)
from tweets.operations.polls import find_remote_votes, list_voters, vote, withdraw_vote
from tweets.operations.tweets import (
    delete,
    edit,
    find_mentioned,
    get_preview_choice,
    get_thread,
    list_own,
    post,
    reply,
)
