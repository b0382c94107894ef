"""The delay of scheduled tweets, when many people have chosen the same second."""

import time
from datetime import timedelta

from django.utils import timezone

from benchmarks.datasets import write_users
from benchmarks.harness import Comparison, Criterion, Row
from benchmarks.samples import CheckFailed, Sample, wait_until
from benchmarks.testbed import Testbed
from common.ids import new_ids
from tweets.models import Draft, Tweet

AUTHOR_COUNT, TWEETS_PER_AUTHOR = 4, 50
_LEAD_TIME = timedelta(seconds=1)


def prepare(testbed: Testbed) -> Comparison:
    user_ids = [user.id for user in write_users("scheduling", AUTHOR_COUNT)]
    tweets = Tweet.objects.filter(user_id__in=user_ids)
    testbed.defer(tweets.delete)
    testbed.relay()

    def ours() -> Sample:
        before, due = tweets.count(), timezone.now() + _LEAD_TIME
        times = {"scheduled_at": due, "due_at": due, "updated_at": due}
        Draft.objects.bulk_create(
            Draft(id=id, position=id, user_id=user_id, parts=[{"content": "Snow."}], **times)
            for id, user_id in zip(
                new_ids(AUTHOR_COUNT * TWEETS_PER_AUTHOR), user_ids * TWEETS_PER_AUTHOR, strict=True
            )
        )
        drafts = Draft.objects.filter(user_id__in=user_ids)
        wait_until(lambda: not drafts.exists(), problem="drafts were not posted", poll_seconds=0.02)
        delay = time.time() - due.timestamp()
        if tweets.count() - before != AUTHOR_COUNT * TWEETS_PER_AUTHOR:
            raise CheckFailed("the scheduled tweets were not posted once each")
        return Sample(delay * 1000)

    return Comparison(ours=ours)


ROW = Row(
    name="scheduled",
    quantity="delay of the last of 200 tweets that are scheduled for the same moment",
    unit="ms",
    criterion=Criterion.MAX_VALUE,
    goal=1000,
    prepare=prepare,
    rounds=5,
)
