"""A remote person moves. Followers go along only if both accounts agree."""

from datetime import timedelta

import pytest
from django.utils import timezone

from accounts import selectors
from accounts import services as accounts
from accounts.models import Follow, ListMember, Move, Mute, Note, User
from accounts.services import moving
from accounts.services.relations import moves
from common.fediverse.ids import user_uri
from federation.models import Actor, BarredActor
from tests.support.factories import UserFactory
from tests.support.features.federating import account_of, share
from tests.support.servers.loopback_sites import respond
from tests.support.servers.peers import Person


@pytest.fixture
def emil(emil, dora, follow):
    """dora's new account on a third server. alice follows dora."""
    emil.document["alsoKnownAs"] = [dora.uri]
    return emil


@pytest.fixture
def move(fediverse, dora):
    def move(target_uri):
        dora.document["movedTo"] = target_uri
        return fediverse.send(dora, "Move", dora.uri, target=target_uri)

    return move


@pytest.fixture
def home(carol, dora, follow):
    """dora's new account on this site."""
    return moving.add_alias(user_id=share(carol).id, alias_id=account_of(dora).id)


def relation(user, other):
    return selectors.get_relations(user.id, [other.id])[other.id]


def add_followers(fediverse, dora, count):
    users = [share(UserFactory.create()) for _ in range(count)]
    for user in users:
        fediverse.follow_remote(user, dora)
    return users


def test_a_follower_asks_the_new_account_and_keeps_the_choices(fediverse, alice, dora, emil, move):
    choices = {"notifies": True, "shows_reposts": False}
    accounts.change_follow(user_id=alice.id, target_id=account_of(dora).id, **choices)

    move(emil.uri)
    [request] = emil.peer.take()
    fediverse.send(emil, "Accept", request)

    assert (request["type"], dora.peer.take_types()) == ("Follow", ["Undo"])
    assert [*Follow.objects.values("following_id", *choices)] == [
        {"following_id": account_of(emil).id, **choices}
    ]
    assert (account_of(dora).num_followers, User.objects.get(id=alice.id).num_following) == (0, 1)


@pytest.mark.parametrize("is_locked", [False, True])
def test_followers_and_requesters_move_to_a_member(alice, bob, dora, home, move, is_locked):
    accounts.follow(follower_id=share(bob).id, following_id=account_of(dora).id)
    accounts.update_profile(user_id=home.id, locked=is_locked)

    move(user_uri(home.id))

    for user in (alice, bob):
        old, new = relation(user, account_of(dora)), relation(user, home)
        assert (old.following, old.requested) == (False, False)
        assert (new.following, new.requested) == (not is_locked, is_locked)


def test_blocks_mutes_notes_and_lists_go_along(alice, bob, dora, emil, move):
    old = {"target_id": account_of(dora).id}
    accounts.block(user_id=bob.id, **old)
    accounts.mute(user_id=alice.id, duration=3600, notifications=False, **old)
    accounts.write_note(user_id=alice.id, note="Met in Oslo", **old)
    accounts.add_member(
        user_id=alice.id, list_id=accounts.create_list(user_id=alice.id, name="Snow").id, **old
    )

    move(emil.uri)

    new = account_of(emil)
    assert relation(bob, new).blocking
    assert relation(bob, account_of(dora)).blocking
    old_mute, new_mute = Mute.objects.order_by("id").values_list("until", "hides_notifications")
    assert old_mute == new_mute
    assert Note.objects.get(target=new).text == "Met in Oslo"
    assert ListMember.objects.get().target == new


@pytest.mark.parametrize("protect", [accounts.block, accounts.mute], ids=["block", "mute"])
@pytest.mark.parametrize("is_member", [False, True], ids=["remote", "member"])
def test_a_follower_of_the_new_account_gets_only_the_note(
    fediverse, alice, dora, emil, home, move, protect, is_member
):
    if is_member:
        accounts.follow(follower_id=alice.id, following_id=home.id)
    else:
        fediverse.follow_remote(alice, emil)
    new = home if is_member else account_of(emil)
    accounts.write_note(user_id=alice.id, target_id=account_of(dora).id, note="Met in Oslo")
    protect(user_id=alice.id, target_id=account_of(dora).id)

    move(user_uri(home.id) if is_member else emil.uri)

    kept = relation(alice, new)
    assert (kept.following, kept.blocking, kept.muting) == (True, False, False)
    assert (Note.objects.get(target=new).text, emil.peer.take()) == ("Met in Oslo", [])


def test_a_member_who_moves_away_stays_followed_by_a_muter(fediverse, alice, bob, emil):
    fediverse.follow_remote(alice, emil)
    accounts.mute(user_id=alice.id, target_id=share(bob).id)
    Move.objects.create(
        user_id=bob.id, target_id=account_of(emil).id, moved_at=timezone.now(), is_pending=True
    )

    assert moves.apply_slice(bob.id)

    assert not relation(alice, account_of(emil)).muting


def test_choices_about_the_new_account_are_kept(alice, dora, home, move):
    list_id = accounts.create_list(user_id=alice.id, name="Snow").id
    accounts.follow(follower_id=alice.id, following_id=home.id)
    accounts.change_follow(user_id=alice.id, target_id=home.id, notifies=True)
    for target, note in ((account_of(dora), "old"), (home, "new")):
        accounts.write_note(user_id=alice.id, target_id=target.id, note=note)
        accounts.add_member(user_id=alice.id, list_id=list_id, target_id=target.id)

    move(user_uri(home.id))

    assert Follow.objects.get().notifies
    assert Note.objects.get(target=home).text == "new"
    assert ListMember.objects.get().target == home


@pytest.mark.parametrize("is_blocked_by_target", [False, True])
def test_the_target_and_blocked_users_keep_the_old_follow(
    fediverse, alice, dora, home, move, is_blocked_by_target
):
    fediverse.follow_remote(home, dora)
    blocker, blocked = (home, alice) if is_blocked_by_target else (alice, home)
    accounts.block(user_id=blocker.id, target_id=blocked.id)

    move(user_uri(home.id))

    assert account_of(dora).moved_to_id == home.id
    assert [follow.following for follow in Follow.objects.all()] == [account_of(dora)] * 2


def test_a_user_who_blocks_the_new_server_keeps_the_old_follow(alice, dora, emil, move):
    accounts.block_domain(user_id=alice.id, domain=emil.peer.domain)

    move(emil.uri)

    assert relation(alice, account_of(dora)).following
    assert emil.peer.take() == []


class TestRefusals:
    @pytest.fixture(autouse=True)
    def _nobody_moves(self, alice, dora, emil):
        yield
        assert [*Follow.objects.values_list("follower", "following__handle")] == [
            (alice.id, dora.handle)
        ]
        assert not Move.objects.exists()

    def test_an_alias_that_was_withdrawn_does_not_count(self, fediverse, emil, move, results):
        fediverse.look_up(emil.uri)
        del emil.document["alsoKnownAs"]

        move(emil.uri)

        assert results()["one_sided_move"] == 1

    def test_a_member_must_have_the_alias(self, bob, move, results):
        move(user_uri(share(bob).id))

        assert results()["one_sided_move"] == 1

    def test_a_member_must_share(self, home, move, results):
        accounts.update_profile(user_id=home.id, federates=False)

        move(user_uri(home.id))

        assert results()["unknown_object"] == 1

    def test_nobody_moves_another_person(self, fediverse, peer, dora, emil, results):
        neighbour = Person(peer, "nora")

        fediverse.send(emil, "Move", dora.uri, target=emil.uri)
        fediverse.send(neighbour, "Move", dora.uri, target=emil.uri)
        fediverse.post(neighbour, dora.activity("Move", dora.uri, target=emil.uri))
        fediverse.run()

        assert (results()["wrong_origin"], results()["wrong_signer"]) == (2, 1)

    def test_the_target_must_be_at_its_own_id(self, emil, peer, move, results):
        peer.routes["/copy"] = emil.peer.routes[emil.path]

        move(f"{peer.url}/copy")

        assert results()["wrong_origin"] == 1

    @pytest.mark.parametrize("target", [None, "own id"])
    def test_it_needs_another_account(self, dora, move, results, target):
        move(target and dora.uri)

        assert results()["malformed"] == 1

    def test_the_target_must_not_be_suspended(self, emil, move, results):
        emil.document["suspended"] = True

        move(emil.uri)

        assert results()["not_permitted"] == 1

    def test_the_target_must_not_have_moved(self, dora, emil, move, results):
        emil.document["movedTo"] = dora.uri

        move(emil.uri)

        assert results()["moved_target"] == 1

    def test_the_target_must_not_be_barred(self, fediverse, emil, move, results):
        BarredActor.objects.create(uri=emil.uri)
        move(emil.uri)
        fediverse.set_rule(emil.peer)
        move(emil.uri)

        assert (results()["not_permitted"], results()["barred_host"]) == (1, 1)

    def test_a_suspended_person_cannot_move(self, dora, emil, move, results):
        User.objects.filter(handle=dora.handle).update(suspended_at=timezone.now())

        move(emil.uri)

        assert results()["not_permitted"] == 1
        assert emil.peer.received == []


def test_a_second_target_must_wait_seven_days(dora, emil, home, move, results):
    move(emil.uri)
    move(user_uri(home.id))
    assert (results()["moved_recently"], account_of(dora).moved_to_id) == (1, account_of(emil).id)

    Move.objects.update(moved_at=timezone.now() - timedelta(days=7))
    move(user_uri(home.id))
    assert account_of(dora).moved_to_id == home.id


def test_a_replay_undoes_no_later_choice(fediverse, alice, bob, dora, emil, move):
    accounts.block(user_id=bob.id, target_id=account_of(dora).id)
    activity = move(emil.uri)
    accounts.unblock(user_id=bob.id, target_id=account_of(emil).id)
    del dora.document["movedTo"]
    fediverse.follow_remote(alice, dora)

    fediverse.post(dora, activity)
    fediverse.run()

    assert relation(alice, account_of(dora)).following
    assert not relation(bob, account_of(emil)).blocking
    assert account_of(dora).moved_to_id is None


def test_a_move_waits_for_a_target_that_is_down(fediverse, alice, emil, move):
    route, emil.peer.routes[emil.path] = emil.peer.routes[emil.path], respond(503)
    move(emil.uri)
    assert not Move.objects.exists()

    emil.peer.routes[emil.path] = route
    fediverse.end_pauses()
    fediverse.run()

    assert relation(alice, account_of(emil)).requested


class TestSlices:
    @pytest.fixture(autouse=True)
    def _begun(self, fediverse, dora, home, move, monkeypatch):
        monkeypatch.setattr(moves, "SLICE_SIZE", 2)
        add_followers(fediverse, dora, 2)
        move(user_uri(home.id))
        assert Follow.objects.filter(following=home).count() == 2

    def test_the_relay_moves_the_rest(self, home):
        moves.apply_moves()

        assert User.objects.get(id=home.id).num_followers == Follow.objects.count() == 3
        assert not Move.objects.get().is_pending

    def test_deleting_the_old_account_loses_nobody(self, fediverse, dora, home):
        fediverse.send(dora, "Delete", dora.uri)

        assert Follow.objects.filter(following=home).count() == 3
        assert not Move.objects.exists()

    def test_a_suspension_stops_it_and_the_same_move_continues_it(self, home, move):
        User.objects.filter(id=home.id).update(suspended_at=timezone.now())
        moves.apply_moves()
        assert Follow.objects.filter(following=home).count() == 2

        User.objects.filter(id=home.id).update(suspended_at=None)
        move(user_uri(home.id))
        assert Follow.objects.filter(following=home).count() == 3


def test_a_redirect_sets_and_clears_the_notice_and_moves_nobody(fediverse, alice, dora, emil):
    dora.document["movedTo"] = emil.uri
    fediverse.send(dora, "Update", dora.document)
    assert account_of(dora).moved_to_id == account_of(emil).id
    assert relation(alice, account_of(dora)).following

    del dora.document["movedTo"]
    fediverse.send(dora, "Update", dora.document)
    fediverse.pass_time(minutes=4)  # the first response may come from a cache
    fediverse.run()
    assert account_of(dora).moved_to_id is None


def test_a_chain_of_redirects_is_not_followed(fediverse, peer, dora, emil):
    dora.document["movedTo"], emil.document["movedTo"] = emil.uri, Person(peer, "nora").uri

    fediverse.look_up(dora.uri)

    assert Actor.objects.count() == 2


def test_a_redirect_to_a_member_needs_their_alias(fediverse, alice, dora):
    dora.document["movedTo"] = user_uri(alice.id)
    fediverse.look_up(dora.uri)
    assert account_of(dora).moved_to_id is None

    moving.add_alias(user_id=alice.id, alias_id=account_of(dora).id)
    fediverse.look_up(dora.uri)
    assert account_of(dora).moved_to_id == alice.id
