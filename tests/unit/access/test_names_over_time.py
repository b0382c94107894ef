"""A name makes a reader only of the person who had it when the author typed it."""

from collections.abc import Callable
from itertools import count

import pytest
from django.test import Client
from hypothesis import example, given
from hypothesis import settings as hypothesis_settings
from hypothesis import strategies as st

from accounts import services as accounts
from accounts.models import User
from tests.support.factories import PASSWORD, UserFactory
from tests.support.features.drafts import DRAFTS, body_of, make_due, schedule
from tests.support.features.messages import readers
from tests.support.features.timelines import Person
from tests.support.visitors.html_forms import submit
from tests.support.visitors.third_party import app_of
from tweets.models import Draft, Tweet
from tweets.services.scheduling import post_due_drafts

pytestmark = pytest.mark.django_db(transaction=True)

NAMES = ("kim", "lee")
_numbers = count()  # no name is given out twice, so each story needs its own


class Story:
    """Alice writes one restricted tweet to bob, while the owners of other names come and go."""

    def __init__(self, alice: User, visibility: str) -> None:
        self.user, self.author, self.visibility = alice, Person(alice), visibility
        self.usernames = {name: f"{name}{next(_numbers)}" for name in NAMES}
        self.owners: dict[str, User] = {}
        self.absent_names: set[str] = set()  # their owners have left at some time
        self.meanings: dict[str, User | None] = {}  # the typed names, and their owners at that time
        self.marker = f"secret{next(_numbers)}."
        self.text, self.draft_id = f"@bob {self.marker}", None

    # The steps of other people.

    def register(self, name: str) -> None:
        if name not in self.owners:
            self.owners[name] = UserFactory.create(username=self.usernames[name])

    def take_name(self, name: str) -> None:
        if name not in self.owners:
            self.owners[name] = UserFactory.create(username=f"other{next(_numbers)}")
            self._rename(self.owners[name], self.usernames[name])

    def give_name_up(self, name: str) -> None:
        if user := self._find_active_owner(name):
            self._rename(user, f"other{next(_numbers)}")

    def leave(self, name: str) -> None:
        if user := self._find_active_owner(name):
            accounts.suspend(user_id=user.id)
            self.absent_names.add(name)

    def come_back(self, name: str) -> None:
        if name in self.owners and User.objects.filter(id=self.owners[name].id).exists():
            accounts.restore(user_id=self.owners[name].id)

    def delete(self, name: str) -> None:
        if user := self._find_active_owner(name):
            accounts.delete_user(user_id=user.id)
            self.absent_names.add(name)

    # The author's steps. Each edit types the name, or corrects a comma if the text has it already.

    def write(self, name: str) -> None:
        self._type(name, lambda text: bool(self.author.post(text, visibility=self.visibility)))

    def schedule(self, name: str) -> None:
        self._type(name, lambda _: True)
        self.draft_id = schedule(self.author.client, self.text, visibility=self.visibility)["id"]

    def let_time_pass(self, _: str = "") -> None:
        make_due()
        post_due_drafts()

    def edit(self, name: str, **options: bool) -> None:
        patch = self.author.client.patch
        if tweet := self.find_tweet():
            path = f"/tweet/{tweet.id}"
            self._type(
                name, lambda text: patch(path, options | {"content": text}).status_code == 200
            )
        else:
            path = f"{DRAFTS}/{self.draft_id}"
            self._type(name, lambda text: patch(path, body_of(text)).status_code == 200)

    def edit_and_check_names(self, name: str) -> None:
        self.edit(name, check_names=True)

    def edit_in_app(self, name: str) -> None:
        if tweet := self.find_tweet():
            app, path = app_of(self.user), f"statuses/{tweet.id}"
            self._type(name, lambda text: app.ask("PUT", path, status=text).status_code == 200)

    def edit_on_page(self, name: str) -> None:
        # The page fixes the recipients of a message, after which its names are only text.
        if (tweet := self.find_tweet()) and self.visibility == "followers":
            browser = Client()
            browser.post("/login", {"email": self.user.email, "password": PASSWORD})
            page = browser.get(f"/@alice/{tweet.id}/edit")
            self._type(name, lambda text: submit(page, content=text).status_code == 200)

    def check_readers(self) -> None:
        tweet = self.find_tweet()
        for name in NAMES:
            if tweet and (user := self._find_active_owner(name)):
                can_read = bool(readers(tweet.id, [Person(user)]))
                if self.meanings.get(name) != user:
                    assert not can_read
                elif name not in self.absent_names:
                    assert can_read

    def find_tweet(self) -> Tweet | None:
        return Tweet.objects.filter(content__contains=self.marker).first()

    def _type(self, name: str, save: Callable[[str], bool]) -> None:
        text = self.text + (" ," if name in self.meanings else f" @{self.usernames[name]}")
        if save(text):
            self.text = text
            self.meanings.setdefault(name, self.owners.get(name))

    def _find_active_owner(self, name: str) -> User | None:
        owner = self.owners.get(name)
        return owner and User.objects.active().filter(id=owner.id).first()

    def _rename(self, user: User, username: str) -> None:
        User.objects.update(renamed_at=None)
        body = {"username": username, "password": PASSWORD}
        assert Person(user).client.post("/users/me/username", body).status_code in (200, 422)


Step = Callable[[Story, str], None]
ARRIVALS: list[Step] = [Story.register, Story.take_name]
CHANGES: list[Step] = [*ARRIVALS, Story.give_name_up, Story.leave, Story.come_back, Story.delete]
EDITS: list[Step] = [Story.edit, Story.edit_and_check_names, Story.edit_in_app, Story.edit_on_page]
each_visibility = pytest.mark.parametrize("visibility", ["followers", "mentioned"])


def lists_of(steps: list[Step], **sizes: int) -> st.SearchStrategy[list[tuple[Step, str]]]:
    return st.lists(st.tuples(st.sampled_from(steps), st.sampled_from(NAMES)), **sizes)


@pytest.mark.slow
@each_visibility
@pytest.mark.parametrize("begin", [Story.write, Story.schedule])
def test_only_the_owner_at_the_time_of_typing_reads(
    alice: User, bob: User, begin: Step, visibility: str, pytestconfig: pytest.Config
) -> None:
    @hypothesis_settings(max_examples=100 if pytestconfig.getoption("--full") else 10)
    @given(
        lists_of(CHANGES, max_size=2),
        lists_of([*CHANGES, *EDITS, Story.let_time_pass], min_size=4, max_size=10),
    )
    @example([], [(Story.register, "kim"), (Story.edit, "kim")])
    def check(earlier: list[tuple[Step, str]], later: list[tuple[Step, str]]) -> None:
        Draft.objects.all().delete()
        story = Story(alice, visibility)
        for step, name in [*earlier, (begin, "kim"), *later, (Story.let_time_pass, "")]:
            step(story, name)
            story.check_readers()

    check()


@pytest.mark.parametrize("arrive", ARRIVALS)
@pytest.mark.parametrize(
    ("visibility", "edit"),
    [("followers", edit) for edit in EDITS]
    + [("mentioned", edit) for edit in EDITS if edit is not Story.edit_on_page],
)
def test_an_edit_adds_only_the_name_that_it_types(
    alice: User, bob: User, visibility: str, edit: Step, arrive: Step
) -> None:
    story = Story(alice, visibility)
    story.write("kim")
    arrive(story, "kim")
    arrive(story, "lee")

    edit(story, "lee")

    people = [Person(User.objects.get(id=user.id)) for user in (bob, *story.owners.values())]
    assert readers(story.find_tweet().id, people) == ["bob", story.usernames["lee"]]
