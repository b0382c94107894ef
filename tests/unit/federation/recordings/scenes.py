"""The steps that lead up to a recorded activity, and what alice sees after it."""

import re
from hashlib import sha256

from accounts import services as accounts
from accounts.models import Follow, User
from accounts.services import moving
from common.fediverse.ids import tweet_uri, user_uri
from federation.models import Actor
from moderation.models import Report
from tests.support.features.federating import account_of, share
from tests.support.servers.peers import EVERYONE
from tweets.models import Tweet

SHORT_WAITS = (6, 6, 6)  # in seconds; they release the activities that keep their distance
OPTIONS = ["tea & milk", "no", "Coffee"]


def _count_votes(tweet):
    return {option["text"]: option["num_votes"] for option in tweet["poll"]["options"]}


class Scene:
    """alice, and the actor of one recording."""

    def __init__(self, replay, name, client, bob):
        self.replay, self.client, self.alice, self.bob = replay, client, replay.member, bob
        self.server = name.partition("/")[0]
        self._activity = self._read(name)
        self.person = self._get_actor(self._activity)

    def _read(self, name):
        document = self.replay.read(name)
        return document[0] if isinstance(document, list) else document.get("body", document)

    def _get_actor(self, activity):
        uri = activity["actor"]
        return self.replay.get_person(
            activity["object"]["id"] if uri.endswith("/moderators") else uri, self.server
        )

    def _get_account_id(self):
        return self.replay.network.look_up(self.person.uri).result_id

    def _post(self, **fields):
        response = self.client.post("/tweet", {"content": "ours", **fields})
        self.replay.tweet_id = response.json()["tweet"]["id"]
        self.replay.wait(*SHORT_WAITS)

    def _update_origin(self, activity):
        """Makes the server serve what the activity says."""
        type, object = activity["type"], activity["object"]
        if type == "Announce" and isinstance(object, dict):
            self._get_actor(object)
            self._update_origin(object)
        elif type == "Delete":
            self.replay.remove(object if isinstance(object, str) else object["id"])
        elif type == "Update" and "publicKey" in object:
            self.replay.serve_actor(object)
        elif type in ("Create", "Update") and re.search(f"{EVERYONE}|as:Public", str(object)):
            # BookWyrm serves a `Comment` to other software as a `Note`.
            self.replay.serve(object | {"type": object["type"].replace("Comment", "Note")})

    # These steps deliver a recording.

    def send(self, name):
        activity = self._read(name)
        actor = self._get_actor(activity)
        self._update_origin(activity)
        self.replay.deliver(actor, activity)

    def forward(self, name, *, is_cached=False):
        signer = self._get_actor(self._read("mastodon/follow"))
        self.send_past_cache(name, signer, is_cached=is_cached)

    def forward_past_cache(self, name):
        self.forward(name, is_cached=True)

    def send_past_cache(self, name, signer=None, *, is_cached=True):
        """The origin serves its former document for three more minutes."""
        activity = self._read(name)
        if not is_cached:
            self._update_origin(activity)
        self.replay.deliver(signer or self.person, activity)
        self.replay.wait(60, 60, 59)
        self._update_origin(activity)
        self.replay.wait(62, 59)

    def send_with_header(self, name):
        """The header and the list name only alice as a follower."""
        recording = self.replay.read(name)
        digest = sha256(user_uri(self.alice.id).encode()).hexdigest()
        header = re.sub("[0-9a-f]{64}", digest, recording["headers"]["Collection-Synchronization"])
        self.replay.serve(self.replay.read("mastodon/followers_synchronization"))
        self.replay.deliver(self.person, recording["body"], {"collection-synchronization": header})

    def respond_to_a_removal(self, name):
        def respond(index):
            self.replay.deliver(self.person, self.replay.read(name)[index])

        respond(0)
        accounts.remove_follower(user_id=self.alice.id, target_id=account_of(self.person).id)
        self.replay.wait(31, *SHORT_WAITS)
        respond(1)
        respond(2)
        assert self.relation == {"following"}
        accounts.unfollow(follower_id=self.alice.id, following_id=self._get_account_id())
        self.replay.wait(*SHORT_WAITS)
        self.alice_asks()
        respond(3)
        respond(2)

    # These steps prepare one.

    def alice_asks(self):
        accounts.follow(follower_id=self.alice.id, following_id=self._get_account_id())
        self.replay.wait(*SHORT_WAITS)

    def alice_follows(self, user=None, person=None):
        person = person or self.person
        person.peer.take()
        self.replay.network.follow_remote(user or self.alice, person)

    def alice_follows_dora(self):
        self.alice_follows(person=self._get_actor(self._read("mastodon/follow")))

    def bob_follows(self):
        self.alice_follows(share(self.bob))

    def alice_locks(self):
        accounts.update_profile(user_id=self.alice.id, locked=True)

    def alice_posts(self):
        self._post()

    def alice_polls(self):
        self._post(poll={"options": OPTIONS})

    def alice_quotes(self):
        self._post(quote_of=self._posts[0]["id"])
        self.replay.serve(self.replay.read("mastodon/stamp"))

    def alice_adds_alias(self):
        moving.add_alias(user_id=self.alice.id, alias_id=self._get_account_id())

    def alice_removes_follower(self):
        accounts.remove_follower(user_id=self.alice.id, target_id=account_of(self.person).id)
        self.replay.wait(*SHORT_WAITS)

    def actor_follows(self):
        self.replay.network.send(self.person, "Follow", user_uri(self.alice.id))

    def deleted_post_arrives(self):
        self.replay.network.publish(self.person, id=self._activity["object"]["id"])
        assert self.texts == ["hello"]

    def first_version_arrives(self):
        first_version = self._activity["object"] | {
            "content": "first",
            "contentMap": None,
            "updated": None,
        }
        self.replay.network.send(self.person, "Create", first_version)
        assert self.texts == ["first"]

    def actor_is_known(self):
        self._get_account_id()

    # These properties say what alice sees.

    @property
    def _posts(self):
        ids = Tweet.objects.exclude(url="").order_by("id").values_list("id", flat=True)
        responses = (self.client.get(f"/tweet/{id}") for id in ids)
        return [response.json()["tweet"] for response in responses if response.status_code == 200]

    @property
    def _own_tweet(self):
        return self.client.get(f"/tweet/{self.replay.tweet_id}").json()["tweet"]

    @property
    def _user(self):
        actor = Actor.objects.filter(uri=self.person.uri).first()
        return actor and self.client.get(f"/users/{actor.handle}").json().get("user")

    @property
    def texts(self):
        """The texts of all remote posts that she can open."""
        return [self.replay.with_recorded_hosts(post["content"]) for post in self._posts]

    @property
    def feed(self):
        tweets = self.client.get("/feed").json()["tweets"]
        return [self.replay.with_recorded_hosts(tweet["content"]) for tweet in tweets]

    @property
    def visibility(self):
        return self._posts[-1]["visibility"]

    @property
    def warning(self):
        return self._posts[-1]["content_warning"]

    @property
    def images(self):
        return [image["alt"] for image in self._posts[-1]["media"]]

    @property
    def focus(self):
        return self._posts[-1]["media"][0]["focus"]

    @property
    def poll(self):
        """The remote poll's numbers, which she sees after a vote for its first option."""
        response = self.client.post(f"/tweet/{self._posts[-1]['id']}/vote", {"choices": [0]})
        assert response.status_code == 200, response.content
        return _count_votes(response.json()["tweet"])

    @property
    def votes(self):
        return _count_votes(self._own_tweet)

    @property
    def counts(self):
        kinds = ("likes", "reposts", "replies", "quotes")
        return {kind: count for kind in kinds if (count := self._own_tweet[f"num_{kind}"])}

    @property
    def notified(self):
        rows = self.client.get("/users/me/notifications").json()["notifications"]
        return [row["kind"] for row in rows]

    @property
    def relation(self):
        names = ("following", "followed_by", "requested", "requested_by")
        return {name for name in names if self._user["relation"][name]}

    @property
    def may_follow(self):
        return self.client.post(f"/users/{self.person.handle}/follow").status_code == 200

    @property
    def name(self):
        return self._user and self._user["display_name"]

    @property
    def has_stamp(self):
        return (
            "quoteAuthorization" in self.replay.network.get(tweet_uri(self.replay.tweet_id)).json()
        )

    @property
    def is_detached(self):
        return self._own_tweet["quote_detached"]

    # These say what others see.

    @property
    def num_accepts(self):
        return len(self.replay.list_received("Accept"))

    @property
    def bob_is_following(self):
        ids = Follow.objects.filter(follower_id=self.bob.id).values_list("following_id", flat=True)
        return [
            "actor" if user == account_of(self.person) else user.username
            for user in User.objects.filter(id__in=[*ids])
        ]

    @property
    def reports(self):
        return [*Report.objects.values_list("text", flat=True)]
