"""The tweets that a viewer may see and act on, for each route and RPC that shows or takes one.

The first line names the ways in which the viewer and the tweet's author may stand to each other.
Each line of cells applies to the routes below it. A cell has a sign for each visibility: (p)ublic,
(u)nlisted, (f)ollowers, (m)entioned. The letter is a tweet that is shown, or an action that is
done; `!` an action that is forbidden; `-` a tweet that the response does not tell from one that
does not exist; `.` a tweet of which the response tells at most the id, because the viewer marked
it.

- follower: the viewer follows the author. requested: the viewer has only asked to.
- mentioned: the tweet mentions the viewer, who does not follow the author.
- muted, blocked: by the author. muting, blocking: the viewer does it. In these columns and in
  `suspended`, the viewer also follows the author, and the tweet mentions the viewer.
- anonymous: the viewer has no token.

The text after a route's colon names the part of the response that shows the tweet, or its role.
The tests fail for a route or RPC without a row.
"""

TABLE = """
self follower requested stranger mentioned muted muting blocked blocking suspended anonymous

# After a block, both keep reading their messages.
pufm puf-     pu--      pu--     pufm      pufm  pufm   ---m    ---m     ----      pu--
    GET    /tweet/<tweet_id>
    GET    /tweet/<tweet_id>: ancestors
    GET    /tweet/<tweet_id>: above
    GET    /tweet/<tweet_id>/history
    GET    /tweets
    tweet_service.Tweet/GetReadableTweets

pufm puf-     pu--      pu--     pufm      pufm  pufm   ----    ----     ----      pu--
    GET    /tweet/<tweet_id>: by the id of a repost
    GET    /tweet/<tweet_id>: replies
    GET    /tweet/<tweet_id>: below
    GET    /tweet/<tweet_id>: quoted
    GET    /tweet/<tweet_id>/likes
    GET    /tweet/<tweet_id>/reposts
    GET    /tweet/<tweet_id>/quotes
    GET    /tweet/<tweet_id>/quotes: of another tweet
    GET    /tweets: by the ids of reposts
    GET    /users/<name>/tweets
    GET    /users/<name>/tweets: pinned
    GET    /users/<name>/tweets: reposts

pufm puf-     pu--      pu--     pufm      pufm  pufm   ----    ----     ----      401
    GET    /users/me/notifications
    GET    /users/me/notifications/requests
    GET    /users/me/notifications/requests/<request_id>
    POST   /threads: a thread's parent
    POST   /users/me/scheduled: a thread's parent
    POST   /users/me/drafts/<draft_id>/publish: a thread's parent
    POST   /tweet/<tweet_id>/reply
    POST   /tweet/<tweet_id>/like
    POST   /tweet/<tweet_id>/bookmark
    POST   /tweet/<tweet_id>/mute

!!!! puf-     pu--      pu--     pufm      pufm  pufm   ----    ----     ----      401
    POST   /tweet/<tweet_id>/vote

# Chats have the tweets that are for the viewer and somebody else.
---- ----     ----      ----     ---m      ---m  ----   ---m    ---m     ----      401
    GET    /users/me/conversations
    PATCH  /users/me/conversations/<conversation_id>
422  ----     ----      ----     ---m      ---m  ----   ---m    ---m     ----      401
    GET    /users/me/conversations/lookup
---- ----     ----      ----     ---m      ---m  ---m   ---m    ---m     ----      401
    GET    /users/me/conversations/<conversation_id>

# Nobody reports themselves. A block protects no tweet that is public or addresses the reporter.
422  puf-     pu--      pu--     pufm      pufm  pufm   pufm    pufm     ----      401
    POST   /reports

# People find and take back all their own marks.
pufm puf.     pu..      pu..     pufm      pufm  pufm   ....    ....     ....      pu--
    GET    /users/<name>/tweets: the viewer's own reposts
pufm puf.     pu..      pu..     pufm      pufm  pufm   ....    ....     ....      401
    GET    /tweet
    GET    /users/me/bookmarks
    GET    /users/me/likes
    DELETE /tweet/<tweet_id>/like
    DELETE /tweet/<tweet_id>/repost
    DELETE /tweet/<tweet_id>/bookmark
    DELETE /tweet/<tweet_id>/pin
    DELETE /tweet/<tweet_id>/mute

# Timelines leave out the people whom the viewer mutes.
pufm puf-     pu--      pu--     pufm      pufm  ----   ----    ----     ----      401
    GET    /feed: by offset
    GET    /feed: by cursor
    GET    /feed: reposts
    GET    /feed: quoted

# Pages show messages in chats only. A tweet for its author alone is no message.
pufm puf-     pu--      pu--     puf-      puf-  ----   ----    ----     ----      401
    GET    /feed: conversations
    GET    /feed: above a reply
    GET    /lists/<list_id>/feed
pufm puf-     pu--      pu--     puf-      puf-  puf-   ----    ----     ----      pu--
    GET    /users/<name>/tweets: media

# Only public tweets are found by people who do not know the author.
p--- p---     p---      p---     p---      p---  p---   ----    ----     ----      401
    GET    /search
p--- p---     p---      p---     p---      p---  p---   ----    ----     ----      p---
    GET    /users/<name>/tweets/public
p--- p---     p---      p---     p---      p---  ----   ----    ----     ----      p---
    GET    /public
    GET    /trends/tweets
    GET    /tags/<tag>/tweets

# Only an author shows a tweet for followers to others, and only to followers.
puf! pu!-     pu--      pu--     pu!!      pu!!  pu!!   ----    ----     ----      401
    POST   /threads: a thread's quote
    POST   /tweet: quote_of
    POST   /tweet/<tweet_id>/repost

pufm !!!-     !!--      !!--     !!!!      !!!!  !!!!   ----    ----     ----      401
    PATCH  /tweet/<tweet_id>
    DELETE /tweet/<tweet_id>
    DELETE /tweet/<tweet_id>/link-preview
    POST   /tweet/<tweet_id>/pin

# RPCs return facts, and the calling service applies the rule.
pufm pufm     pufm      pufm     pufm      pufm  pufm   pufm    pufm     pufm      pufm
    tweet_service.Tweet/GetTweets
    tweet_service.Tweet/GetTweetsByMedia
    tweet_service.Tweet/ListTweets
pufm puf-     puf-      puf-     pufm      pufm  pufm   pufm    pufm     pufm      puf-
    tweet_service.Tweet/GetAuthorTweets

# Lists of people show the author.
yes  yes      yes       yes      yes       yes   yes    no      no       no        yes
    GET    /tweet/<tweet_id>/likes: users
    GET    /tweet/<tweet_id>/reposts: users
    GET    /users: users
"""


def read_table() -> dict[str, dict[str, str]]:
    """Returns each route's cells, by relation."""
    relations, *lines = (line for line in TABLE.splitlines() if line[:1] not in ("", "#"))
    table, cells = {}, ""
    for line in lines:
        if line.startswith(" "):
            row = " ".join(line.split())
            table[row] = dict(zip(relations.split(), cells.split(), strict=True))
        else:
            cells = line
    return table
