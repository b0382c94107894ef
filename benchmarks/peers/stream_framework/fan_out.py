"""Stream-Framework's fan-out and reads. Reads one command per line, and prints each result."""

import json
import sys
from urllib.parse import urlsplit

from celery import Celery
from stream_framework import settings
from stream_framework.activity import Activity
from stream_framework.feed_managers.base import FanoutPriority, Manager
from stream_framework.feeds.redis import RedisFeed
from stream_framework.verbs.base import Add

# Tasks run eagerly in this process, so that their cost does not include a broker.
Celery(set_as_current=True).conf.update(
    task_always_eager=True,
    task_serializer="pickle",  # the tasks' arguments are objects
    accept_content=["pickle"],
)

FOLLOWERS = {}  # follower ids by author id


class UserFeed(RedisFeed):
    key_format = "peer:user:%(user_id)s"


class HomeFeed(RedisFeed):
    key_format = "peer:home:%(user_id)s"


class TweetManager(Manager):
    feed_classes = {"home": HomeFeed}
    user_feed_class = UserFeed

    def get_user_follower_ids(self, user_id):
        return {FanoutPriority.HIGH: FOLLOWERS[user_id]}


class Peer:
    def __init__(self, redis_url, followers):
        url = urlsplit(redis_url)
        settings.STREAM_REDIS_CONFIG = {
            "default": {
                "host": url.hostname,
                "port": url.port,
                "password": url.password,
                "db": int(url.path[1:] or 0),
            }
        }
        FOLLOWERS.update((int(author_id), ids) for author_id, ids in followers.items())
        self.manager = TweetManager()

    def post(self, author_id, tweet_ids):
        """Posts the tweets and returns when they are in the home timelines of all followers."""
        for tweet_id in tweet_ids:
            activity = Activity(author_id, Add, tweet_id)
            self.manager.add_user_activity(author_id, activity)

    def read(self, user_ids, limit):
        """Reads a page of each user's timeline, and returns the length of each page."""
        return [len(HomeFeed(user_id)[:limit]) for user_id in user_ids]


def main():
    peer = Peer(**json.loads(sys.stdin.readline()))
    print("ready", flush=True)
    for line in sys.stdin:
        name, arguments = json.loads(line)
        print(json.dumps(getattr(peer, name)(**arguments)), flush=True)


if __name__ == "__main__":
    main()
