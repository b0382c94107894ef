"""Serializers validate requests, and describe responses for the OpenAPI schema."""

from tweets.serializers.chats import (
    ChatAnswer,
    ChatChangesBody,
    ChatLookupQuery,
    ChatsAnswer,
    OneChatAnswer,
    ReadChatBody,
    UnreadChatsAnswer,
)
from tweets.serializers.drafts import (
    DraftAnswer,
    DraftChangesBody,
    DraftsAnswer,
    PostedAnswer,
    ScheduleBody,
    ScheduledAnswer,
    ScheduledQuery,
    ThreadBody,
)
from tweets.serializers.listings import (
    BookmarksAnswer,
    BookmarksQuery,
    HashtagQuery,
    LinkedTweetsQuery,
    OwnTweetsAnswer,
    ProfileQuery,
    ProfileTweetsAnswer,
    PublicQuery,
    QuotesAnswer,
    TweetLookupAnswer,
    TweetLookupQuery,
    TweetsAnswer,
)
from tweets.serializers.tags import (
    FoundTagsAnswer,
    TagNamesAnswer,
    TagNamesQuery,
    TagsQuery,
    TagUsesQuery,
    TrendsAnswer,
)
from tweets.serializers.tweets import (
    VERSION,
    BookmarkBody,
    DeleteQuery,
    DetachBody,
    EditBody,
    MentionsBody,
    MessageAnswer,
    PeopleAnswer,
    PolicyBody,
    PostBody,
    RepostAnswer,
    TakenBackAnswer,
    ThreadAnswer,
    ThreadQuery,
    TweetAnswer,
    TweetIdQuery,
    VersionsAnswer,
    VoteBody,
    VotersAnswer,
)
