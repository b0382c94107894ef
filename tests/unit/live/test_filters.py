from accounts.models import User
from tests.support.features.live import Client, LiveProcess
from tests.support.features.timelines import Person
from tests.support.fixture_types import Drain


def test_muted_words_hide_and_fold_by_subscription(
    process: LiveProcess, writer: Person, follower: Person, bob: User, drain: Drain
) -> None:
    client = Client(process, bob, subscribe=["home", "tag:snow"])
    assert client.next()["event"] == "subscribed"
    follower.mute_word("spoiler", contexts=["home"])
    follower.mute_word("rain", action="warn")
    drain()
    reset = client.next()
    assert (reset["event"], reset["data"]) == ("reset", {"nothing_lost": True})

    for content in ("spoiler", "spoiler #snow", "rain"):
        writer.post(content)
        drain()

    tweets = (event for event in iter(client.next, None) if event["event"] == "tweet")
    first, second = next(tweets), next(tweets)
    assert (first["to"], first["data"].get("filtered")) == (["tag:snow"], None)
    assert (second["to"], second["data"]["filtered"]) == (["home"], ["rain"])
