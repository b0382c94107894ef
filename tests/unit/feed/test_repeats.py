"""Apps get no repost whose tweet their timeline shows among the 40 entries before it."""

import random

import pytest

from feed.repeats import DISTANCE
from tests.support.factories import UserFactory
from tests.support.visitors.third_party import app_of

pytestmark = pytest.mark.django_db(transaction=True)  # a commit invalidates the cache

HOME = "timelines/home"


@pytest.fixture
def club(drain):
    """The apps of ida, and of three people whom she follows."""
    reader, *writers = UserFactory.create_batch(4)
    ida = app_of(reader)
    for writer in writers:
        ida.post(f"accounts/{writer.id}/follow")
    drain()
    return ida, *map(app_of, writers)


def post(app, count=1):
    return [app.post("statuses", status=f"post {number}")["id"] for number in range(count)][-1]


def boost(app, id):
    return app.post(f"statuses/{id}/reblog")["id"]


def read_all(app, path=HOME, limit=40):
    statuses = page = app.get(path, limit=limit)
    while page := app.get(path, limit=limit, max_id=page[-1]["id"]):
        statuses = statuses + page
    return statuses


def entries_of(app, id, **options):
    """Returns the ids of the statuses that show the post, newest first."""
    return [s["id"] for s in read_all(app, **options) if (s["reblog"] or s)["id"] == id]


def test_an_app_that_polls_gets_a_boosted_post_once(club, drain):
    ida, jon, kim, lea = club
    id = post(jon)
    drain()
    assert [status["id"] for status in ida.get(HOME)] == [id]

    for app in (kim, lea, ida):
        boost(app, id)
    drain()

    assert ida.get(HOME, min_id=id) == ida.get(HOME, since_id=id) == []
    assert entries_of(ida, id) == [id]


@pytest.mark.parametrize(("between", "is_shown"), [(DISTANCE - 1, False), (DISTANCE, True)])
def test_a_boost_returns_after_forty_entries(club, drain, between, is_shown):
    ida, jon, kim, _ = club
    id = post(jon)
    post(jon, between)
    boost_id = boost(kim, id)
    drain()

    assert entries_of(ida, id, limit=7) == [boost_id] * is_shown + [id]


def test_a_boost_that_is_left_out_hides_no_later_one(club, drain):
    ida, jon, kim, lea = club
    id = post(jon)
    post(jon, 25)
    boost(kim, id)
    post(jon, 25)
    last_id = boost(lea, id)
    drain()

    assert entries_of(ida, id, limit=3) == entries_of(ida, id) == [last_id, id]


@pytest.mark.parametrize("reason", ["muted", "hidden", "undone"])
def test_only_a_visible_boost_hides_a_later_one(club, drain, reason):
    ida, _, kim, lea = club
    id = post(app_of(UserFactory.create()))
    first_id, second_id = boost(kim, id), boost(lea, id)
    drain()
    assert entries_of(ida, id) == [first_id]

    kims_id = kim.get("accounts/verify_credentials")["id"]
    if reason == "muted":
        ida.post(f"accounts/{kims_id}/mute")
    elif reason == "hidden":
        ida.post(f"accounts/{kims_id}/follow", reblogs=False)
    else:
        kim.post(f"statuses/{id}/unreblog")
    drain()

    assert entries_of(ida, id) == [second_id]


def test_a_list_leaves_repeats_out_too(club, drain):
    ida, jon, kim, _ = club
    list_id = ida.post("lists", title="Friends")["id"]
    member_ids = [app.get("accounts/verify_credentials")["id"] for app in (jon, kim)]
    ida.post(f"lists/{list_id}/accounts", account_ids=member_ids)
    boost(kim, id := post(jon))
    drain()

    assert entries_of(ida, id, path=f"timelines/list/{list_id}") == [id]


def test_every_way_of_paging_gives_the_same_entries(club, drain):
    ida, *writers = club
    generator, entries = random.Random(120), []  # each entry with its post, oldest first
    for _ in range(130):
        app = generator.choice(writers)
        id = generator.choice(entries)[1] if entries and generator.random() < 0.6 else post(app)
        is_new = all(id != post_id for _, post_id in entries)
        if (entry := (id if is_new else boost(app, id), id)) not in entries:
            entries.append(entry)
    drain()
    expected, kept_places = [], {}
    for place, (entry_id, id) in enumerate(entries):
        if id not in kept_places or place - kept_places[id] > DISTANCE:
            kept_places[id] = place
            expected.append(entry_id)

    upwards = [entries[0][0]]
    while page := ida.get(HOME, min_id=upwards[-1], limit=6):
        upwards += [status["id"] for status in reversed(page)]

    assert len(kept_places) < len(expected) < len(entries)
    assert upwards == [status["id"] for status in read_all(ida, limit=9)][::-1] == expected
