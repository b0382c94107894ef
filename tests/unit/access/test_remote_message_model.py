"""The model test of messages, with two of its five people on another server."""

from collections.abc import Sequence

import hypothesis
import pytest
from hypothesis import strategies as st
from hypothesis.stateful import precondition, rule, run_state_machine_as_test

from accounts.models import User
from common.errors import Forbidden, NotFound
from common.fediverse.ids import user_uri
from tests.conftest import is_real
from tests.support.factories import UserFactory
from tests.support.features.federating import Network, account_of, share
from tests.support.features.remote import make_remote_tweet
from tests.support.features.timelines import Person
from tests.support.fixture_types import Drain
from tests.support.servers import peers
from tests.unit.access.message_model import Message
from tests.unit.access.test_message_model import Messaging, some

pytestmark = [pytest.mark.slow, pytest.mark.long if is_real() else pytest.mark.embedded]

DORA, EMIL, SUCCESSOR = 3, 4, 5  # the successor takes over dora's handle


class FederatedMessaging(Messaging):
    def __init__(self, drain: Drain, fediverse: Network, followed: User) -> None:
        self.fediverse, self.peer, self.followed = fediverse, fediverse.peers[0], followed
        fediverse.lift_rules()
        super().__init__(drain)

    @rule(author=st.sampled_from([DORA, EMIL]), named=some, recipients=some)
    def receive(self, author: int, named: frozenset[int], recipients: frozenset[int]) -> None:
        """Stores a remote message. The names in its text make no readers."""
        world = self.world
        [author] = world.owners([author])
        message = Message(author, self._text(named), frozenset())
        message.stored = world.resolve(author, recipients)
        while refusing := world.find_refusing(message):
            message.stored -= refusing
        is_stored = author not in world.gone and message.stored - world.remote
        sender = User.objects.get(id=self.people[author].id)
        to = [User(id=self.people[x].id) for x in recipients]
        try:
            tweet = make_remote_tweet(sender, message.text, to=to, visibility="mentioned")
        except Forbidden, NotFound:
            assert not is_stored
        else:
            assert is_stored
            message.text = tweet.content
            self._add([str(tweet.id)], [message])

    @precondition(lambda self: not self.world.successors and DORA not in self.world.gone)
    @rule()
    def pass_handle(self) -> None:
        name = self.names[DORA].partition("@")[0]
        self.people.append(Person(self._introduce(peers.Person(self.peer, name))))
        self.world.remote.add(SUCCESSOR)
        self.world.successors[DORA] = SUCCESSOR

    @rule()
    def suspend_or_restore_host(self) -> None:
        if DORA in self.world.gone:
            self.fediverse.lift_rules()
        else:
            self.fediverse.set_rule(self.peer)
        self.world.gone ^= self.world.remote

    def _create_users(self, names: Sequence[str]) -> list[User]:
        """Gives the remote people the names of the first two members."""
        self.world.remote = {DORA, EMIL}
        members = list(map(share, super()._create_users(names[:DORA])))
        return members + [self._introduce(peers.Person(self.peer, name)) for name in names[:2]]

    def _introduce(self, person: peers.Person) -> User:
        self.fediverse.send(person, "Follow", user_uri(self.followed.id))
        return account_of(person)


@pytest.mark.usefixtures("peer")
def test_messages_reach_exactly_their_recipients_on_a_federating_site(
    drain: Drain, fediverse: Network, pytestconfig: pytest.Config
) -> None:
    examples, steps = (30, 25) if pytestconfig.getoption("--full") else (2, 10)
    phases = [hypothesis.Phase.generate]  # shrinking a failure would take minutes
    settings = hypothesis.settings(max_examples=examples, stateful_step_count=steps, phases=phases)
    followed = share(UserFactory.create())

    run_state_machine_as_test(
        lambda: FederatedMessaging(drain, fediverse, followed), settings=settings
    )


@pytest.mark.usefixtures("peer")
def test_a_handle_passes_on_after_a_suspension(drain: Drain, fediverse: Network) -> None:
    machine = FederatedMessaging(drain, fediverse, share(UserFactory.create()))
    named = frozenset({1, DORA})

    machine.write(0, [named], None, None, "now")
    machine.receive(DORA, named, frozenset({0}))
    machine.suspend_or_restore_host()
    machine.write(0, [named], None, None, "draft")
    machine.every_surface_agrees()
    machine.suspend_or_restore_host()
    machine.pass_handle()
    machine.post_a_draft()
    machine.edit(0, named, keeps=False)
    machine.write(0, [named], None, None, "now")

    machine.every_surface_agrees()
    members = [message.members for message in machine.world.messages.values()]
    assert members == [{0, 1, DORA}, {0, DORA}, {0, 1, SUCCESSOR}]


@pytest.mark.usefixtures("peer")
def test_a_reply_does_not_reach_the_new_owner_of_a_handle(drain: Drain, fediverse: Network) -> None:
    machine = FederatedMessaging(drain, fediverse, share(UserFactory.create()))
    named = frozenset({DORA})

    machine.write(0, [named], None, None, "now")
    machine.pass_handle()
    machine.write(0, [named], None, 0, "now")
    machine.write(0, [named, frozenset()], None, 0, "scheduled")

    machine.every_surface_agrees()
    assert [message.members for message in machine.world.messages.values()] == [{0, DORA}]
