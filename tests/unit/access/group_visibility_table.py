"""The tweets of groups that a viewer may see and act on. `visibility_table` explains the form.

A cell has one character for each of four groups:

1. a closed group that the viewer leads,
2. an open group of which the viewer is no member,
3. a closed group that the viewer has left,
4. a closed group that the viewer does not belong to.

`g` means that the tweet is shown, or that the action succeeds. `?` is the status 422.
"""

TABLE = """
self follower requested stranger mentioned muted muting blocked blocking suspended anonymous

gg-- gg--     gg--      gg--     gg--      gg--  gg--   ----    ----     ----      ----
    GET    /tweet/<tweet_id>
    GET    /tweet/<tweet_id>: ancestors
    GET    /tweet/<tweet_id>: above
    GET    /tweet/<tweet_id>/history
    GET    /tweets
    tweets.Calls/tweets.get_readable
    GET    /tweet/<tweet_id>: by the id of a repost
    GET    /tweet/<tweet_id>: replies
    GET    /tweet/<tweet_id>: below
    GET    /tweet/<tweet_id>/likes
    GET    /tweet/<tweet_id>/reposts
    GET    /tweet/<tweet_id>/quotes
    GET    /tweet/<tweet_id>/quotes: of another tweet
    GET    /tweets: by the ids of reposts
    GET    /users/<name>/tweets: pinned
    GET    /users/<name>/tweets: reposts

---- ----     ----      ----     ----      ----  ----   ----    ----     ----      ----
    GET    /tweet/<tweet_id>: quoted
    GET    /users/<name>/tweets
    GET    /users/<name>/tweets: media
    GET    /users/<name>/tweets/public
    GET    /public
    GET    /trends/tweets
    GET    /tags/<tag>/tweets
    tweet_service.Tweet/GetAuthorTweets
    tweets.Calls/tweets.list_entries
    tweets.Calls/public_entries.get_author_ids

gg-- gg--     gg--      gg--     gg--      gg--  gg--   ----    ----     ----      401
    GET    /users/me/notifications
    GET    /users/me/notifications/requests
    GET    /users/me/notifications/requests/<request_id>
    POST   /tweet/<tweet_id>/like
    POST   /tweet/<tweet_id>/bookmark
    POST   /tweet/<tweet_id>/mute
    DELETE /tweet/<tweet_id>/vote
    GET    /tweet/<tweet_id>/voters
    GET    /search

# Only members write.
g!-- g!--     g!--      g!--     g!--      g!--  g!--   ----    ----     ----      401
    POST   /threads: a thread's parent
    POST   /users/me/scheduled: a thread's parent
    POST   /users/me/drafts/<draft_id>/publish: a thread's parent
    POST   /tweet/<tweet_id>/reply

gg-- g!--     g!--      g!--     g!--      g!--  g!--   ----    ----     ----      401
    GET    /tweet/<tweet_id>/unanswered

!!-- gg--     gg--      gg--     gg--      gg--  gg--   ----    ----     ----      401
    POST   /tweet/<tweet_id>/vote

---- ----     ----      ----     ----      ----  ----   ----    ----     ----      401
    GET    /users/me/conversations
    GET    /users/me/conversations/<conversation_id>
    PATCH  /users/me/conversations/<conversation_id>
    GET    /feed: quoted
    GET    /lists/<list_id>/feed

422  ----     ----      ----     ----      ----  ----   ----    ----     ----      401
    GET    /users/me/conversations/lookup

422  gg--     gg--      gg--     gg--      gg--  gg--   ----    ----     ----      401
    POST   /reports

gg.. gg..     gg..      gg..     gg..      gg..  gg..   ....    ....     ....      ----
    GET    /users/<name>/tweets: the viewer's own reposts

gg.. gg..     gg..      gg..     gg..      gg..  gg..   ....    ....     ....      401
    GET    /tweet
    GET    /users/me/bookmarks
    GET    /users/me/likes
    DELETE /tweet/<tweet_id>/like
    DELETE /tweet/<tweet_id>/repost
    DELETE /tweet/<tweet_id>/bookmark
    DELETE /tweet/<tweet_id>/pin
    DELETE /tweet/<tweet_id>/mute

gg-- gg--     gg--      gg--     gg--      gg--  ----   ----    ----     ----      401
    GET    /feed: by offset
    GET    /feed: by cursor
    GET    /feed: reposts
    GET    /feed: conversations
    GET    /feed: above a reply

!!-- !!--     !!--      !!--     !!--      !!--  !!--   ----    ----     ----      401
    POST   /threads: a thread's quote
    POST   /tweet: quote_of
    POST   /tweet/<tweet_id>/repost

g!-- !!--     !!--      !!--     !!--      !!--  !!--   ----    ----     ----      401
    PATCH  /tweet/<tweet_id>

# Former members can still delete their tweets.
gggg !!--     !!--      !!--     !!--      !!--  !!--   ----    ----     ----      401
    DELETE /tweet/<tweet_id>

gg-- !!--     !!--      !!--     !!--      !!--  !!--   ----    ----     ----      401
    DELETE /tweet/<tweet_id>/link-preview
    PATCH  /tweet/<tweet_id>/policy

??-- !!--     !!--      !!--     !!--      !!--  !!--   ----    ----     ----      401
    POST   /tweet/<tweet_id>/pin

# These requests name the tweet's group.
gg!! gg!!     gg!!      gg!!     gg!!      gg!!  --!!   --!!    --!!     --!!      401
    GET    /groups/<group_id>/feed

# These requests name the viewer's own group.
g--- g---     g---      g---     g---      g---  g---   ----    ----     ----      401
    POST   /groups/<group_id>/pins/<tweet_id>
    DELETE /groups/<group_id>/pins/<tweet_id>

---- !!--     !!--      !!--     !!--      !!--  !!--   ----    ----     ----      401
    DELETE /tweet/<tweet_id>/quotes/<quote_id>

# RPCs return facts, and the calling service applies the rule.
gggg gggg     gggg      gggg     gggg      gggg  gggg   gggg    gggg     gggg      gggg
    tweet_service.Tweet/GetTweets
    tweets.Calls/tweets.get_tweets_by_media
    tweet_service.Tweet/ListTweets
    tweets.Calls/tweets.list_batch

yes  yes      yes       yes      yes       yes   yes    no      no       no        yes
    GET    /tweet/<tweet_id>/likes: users
    GET    /tweet/<tweet_id>/reposts: users
    GET    /users: users
"""
