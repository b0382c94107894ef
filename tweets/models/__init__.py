from tweets.models.auto_deletion import AutoDeletion
from tweets.models.chats import ChatMember, ChatMute, ChatTweet
from tweets.models.closed_threads import ClosedThread
from tweets.models.drafts import Draft, DraftMedia, DraftReference
from tweets.models.marks import Bookmark, Marked, Pin, ThreadMute
from tweets.models.moderation import HiddenTrend, HiddenTrendingTweet, SensitiveMark
from tweets.models.origins import Origin
from tweets.models.polls import OpenPoll, Vote
from tweets.models.recounts import Recount
from tweets.models.remote import RemoteTweet
from tweets.models.tweets import (
    Completion,
    Gap,
    IdempotencyKey,
    Like,
    Tweet,
    TweetMedia,
    TweetQuerySet,
    TweetTag,
    TweetVersion,
)
