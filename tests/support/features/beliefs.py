"""Reads the beliefs of the site and of another server into one form."""

from html import unescape
from typing import NamedTuple

from django.utils.html import strip_tags

from accounts.models import Block, Follow, FollowRequest, User
from common.fediverse.ids import tweet_uri, user_uri
from federation.models import Actor
from tests.support.servers.acting_peers import Pair, Server
from tweets.models import Like, Tweet


class Beliefs(NamedTuple):
    follows: set[Pair]
    requests: set[Pair]
    blocks: set[Pair]
    likes: set[Pair]
    posts: dict[str, str]  # the first line of each post, by its id


def read_ours(server: Server) -> Beliefs:
    """Leaves out the members' blocks if the server has no blocks."""
    uris = {id: user_uri(id) for id in User.objects.values_list("id", flat=True)}
    uris |= dict(Actor.objects.values_list("id", "uri"))
    tweets = {tweet.id: tweet for tweet in Tweet.objects.tweets()}
    post_uris = {id: tweet.uri or tweet_uri(id) for id, tweet in tweets.items()}

    def list_pairs(model, *columns):
        return {
            (uris[first], uris[second]) for first, second in model.objects.values_list(*columns)
        }

    return Beliefs(
        follows=list_pairs(Follow, "follower_id", "following_id"),
        requests=list_pairs(FollowRequest, "user_id", "target_id"),
        blocks=list_pairs(Block, "user_id", "target_id") if server.profile.can_block else set(),
        likes={(uris[like.user_id], post_uris[like.tweet_id]) for like in Like.objects.all()},
        posts={post_uris[id]: tweet.content.splitlines()[0] for id, tweet in tweets.items()},
    )


def read_theirs(server: Server) -> Beliefs:
    posts = server.posts | server.copies
    return Beliefs(
        follows=set(server.accepted),
        requests=server.follows.keys() - server.accepted,
        blocks=set(server.blocks),
        likes={like for like in server.likes if like[1] in posts},
        posts={uri: unescape(strip_tags(post["content"])) for uri, post in posts.items()},
    )
