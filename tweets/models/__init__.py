from tweets.models.chats import ChatMember, ChatMute, ChatTweet
from tweets.models.drafts import AddressedDraft, Draft, DraftMedia
from tweets.models.moderation import HiddenTrend, HiddenTrendingTweet, SensitiveMark
from tweets.models.origins import Origin
from tweets.models.polls import OpenPoll, Vote
from tweets.models.recounts import Recount
from tweets.models.tweets import (
    Bookmark,
    Completion,
    Gap,
    IdempotencyKey,
    Like,
    Marked,
    Pin,
    ThreadMute,
    Tweet,
    TweetMedia,
    TweetQuerySet,
    TweetTag,
    TweetVersion,
)
