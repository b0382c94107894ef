"""Compares each `Person`'s acknowledged writes with the database."""

import httpx

from tests.chaos.load import Ledger, Person
from tests.chaos.site import Site

_TOGGLES_SQL = """
SELECT 'like', tweet_id, user_id FROM tweets_like
UNION ALL SELECT 'repost', repost_of_id, user_id FROM tweets_tweet WHERE repost_of_id IS NOT NULL
UNION ALL SELECT 'follow', following_id, follower_id FROM accounts_follow
"""


def compare_tweets(
    site: Site, ledgers: list[Ledger], *, word: str = "Chaos"
) -> tuple[list[str], list[str], int]:
    """Returns lost writes, duplicated tweets, and the number of tweets checked."""
    ids_by_text: dict[str, list[int]] = {}
    for id, content in site.query(
        f"SELECT id, content FROM tweets_tweet WHERE content LIKE '{word} %'"
    ):
        ids_by_text.setdefault(content, []).append(id)
    lost, checked = [], 0
    for ledger in ledgers:
        for text, id in ledger.posted.items():
            checked += 1
            if id in ledger.deleted:
                if text in ids_by_text:
                    lost.append(f"the deletion of {id}")
            elif id not in ledger.deletions_tried and ids_by_text.get(text) != [id]:
                lost.append(f"{text} ({id}): there is {ids_by_text.get(text)}")
    tried = {text for ledger in ledgers for text in ledger.tried}
    duplicates = [
        f"{text}: {ids}" for text, ids in ids_by_text.items() if len(ids) > 1 or text not in tried
    ]
    return lost, duplicates, checked


def compare_notifications(site: Site, ledgers: list[Ledger]) -> tuple[list[str], int]:
    """Returns duplicate and missing notifications, and the number of mentions checked."""
    rows = site.query(
        "SELECT own.kind, own.subject_id, username, actor_id, count(*) "
        "FROM notifications_notification one JOIN notifications_group own ON own.id = group_id "
        "JOIN accounts_user ON accounts_user.id = one.user_id GROUP BY 1, 2, 3, 4"
    )
    problems = [f"{key}: {count} times" for *key, count in rows if count > 1]
    # The parent's author is notified of a reply instead of a mention.
    notified = {(id, name) for kind, id, name, *_ in rows if kind in ("mention", "reply")}
    mentions = {
        (id, name)
        for ledger in ledgers
        for id, name in ledger.mentioned.items()
        if id not in ledger.deletions_tried
    }
    return problems + [f"no mention of {name} in {id}" for id, name in mentions - notified], len(
        mentions
    )


def compare_media(site: Site, ledgers: list[Ledger]) -> tuple[list[str], int]:
    """Returns the images that are lost or outlived their tweets, and the number checked."""
    rows = site.query("SELECT id FROM tweets_tweet WHERE content LIKE 'Chaos %'")
    tweet_ids = {id for (id,) in rows}
    media_urls = {id: url for ledger in ledgers for id, url in ledger.media_urls.items()}
    with httpx.Client(base_url=site.webs[0], timeout=25) as client:
        # Read the URLs again. The media service may rename a file while the tweets service is down.
        for id in tweet_ids & media_urls.keys():
            [attachment] = client.get(f"/tweet/{id}").json()["tweet"]["media"]
            media_urls[id] = attachment["url"]
        statuses = {id: client.get(url).status_code for id, url in media_urls.items()}
    problems = [
        f"the picture of {id}: {status}"
        for id, status in statuses.items()
        if status != (200 if id in tweet_ids else 404)
    ]
    return problems, len(media_urls)


def compare_toggles(site: Site, people: list[Person]) -> tuple[list[str], int]:
    """Returns the likes, reposts and follows with a wrong state, and the number checked."""
    stored = set(site.query(_TOGGLES_SQL))
    ids = dict(site.query("SELECT username, id FROM accounts_user"))
    deleted = {id for person in people for id in person.ledger.deletions_tried}
    expected_states = {
        (kind, id, ids[person.name]): is_on
        for person in people
        for (kind, id), is_on in person.ledger.toggles.items()
        if is_on is not None and id not in deleted
    }
    problems = [
        f"{key} should be {is_on}"
        for key, is_on in expected_states.items()
        if is_on != (key in stored)
    ]
    return problems, len(expected_states)
