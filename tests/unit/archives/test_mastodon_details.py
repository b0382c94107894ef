"""Mastodon's exports keep their quote policies, their quotes and their lists."""

import pytest

from accounts.models import ListMember, PeopleList
from tests.support.features import jobs
from tests.support.samples.archives import ACTOR, EVERYONE, import_file, outbox, toot
from tweets.models import Tweet


@pytest.mark.parametrize(
    ("can_quote", "policy"),
    [
        ({"automaticApproval": [EVERYONE]}, "everyone"),
        ({"automaticApproval": [f"{ACTOR}/followers"]}, "followers"),
        ({"automaticApproval": [ACTOR]}, "nobody"),
        ({"manualApproval": [EVERYONE]}, "nobody"),
        (None, "everyone"),
    ],
)
def test_a_post_keeps_its_quote_policy(alice, can_quote, policy):
    import_file(alice, outbox(toot(1, interactionPolicy={"canQuote": can_quote})))

    assert Tweet.objects.get().quote_policy == policy


@pytest.mark.parametrize(("warning", "text"), [("", "So"), ("w" * 101, "w" * 101 + "\n\nSo")])
def test_a_quote_of_an_own_post_loses_its_leading_link(alice, warning, text):
    html = '<p class="quote-inline">RE: https://toot.example/@alice/1</p><p>So</p>'
    quote = toot(2, html, quote=f"{ACTOR}/statuses/1", summary=warning)

    import_file(alice, outbox(toot(1), quote))

    assert Tweet.objects.get(quote_of__isnull=False).content == text


def test_long_names_of_lists_are_shortened_and_stay_apart(alice, bob, carol, sign_in):
    start = "a" * 50
    lines = f"{start} one,@bob\n{start} two,@bob\n{start} one,@carol\n{start},@bob\n"

    jobs.start_import(sign_in(alice), lines.encode(), name="lists.csv")
    jobs.run_jobs()

    names = dict(PeopleList.objects.values_list("id", "name"))
    assert {(names[row.list_id], row.target_id) for row in ListMember.objects.all()} == {
        ("a" * 49 + "…", bob.id),
        ("a" * 49 + "…", carol.id),
        ("a" * 47 + "… 2", bob.id),
        (start, bob.id),
    }
