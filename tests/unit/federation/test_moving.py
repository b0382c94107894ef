"""Members name their old accounts and move away. Pages and apps show who has moved."""

import json
from datetime import timedelta
from io import BytesIO
from zipfile import ZipFile

import pytest
from django.utils import timezone

from accounts import services as accounts
from accounts.models import Follow, FollowRequest, Move, User
from accounts.services import remote_people
from accounts.services.relations.moves import apply_moves
from common.fediverse.ids import user_uri
from federation.models import Actor
from tests.support.factories import PASSWORD
from tests.support.features import jobs
from tests.support.features.federating import account_of, share
from tests.support.samples.archives import import_file
from tests.support.servers.peers import Person


@pytest.fixture
def emil(fediverse, emil, alice):
    """alice's account on another server, which she has looked up."""
    emil.document["alsoKnownAs"] = user_uri(alice.id)
    fediverse.look_up(emil.handle)
    return emil


@pytest.fixture
def move(fediverse, as_alice, emil):
    def move(**changes):
        body = {"user_id": str(account_of(emil).id), "password": PASSWORD, **changes}
        response = as_alice.post("/users/me/move", body)
        apply_moves()
        fediverse.run()
        return response

    return move


def add_alias(fediverse, client, person):
    user_id = fediverse.look_up(person.uri).result_id
    return client.post("/users/me/aliases", {"user_id": str(user_id)})


def test_other_servers_learn_of_an_alias_and_of_its_end(fediverse, peer, dora, alice, as_alice):
    fediverse.follow(dora, alice)
    add_alias(fediverse, as_alice, dora)
    add_alias(fediverse, as_alice, dora)
    fediverse.run()
    [alias] = as_alice.get("/users/me/aliases").json()["aliases"]
    assert (alias["username"], peer.take()[-1]["object"]["alsoKnownAs"]) == (
        dora.handle,
        [dora.uri],
    )

    as_alice.delete(f"/users/me/aliases/{alias['user_id']}")
    fediverse.run()
    [update] = peer.take()
    assert "alsoKnownAs" not in update["object"]


def test_an_alias_outlives_the_old_account(fediverse, dora, alice, as_alice):
    add_alias(fediverse, as_alice, dora)

    fediverse.send(dora, "Delete", dora.uri)

    assert fediverse.get(user_uri(alice.id)).json()["alsoKnownAs"] == [dora.uri]


def test_a_member_has_five_aliases_at_most(fediverse, peer, as_alice):
    people = [Person(peer, f"old{number}") for number in range(6)]

    statuses = [add_alias(fediverse, as_alice, person).status_code for person in people]

    assert statuses == [200] * 5 + [422]


def test_an_alias_needs_the_switch_and_a_remote_account(fediverse, dora, bob, sign_in, as_alice):
    assert "Share with other servers" in add_alias(fediverse, sign_in(bob), dora).text
    assert as_alice.post("/users/me/aliases", {"user_id": str(bob.id)}).status_code == 422


def test_holders_get_the_profile_and_then_the_move(fediverse, peer, dora, alice, emil, move):
    fediverse.follow(dora, alice)

    assert move().status_code == 204

    update, activity = peer.take()
    assert update["object"]["movedTo"] == activity["target"] == emil.uri
    assert activity["actor"] == activity["object"] == user_uri(alice.id)
    assert (activity["type"], Follow.objects.get().follower) == ("Move", account_of(dora))


def test_local_followers_move_if_they_share(alice, bob, carol, emil, move):
    for follower in (share(bob), carol):
        accounts.follow(follower_id=follower.id, following_id=alice.id)

    move()

    assert (FollowRequest.objects.get().user, Follow.objects.get().follower) == (bob, carol)
    assert emil.peer.take_types() == ["Follow"]


def test_the_owner_is_warned_and_can_still_post(alice, move, post, mailoutbox):
    move()
    accounts.send_mails()

    [mail] = mailoutbox
    assert (mail.to, "has moved" in mail.subject) == ([alice.email], True)
    assert post()


class TestRefusals:
    @pytest.fixture(autouse=True)
    def _nobody_moves(self, alice):
        yield
        assert not Move.objects.exists()

    def test_it_needs_the_password(self, move):
        assert move(password="wrong").status_code == 403  # pragma: allowlist secret

    def test_two_step_log_in_needs_a_confirmed_session(self, alice, move):
        User.objects.filter(id=alice.id).update(two_factor=True)

        assert "is not confirmed" in move().text

    def test_it_needs_the_switch(self, alice, move):
        accounts.update_profile(user_id=alice.id, federates=False)

        assert "Share with other servers" in move().text

    def test_it_needs_a_recent_look_up(self, move):
        Actor.objects.update(fetched_at=timezone.now() - timedelta(minutes=11))

        assert "look it up again" in move().text

    def test_it_needs_a_remote_account(self, bob, move):
        assert "another server" in move(user_id=str(bob.id)).text

    def test_it_needs_a_server_that_is_not_suspended(self, fediverse, emil, move):
        fediverse.set_rule(emil.peer)

        assert "is suspended" in move().text

    def test_the_target_must_not_have_moved(self, fediverse, dora, emil, move):
        emil.document["movedTo"] = dora.uri
        fediverse.look_up(emil.handle)

        assert "has moved itself" in move().text

    @pytest.mark.parametrize(
        ("properties", "problem"),
        [
            ({"alsoKnownAs": []}, "add the alias there"),
            ({"suspended": True}, "is suspended"),
        ],
    )
    def test_the_target_must_agree_now(self, fediverse, emil, move, properties, problem):
        emil.document |= properties
        fediverse.look_up(emil.handle)

        response = move()

        assert (response.status_code, problem in response.text) == (422, True)


def test_the_notice_can_be_removed_but_a_new_move_waits_30_days(
    fediverse, alice, bob, as_alice, move
):
    accounts.follow(follower_id=share(bob).id, following_id=alice.id)
    move()

    as_alice.delete("/users/me/move")

    assert "movedTo" not in fediverse.get(user_uri(alice.id)).json()
    assert not Follow.objects.exists()
    assert accounts.follow(follower_id=bob.id, following_id=alice.id)
    assert move().status_code == 409
    Move.objects.update(moved_at=timezone.now() - timedelta(days=30))
    assert move().status_code == 204


def test_a_move_that_is_taken_back_in_time_moves_nobody(
    fediverse, dora, alice, bob, as_alice, emil
):
    fediverse.follow(dora, alice)
    accounts.follow(follower_id=share(bob).id, following_id=alice.id)

    as_alice.post("/users/me/move", {"user_id": str(account_of(emil).id), "password": PASSWORD})
    as_alice.delete("/users/me/move")
    apply_moves()
    fediverse.run()

    assert set(dora.peer.take_types()) == {"Update"}
    assert Follow.objects.filter(following=alice).count() == 2


def test_the_account_cannot_be_deleted_until_its_followers_have_moved(as_alice, emil):
    proof = {"password": PASSWORD}
    as_alice.post("/users/me/move", {"user_id": str(account_of(emil).id), **proof})

    assert as_alice.delete("/users/me", proof).status_code == 409
    apply_moves()
    assert as_alice.delete("/users/me", proof).status_code == 204


def test_a_list_of_people_offers_no_follow_of_a_moved_account(bob, visit, move):
    move()

    page = visit(bob).get("/explore", {"q": "alice", "tab": "people"}).text

    assert ("Has moved" in page, 'aria-label="Follow @alice"' in page) == (True, False)


def test_nobody_can_follow_a_moved_account(fediverse, dora, alice, bob, sign_in, emil, move):
    move()

    response = sign_in(bob).post("/follow", {"following_id": str(alice.id)})
    _, problems = import_file(bob, b"Account address,Show boosts\nalice,true\n")
    fediverse.send(dora, "Follow", user_uri(alice.id))

    assert (response.status_code, f"has moved to @{emil.handle}" in response.text) == (422, True)
    assert f"has moved to @{emil.handle}" in str(problems)
    assert dora.peer.take_types() == ["Reject"]


def test_pages_and_apps_name_the_new_account(alice, bob, visit, client, emil, move, post):
    id = post()
    move()

    page = visit(bob).get("/@alice").text
    account = client.get(f"/api/v1/accounts/{alice.id}").json()
    status = client.get(f"/api/v1/statuses/{id}").json()

    assert f'has moved to <a href="/@{emil.handle}"' in page
    assert 'aria-label="Follow @alice"' not in page
    assert account["moved"]["acct"] == status["account"]["moved"]["acct"] == emil.handle
    assert "moved" not in account["moved"]


def test_the_new_account_is_not_pruned(emil, move):
    move()

    assert not remote_people.delete_if_unrelated(user_id=account_of(emil).id)


def test_the_export_has_the_aliases_and_the_move(fediverse, dora, as_alice, emil, move):
    add_alias(fediverse, as_alice, dora)
    move()

    jobs.export(as_alice)

    archive = ZipFile(BytesIO(as_alice.get("/users/me/export").getvalue()))
    profile = json.loads(archive.read("profile.json"))
    assert (profile["aliases"][0]["uri"], profile["move"]["target_uri"]) == (dora.uri, emil.uri)


@pytest.mark.parametrize(
    "route",
    [
        "GET /users/me/aliases",
        "POST /users/me/aliases",
        "DELETE /users/me/aliases/1",
        "POST /users/me/move",
        "DELETE /users/me/move",
    ],
)
def test_the_routes_refuse_guests(fediverse, client, route):
    assert client.generic(*route.split()).status_code == 401


def test_a_site_without_federation_has_no_moving(bob, visit, sign_in):
    assert "/settings/move" not in visit(bob).get("/settings").text
    assert visit(bob).get("/settings/move").status_code == 404
    assert sign_in(bob).get("/users/me/aliases").status_code == 404


def test_the_page_works_without_scripts(fediverse, dora, alice, as_alice, visit, emil, move):
    add_alias(fediverse, as_alice, dora)
    move()
    browser = visit(alice)
    page = browser.get("/settings/move").text
    assert f"Remove @{dora.handle}" in page
    assert "Your followers do not come back" in page

    browser.post("/settings/move", {"remove": account_of(dora).id})
    browser.post("/settings/move", {"cancel": "1"})
    refusal = browser.post("/settings/move", {"new_account": "bob", "password": PASSWORD}).text

    assert User.objects.values_list("aliases", "moved_to_id").get(id=alice.id) == ([], None)
    assert "The new account must be on another server" in refusal
    assert PASSWORD not in refusal


def test_a_moved_account_is_not_suggested(alice, bob, carol, sign_in, move):
    accounts.follow(follower_id=carol.id, following_id=alice.id)
    accounts.follow(follower_id=bob.id, following_id=carol.id)
    as_bob = sign_in(bob)
    assert '"alice"' in as_bob.get("/users/me/suggestions").text

    move()

    assert '"alice"' not in as_bob.get("/users/me/suggestions").text
