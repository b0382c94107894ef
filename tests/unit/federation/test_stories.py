"""A member and a person on each kind of server go through a whole story, and end in agreement."""

import pytest

from accounts import services as accounts
from common.fediverse.ids import tweet_uri, user_uri
from federation.models import Delivery, Incoming, Unverified
from tests.support.draining import drain
from tests.support.features.beliefs import read_ours, read_theirs
from tests.support.features.federating import account_of, tweet_of
from tests.support.features.polls import OPTIONS, totals
from tests.support.features.questions import counts_of
from tests.support.servers.peers import Person
from tests.support.servers.profiles import PROFILES


class Story:
    """Each chapter ends with both sides believing the same."""

    def __init__(self, server, alice, client):
        self.server, self.profile, self.client = server, server.profile, client
        self.alice, self.alice_uri = alice, user_uri(alice.id)
        self.xia = server.add_person("xia")
        self.followed = server.community or self.xia

    def agree(self):
        self.server.settle()
        ours = read_ours(self.server)
        assert ours == read_theirs(self.server)
        return ours

    def write(self, path, content, **fields):
        response = self.client.post(path, {"content": content, **fields})
        assert response.status_code == 200, response.content
        return response.json()["tweet"]["id"]

    def read_earlier_posts(self):
        posts = [self.server.post(self.xia, "Frost")]
        if self.profile.lists_replies:
            posts.append(self.server.reply(self.server.add_person("yuki"), posts[0], "Cold"))
        self.server.outbox.clear()  # their activities are lost
        for uri, num_posts in ((self.xia.uri, 1), (posts[0]["id"], len(posts))):
            self.client.post("/lookups", {"query": uri})
            self.server.settle()
            self.server.network.fill()
            assert len(read_ours(self.server).posts) == num_posts
        for post in reversed(posts):
            self.server.delete(post)
        self.agree()

    def follow(self):
        followed_id = self.server.network.look_up(self.followed.handle).result_id
        accounts.follow(follower_id=self.alice.id, following_id=followed_id)
        if self.profile.can_follow:
            self.server.follow(self.xia, self.alice_uri)
        assert len(self.agree().follows) == 1 + self.profile.can_follow

    def post(self):
        self.her_post = self.server.post(self.xia, "Snow", **self.profile.warning)
        self.agree()
        [shown] = self.client.get("/feed").json()["tweets"]
        assert (shown["uri"], bool(shown["content_warning"])) == (self.her_post["id"], True)

    def reply(self):
        self.our_id = self.write(f"/tweet/{tweet_of(self.her_post).id}/reply", "Where?")
        self.agree()
        self.her_reply = self.server.reply(
            self.xia, self.server.copies[tweet_uri(self.our_id)], "Here"
        )
        self.agree()
        assert str(tweet_of(self.her_reply).parent_id) == self.our_id

    def get_a_strangers_reply(self):
        stranger = Person(self.server.network.add_peer(), "emil")
        reply = stranger.note("Lovely", inReplyTo=self.her_post["id"])
        self.server.posts[reply["id"]] = reply
        self.server.forward(self.xia, stranger.activity("Create", reply))
        self.agree()
        assert tweet_of(reply).parent_id == tweet_of(self.her_post).id

    def like(self):
        self.client.post(f"/tweet/{tweet_of(self.her_post).id}/like")
        for act in (self.server.like, self.server.unlike, self.server.like):
            act(self.xia, tweet_uri(self.our_id))
            likes = self.agree().likes
        assert len(likes) == 2

    def quote(self):
        quoting, asks = self.server.quoting, self.profile.asks_to_quote
        body = {"content": "See", "quote_of": str(tweet_of(self.her_post).id)}
        our_id = self.client.post("/tweet", body).json()["tweet"]["id"]
        self.server.settle()
        assert ("quoteAuthorization" in self.server.copies[tweet_uri(our_id)]) == asks
        if self.profile.can_quote:
            hers = quoting.quote(self.xia, tweet_uri(our_id), "Indeed")
            self.server.settle()
            assert (tweet_of(hers).content, hers["id"] in quoting.approved) == ("Indeed", asks)
            self.client.delete(f"/tweet/{our_id}/quotes/{tweet_of(hers).id}")
            self.server.settle()
            assert quoting.approved == {}
            self.server.delete(hers)
        if asks:
            quoting.revoke(tweet_uri(our_id))
            self.server.settle()
            assert "quote" not in self.server.copies[tweet_uri(our_id)]
        self.client.delete(f"/tweet/{our_id}")
        self.agree()

    def edit(self):
        self.client.patch(f"/tweet/{self.our_id}", {"content": "Where is it?"})
        self.server.edit(self.her_post, "Much snow")
        assert {"Where is it?", "Much snow"} <= set(self.agree().posts.values())

    def change_profile(self):
        self.server.cache.read(self.xia.document)
        self.xia.document["summary"] = "Gardener"
        self.server.network.send(self.xia, "Update", self.xia.document)
        self.server.network.pass_time(minutes=5)
        self.agree()
        assert account_of(self.xia).bio == "Gardener"

    def miss_a_removal(self):
        self.server.remove_follower(self.xia, self.alice_uri)
        self.server.outbox.clear()
        post = self.server.post(self.xia, "Not for alice", to=self.xia.followers)
        del self.server.posts[post["id"]]  # the site must not have it
        assert (self.alice_uri, self.xia.uri) not in self.agree().follows

    def vote(self):
        hers = self.server.polls.ask(self.xia, OPTIONS)
        body = {"content": "Which?", "poll": {"options": OPTIONS, "multiple": True}}
        our_id = self.client.post("/tweet", body).json()["tweet"]["id"]
        our_uri = tweet_uri(our_id)
        self.agree()
        path = f"/tweet/{tweet_of(hers).id}"
        self.client.post(f"{path}/vote", {"choices": [0, 2]})
        self.server.polls.vote(self.xia, our_uri, "Tea", "Coffee")
        self.agree()
        self.server.polls.close(hers)
        self.agree()
        poll = self.client.get(path).json()["tweet"]["poll"]
        assert (totals(poll), poll["ended"]) == ([*counts_of(hers).values()], True)
        assert counts_of(hers) == {"Tea": 1, "Coffee": 0, "Water": 1}
        assert counts_of(self.server.copies[our_uri]) == {"Tea": 1, "Coffee": 1, "Water": 0}
        self.server.delete(hers)
        self.client.delete(f"/tweet/{our_id}")
        self.agree()

    def remove_a_follower_and_post_for_the_others(self):
        yuki = self.server.add_person("yuki2")
        self.server.follow(yuki, self.alice_uri)
        self.agree()
        accounts.remove_follower(user_id=self.alice.id, target_id=account_of(yuki).id)
        first_id = self.write("/tweet", "Between us", visibility="followers")
        ids = [first_id, self.write(f"/tweet/{first_id}/reply", "And more")]
        self.server.settle()
        receiving = self.server.receiving
        assert [receiving.readers[tweet_uri(id)] for id in ids] == [{self.xia.uri}] * 2
        assert (receiving.orphans, self.server.blocks) == (set(), {})
        self.server.unfollow(yuki, self.alice_uri)  # some servers ignore the removal
        for id in ids:
            self.client.delete(f"/tweet/{id}")
        self.agree()

    def remove_the_followed_person_as_a_follower(self):
        accounts.remove_follower(user_id=self.alice.id, target_id=account_of(self.xia).id)
        self.server.settle()
        self.server.network.pass_time(seconds=30)
        assert self.agree().follows == {(self.alice_uri, self.xia.uri)}

    def follow_again_at_once(self):
        pair = {"follower_id": self.alice.id, "following_id": account_of(self.followed).id}
        accounts.unfollow(**pair)
        drain()
        accounts.follow(**pair)
        assert (self.alice_uri, self.followed.uri) in self.agree().follows

    def block_and_unblock(self):
        pair = {"user_id": self.alice.id, "target_id": account_of(self.followed).id}
        accounts.block(**pair)
        self.server.settle()
        assert self.server.follows == {}
        if self.profile.can_block:
            self.server.block(self.xia, self.alice_uri)
            self.server.settle()
            assert len(read_ours(self.server).blocks) == len(self.server.blocks) == 2
        accounts.unblock(**pair)
        self.server.settle()
        self.server.unblock(self.xia, self.alice_uri)
        assert self.agree().blocks == set()

    def unfollow(self):
        accounts.unfollow(follower_id=self.alice.id, following_id=account_of(self.followed).id)
        self.server.unfollow(self.xia, self.alice_uri)
        assert self.agree().follows == set()

    def move(self):
        successor = self.server.add_person("xia2")
        self.server.move(self.xia, successor)
        assert self.agree().follows == {
            (self.alice_uri, successor.uri),
            (self.xia.uri, self.alice_uri),
        }

    def delete(self):
        self.client.delete(f"/tweet/{self.our_id}")
        for post in (self.her_reply, self.her_post):
            self.server.delete(post)
        assert set(self.agree().posts.values()) <= {"Lovely"}
        accounts.delete_user(user_id=self.alice.id)
        assert self.agree().follows == set()


@pytest.mark.parametrize("profile", PROFILES, ids=str)
def test_both_sides_agree_throughout_a_whole_story(serve, profile, alice, as_alice):
    story = Story(serve(profile), alice, as_alice)

    story.follow()
    story.read_earlier_posts()
    story.post()
    story.reply()
    if profile.forwards_replies:
        story.get_a_strangers_reply()
    story.like()
    story.quote()
    story.edit()
    story.change_profile()
    if profile.has_polls:
        story.vote()
    if profile.can_follow:
        story.remove_a_follower_and_post_for_the_others()
    if profile.can_block:
        story.remove_the_followed_person_as_a_follower()
    story.follow_again_at_once()
    if not profile.ignores_endings:
        story.block_and_unblock()
    story.follow()
    story.unfollow()
    story.follow()
    if profile.synchronizes_followers:
        story.miss_a_removal()
        story.follow()
    if profile.can_move:
        story.move()
    story.delete()
    story.server.network.pass_time(minutes=1)  # an unanswered request to quote is due again
    story.agree()

    assert [model.objects.count() for model in (Delivery, Incoming, Unverified)] == [0, 0, 0]
