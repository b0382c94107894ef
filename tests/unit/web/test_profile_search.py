"""The search for people reads bios, locations and profile fields, unless it completes a name."""

import pytest
from django.db import connection

from accounts import services
from accounts.models import User
from grpc_services.clients import remote_people
from grpc_services.clients.accounts import ProfileField
from grpc_services.clients.remote_people import RemoteProfile
from tests.support.factories import FollowFactory, UserFactory
from tests.support.visitors.third_party import app_of

pytestmark = pytest.mark.embedded


@pytest.fixture
def find(sign_in, alice):
    client = sign_in(alice)

    def find(q, **query):
        response = client.get("/search/users", {"q": q, "profiles": "true", **query})
        return [user["username"] for user in response.json()["users"]]

    return find


@pytest.fixture
def coach(db):
    coach = UserFactory.create(username="kim")
    return services.update_profile(
        user_id=coach.id,
        bio="I coach the #juniors.\nPhotographer!",
        location="Köln",
        fields=[ProfileField("Instrument", "Oboe, सितार")],
    )


@pytest.mark.parametrize(
    "q", ["coach", "JUNIOR", "photo", "koln", "Koeln", "köln", "instrument", "oboe coach", "सितार"]
)
def test_the_start_of_each_word_counts(find, coach, q):
    assert find(q) == ["kim"]


@pytest.mark.parametrize("q", ["oach", "coach tuba", "i", "%", "c_ach", "co:* | !x", "@coach"])
def test_other_texts_do_not_match(find, coach, q):
    assert find(q) == []


def test_a_change_keeps_the_other_texts(find, coach):
    services.update_profile(user_id=coach.id, bio="Retired")

    assert (find("coach"), find("retired oboe")) == ([], ["kim"])


def test_names_come_first_then_the_followed_and_the_popular(find, alice):
    UserFactory.create(username="plain", bio="Chess")
    UserFactory.create(username="star", bio="Chess", num_followers=9)
    UserFactory.create(username="chessclub", bio="Chess")
    FollowFactory.create(follower=alice, following=UserFactory.create(username="pal", bio="Chess"))

    assert find("chess") == ["chessclub", "pal", "star", "plain"]
    assert find("chess", limit=2) == ["chessclub", "pal"]
    assert find("chess", following="true") == ["pal"]


def test_completion_matches_only_names(find, coach, alice, visit):
    app = app_of(alice).client

    assert find("coach", profiles="false") == []
    assert app.get("/api/v1/accounts/search?q=coach").json() == []
    assert app.get("/api/v2/search?q=coach&type=accounts").json()["accounts"] == []
    assert app.get("/api/v2/search?q=@coach").json()["accounts"] == []
    assert len(app.get("/api/v2/search?q=coach").json()["accounts"]) == 1


def test_explore_finds_profiles_but_not_by_an_operator(coach, alice, visit):
    browser = visit(alice)

    assert 'href="/@kim"' in browser.get("/explore?q=oboe&tab=people").text
    assert 'href="/@kim"' not in browser.get("/explore?q=in:coach&tab=people").text


@pytest.mark.parametrize(
    "hide",
    [
        lambda id, viewer: services.update_profile(user_id=id, hides_from_search=True),
        lambda id, viewer: services.update_preferences(user_id=id, discoverable=False),
        lambda id, viewer: services.suspend(user_id=id),
        lambda id, viewer: services.block(user_id=id, target_id=viewer.id),
        lambda id, viewer: services.block(user_id=viewer.id, target_id=id),
        lambda id, viewer: User.objects.filter(id=id).update(limited=True),
        lambda id, viewer: User.objects.filter(id=id).update(left_at=viewer.created_at),
    ],
    ids=["hiding", "undiscoverable", "suspended", "blocking", "blocked", "limited", "left"],
)
def test_hidden_profiles_are_not_read(find, coach, alice, hide):
    FollowFactory.create(follower=alice, following=coach)

    hide(coach.id, alice)

    assert find("coach") == []


def test_remote_profiles_are_not_read(find):
    profile = RemoteProfile("https://far.example/", "", "coach", (), False, False, False)
    remote_people.save_user(profile, user_id=7, handle="dora@far.example")

    assert find("coach") == []


def test_members_finds_only_the_people_whom_it_lists(settings, coach, alice, bob, visit, client):
    settings.MEMBERS_ONLY = True
    services.update_preferences(user_id=bob.id, discoverable=False)
    browser = visit(alice)

    assert 'href="/@kim"' in browser.get("/members?q=oboe").text
    assert 'href="/@kim"' in browser.get("/members?q=kim").text
    assert "No name and no profile" in browser.get("/members?q=bob").text
    assert browser.get("/members?q=" + "x" * 500).status_code == 200
    assert client.get("/members?q=oboe").status_code == 302


def test_a_public_site_has_no_search_of_members(alice, visit):
    assert visit(alice).get("/members?q=alice").status_code == 404


def test_the_number_of_queries_is_fixed(find, django_assert_max_num_queries):
    UserFactory.create_batch(30, bio="Chess")
    find("x")

    with django_assert_max_num_queries(18):
        assert len(find("chess")) == 20


@pytest.mark.real
def test_an_index_finds_the_words(db):
    connection.cursor().execute("SET LOCAL enable_seqscan = off")  # the table is empty

    assert "accounts_user_profile_words" in User.objects.with_profile_words("oboe").explain()
