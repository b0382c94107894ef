"""The audit's checks `hashtags` and `threads`."""

from tests.support.factories import TweetFactory
from tests.support.features.audit import Audit, Scenario
from tweets.models import Tweet, TweetTag


def test_hashtags_that_differ_from_the_content_are_found_and_repaired(
    scenario: Scenario, audit: Audit
) -> None:
    """An earlier version stored none, and somebody may edit a row by hand."""
    without, other, hidden = scenario.tweets
    Tweet.objects.filter(id=without).update(content="#Snow and #ice")
    TweetTag.objects.create(tag="rain", tweet_id=other)
    Tweet.objects.filter(id=hidden).update(content="#snow", visibility="unlisted")

    assert audit(only=["hashtags"]) == [
        f"hashtags: tweet {id} has other hashtags than its content" for id in (without, other)
    ]

    found = TweetTag.objects.order_by("tag").values_list("tag", "tweet_id")
    assert list(found) == [("ice", without), ("snow", without)]


def test_threads_of_old_replies_are_found_and_repaired(scenario: Scenario, audit: Audit) -> None:
    """An earlier version stored no thread. Replies since then took the parent for the first."""
    first, other, _ = scenario.tweets
    old, older_answer, newer_answer, alone = TweetFactory.create_batch(4, user_id=scenario.bob.id)
    for reply, parent, root in [
        (old, first, None),
        (older_answer, old.id, None),
        (newer_answer, old.id, old.id),
        (alone, other - 1, None),  # the parent is deleted
    ]:
        Tweet.objects.filter(id=reply.id).update(parent_id=parent, root_id=root)
    replies = [old, older_answer, newer_answer, alone]

    found = audit(only=["threads"])

    assert found == [
        f"threads: tweet {reply.id} has another first tweet than its thread" for reply in replies
    ]
    roots = [Tweet.objects.get(id=reply.id).root_id for reply in replies]
    assert roots == [first, first, first, other - 1]
