"""The demo's reports, which wait for a moderator."""

import random
from collections.abc import Iterable, Mapping
from datetime import datetime, timedelta

from accounts.models import User
from accounts.selectors import as_public_user
from moderation.models import Reason, Report, Snapshot
from moderation.services.copying import copy_profile
from moderation.services.reporting import store
from tweets.models import Tweet
from upkeep.seeding.rows import id_at

_REPORTED_TWEET = "New personal best"  # the start of a tweet by dave
_TEXTS = {
    "frank": "He has now told me this time on three sites and at my front door.",
    "judy": "I am happy for him, but is this advertising?",
}


def add_reports(
    users: Mapping[str, User], tweets: Iterable[Tweet], now: datetime, rng: random.Random
) -> None:
    tweet = next(tweet for tweet in tweets if tweet.content.startswith(_REPORTED_TWEET))
    dave = users["dave"]
    for name, text in _TEXTS.items():
        id = id_at(now - timedelta(minutes=rng.uniform(5, 60)), rng)
        report = Report(
            id=id, case_id=dave.id, reporter_id=users[name].id, reason=Reason.SPAM, text=text
        )
        snapshots = [
            copy_profile(as_public_user(dave)),
            Snapshot(tweet_id=tweet.id, text=tweet.content, posted_at=tweet.created_at),
        ]
        store(report, snapshots, username=dave.username)
