"""Read queries of the tweets service. Their number does not grow with the batch or page size."""

from tweets.selectors.drift import (
    Counter,
    count_tweets,
    counter_drift,
    find_counter_drift,
    find_parent_authors,
    hashtag_drift,
    thread_drift,
)
from tweets.selectors.listings import (
    find_ids_by_media,
    get_author_id,
    list_bookmarked_ids,
    list_reply_ids,
    pinned_by,
)
from tweets.selectors.polls import find_choices, list_voter_ids
from tweets.selectors.readable import get_readable, get_readable_tweet, reveal_blocked_messages
from tweets.selectors.reading import (
    find_marked,
    find_marks,
    find_root_ids,
    find_tweet,
    get_tweet,
    get_tweets,
    get_visible_tweet,
    list_tweets,
)
from tweets.selectors.tags import find_tags
from tweets.selectors.threads import (
    find_ancestors,
    find_involved_ids,
    find_thread_mutes,
    find_undone,
    get_thread_position,
    list_involved_ids,
    list_reactors,
)
from tweets.selectors.timelines import list_entries
from tweets.selectors.versions import list_versions
