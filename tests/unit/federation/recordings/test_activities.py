"""Delivers each activity that six real servers have sent, and checks what alice then sees.

A row has the steps before the activity, which are methods of `Scene` or other recordings. Its
keywords are properties of `Scene`, with their expected values.
"""

import re
from collections import Counter

import pytest

from tests.support.servers.recordings import Replay, list_recordings
from tests.unit.federation.recordings.scenes import Scene
from tests.unit.federation.recordings.test_exports import EXPORTS


class Text(str):
    """Equals any text that has something in place of each `***`."""

    __slots__ = ()
    __hash__ = str.__hash__

    def __eq__(self, other):
        return bool(re.fullmatch(".+".join(map(re.escape, self.split("***"))), other, re.DOTALL))


def row(*steps, by=Scene.send, dropped=None, **expected):
    return steps, by, dropped, expected


def post(text, *steps, **expected):
    """A post that reaches the feed of a follower."""
    return row(Scene.alice_follows, *steps, feed=[Text(text)], **expected)


def reply(text):
    return row(Scene.alice_posts, texts=[Text(text)], counts={"replies": 1}, notified=["reply"])


def vote(option):
    votes = {"tea & milk": 0, "no": 0, "Coffee": 0} | {option: 1}
    return row(Scene.alice_polls, votes=votes, texts=[], notified=[])


ACCEPT = row(Scene.alice_asks, relation={"following"})
FOLLOW = row(relation={"followed_by"}, notified=["follow"], num_accepts=1)
UNFOLLOW = row(Scene.actor_follows, relation=set())
LIKE = row(Scene.alice_posts, counts={"likes": 1}, notified=["like"])
REPOST = row(Scene.alice_posts, counts={"reposts": 1}, notified=["repost"])
MOVE = row(Scene.bob_follows, Scene.alice_adds_alias, bob_is_following=["alice"])
UNSUPPORTED = row(Scene.actor_is_known, dropped="unsupported")
DRINKS = {"tea & milk": 1, "coffee": 0, "water": 0}
COVER = ["A. Writer: The Kelp Year"]

MISSKEY = {
    "accept": ACCEPT,
    "add_pin": UNSUPPORTED,
    "announce": REPOST,
    "block": row(Scene.alice_follows, may_follow=False),
    "delete_actor": row(Scene.alice_follows, name=None),
    "delete_note": row(Scene.alice_follows, Scene.deleted_post_arrives, texts=[]),
    "flag": row(reports=[Text("Note: ***spam we7cf43 bad")]),
    "follow": FOLLOW,
    "like_with_emoji": LIKE,
    "move": MOVE,
    "note_direct": row(texts=["direct w1716eb"], visibility="mentioned"),
    "note_followers_long": post("long w58751d ***water.", visibility="followers"),
    "note_markup": post("w0a5ac6 bold it code ~~gone~~ a label (https://blog.example/x) ***"),
    "note_mentions_and_emoji": post(
        "w5ac59c Hello @alice, and @moe***:kelp_wave:***10:30:00", notified=["mention"]
    ),
    "note_public": post(
        "public w025108 #Kelp #昆布 https://blog.example/?a=1&b=2 and 1 < 2 & so\nline\n\npara"
    ),
    "note_twelve_pictures": post(
        "w5c0d25\nhttps://***\nhttps://***", images=[f"p{number}" for number in range(10)]
    ),
    "note_video": post("w122724", images=["a test card"]),
    "note_warning": post("wd73e56 hidden", warning=Text('Q&A: it\'s "1 < 2" bold')),
    "poll": post("w922b19 which?", poll={"tea & milk": 1, "coffee :kelp_wave:": 0, "water": 0}),
    "poll_update": post(
        "w922b19 which?", "poll", poll={"tea & milk": 2, "coffee :kelp_wave:": 1, "water": 1}
    ),
    "poll_without_end": post("w47c3a1 no end", poll={"yes": 1, "no": 0}),
    "quote_of_ours": row(Scene.alice_posts, texts=["w1757b7 their quote"], counts={"quotes": 1}),
    "quote_of_third": post("wa5d9d8 third quote\n\nRE: https://misskey.example/notes/***"),
    "reject_request": row(Scene.alice_asks, relation=set()),
    "reply": reply("@alice reply w5eeba5"),
    "responses_to_a_removal": row(
        Scene.actor_follows, Scene.alice_asks, by=Scene.respond_to_a_removal, relation={"following"}
    ),
    "undo_announce": row(Scene.alice_posts, "announce", counts={}),
    "undo_block": row(Scene.actor_is_known, "block", may_follow=True),
    "undo_delete_actor": row(Scene.actor_is_known, "delete_actor", dropped="unsupported"),
    "undo_follow": UNFOLLOW,
    "undo_like": row(Scene.alice_posts, "like_with_emoji", counts={}),
    "update_actor": row(Scene.alice_follows, name="Mia :kelp_wave: & <Co> $[x2 big]"),
    "vote": vote("tea & milk"),
}
SNAC = {
    "accept": ACCEPT,
    "delete_note": row(Scene.alice_follows, "update_note", texts=[]),
    "emoji_react": row(Scene.alice_posts, dropped="unsupported", counts={}),
    "follow": FOLLOW,
    "like": LIKE,
    "move": MOVE,
    "note_followers": post("private w5ed532 #Kelp *** and 1 < 2 & so", visibility="followers"),
    "note_markdown": post("Head\n\nbold it code ~~gone~~ ***> quoted line***- one\n- two***"),
    "note_pictures": post("w4a5a5a two pictures", images=['A green "card" & more', "second"]),
    "note_public": post("public w298645 #Kelp https://blog.example/?a=1&b=2 and 1 < 2 & so"),
    "poll": post("w2407c0 which?", poll=DRINKS),
    "reply": reply("@alice reply w7865f7"),
    "undo_follow": UNFOLLOW,
    "undo_like": row(Scene.alice_posts, "like", counts={}),
    "undo_request": row(Scene.alice_locks, Scene.actor_follows, relation=set()),
    "update_note": post("w0c51b4 edited", Scene.first_version_arrives),
    "vote_from_app": vote("tea & milk"),
    "vote_from_page": vote("no"),
}
WORDPRESS = {
    "accept": row(Scene.alice_asks, relation={"following"}, name="Wanda O'Neil & Co"),
    "announce_create": post("Note warned waf2751", warning="Storm damage"),
    "article": post(
        "Tagged wfda215\n\nWhat we learnt from one winter.\n"
        "https://blog.example/2027/01/tagged-wfda215/\n#Boats #harbourLife"
    ),
    "article_before_trash": post("Edit wd1bf40\n\nKelp. ***/2027/01/edit-wd1bf40/"),
    "article_restored": row(
        Scene.alice_follows,
        "article_before_trash",
        "delete_article",
        texts=[Text("Edited wd1bf40\n\nKelp. ***")],
    ),
    "article_warning": post("Warned w780d81\n\nBody under a warning. ***", warning="Storm damage"),
    "comment": reply("@alice Thank you, wafb124! It\u2019s 1 < 2."),
    "delete_article": row(Scene.alice_follows, "article_before_trash", texts=[]),
    "note_with_picture": post("Note with picture wdf09cc\n\nCaption of it", images=["A red boat"]),
    "reply_to_our_page": reply("***A blog\u2019s answer w53a60f"),
    # Its actor is a collection, so the new name arrives only with the next refresh.
    "update_of_blog": row(Scene.alice_follows, dropped="unsupported", name="Harbour Notes"),
}
BOOKWYRM = {
    "accept": ACCEPT,
    "announce": REPOST,
    "comment": post("w8a5b5d\n\n(comment on The Kelp Year ***)", images=COVER),
    "move": MOVE,
    "rating": post('Review of "The Kelp Year" (4 stars): None\n\nrated The Kelp Year ***: 4 stars'),
    "review": post(
        'Review of "The Kelp Year" (4.5 stars): A slow tide w69e368\n\nThe first half is slow. '
        "***\n\nRead it. #kelp\nhttps://books.example/user/bea/review/1",
        images=COVER,
    ),
    "review_followers": post(
        "Review of ***\n\nOnly my followers may read this text.", visibility="followers"
    ),
    "update_comment": post("w8a5b5d edited", "comment"),
}
TAKAHE = {
    "delete_note": row(Scene.alice_follows, "update_note", texts=[]),
    "follow": FOLLOW,
    "note_public": post("public wc6a34b #Kelp https://blog.example/a/long/path/that/gets/***"),
    "poll": post("w9d8262 which?", poll=DRINKS),
    "update_note": post("w694cb4 edited", Scene.first_version_arrives),
    "vote": vote("tea & milk"),
}
QUOTING = (Scene.alice_follows, "note_public", Scene.alice_quotes)
THREAD = (Scene.alice_follows_dora, "note_public")
HERON = Text("A heron :heron: at the weir, @alice and @erik***#Vögel ***")
MASTODON = {
    "accept": ACCEPT,
    "accept_quote": row(*QUOTING, has_stamp=True),
    "add_collection": UNSUPPORTED,
    "add_pin": UNSUPPORTED,
    "announce": REPOST,
    "delete_note": row(Scene.alice_follows, Scene.deleted_post_arrives, texts=[]),
    "delete_stamp": row(*QUOTING, "accept_quote", is_detached=True, has_stamp=False),
    "flag": row(Scene.alice_posts, reports=["This is the third time today."]),
    "follow": FOLLOW,
    "forwarded_reply": row(*THREAD, by=Scene.forward, texts=[HERON, Text("*** Was it grey?")]),
    "forwarded_update": row(
        *THREAD,
        "forwarded_reply",
        by=Scene.forward_past_cache,
        texts=[HERON, Text("*** Was it white?")],
    ),
    "move": MOVE,
    "note_followers_with_headers": post(
        "Only for my followers", Scene.bob_follows, by=Scene.send_with_header, bob_is_following=[]
    ),
    "note_pictures_and_long_warning": post(
        "This warning is a long one, ***: a dead fish\n\nTwo pictures",
        warning=Text("This warning ***…"),
        images=["A heron", "Its nest"],
        focus={"x": -0.5, "y": 0.75},
    ),
    "note_public": post(HERON, notified=["mention"]),
    "poll": post("Which days?", poll={"Friday": 1, "Saturday & Sunday": 0}),
    "quote_request": row(Scene.alice_posts, texts=["Do come!"], notified=["quote"], num_accepts=1),
    "undo_follow_after_reject": row(
        Scene.actor_follows, Scene.alice_removes_follower, relation=set()
    ),
    "update_actor": row(Scene.alice_follows, by=Scene.send_past_cache, name="Dora Heron"),
    "update_quote_with_stamp": row(
        Scene.alice_posts, "quote_request", texts=["Do come!"], counts={"quotes": 1}
    ),
    "update_suspended": row(Scene.alice_follows, by=Scene.send_past_cache, name=None),
    "vote": vote("Coffee"),
}
SERVERS = {
    "misskey": MISSKEY,
    "snac": SNAC,
    "wordpress": WORDPRESS,
    "bookwyrm": BOOKWYRM,
    "takahe": TAKAHE,
    "mastodon": MASTODON,
}
ROWS = {f"{server}/{name}": row for server, rows in SERVERS.items() for name, row in rows.items()}
# These are no activities. The peers serve them.
WEBFINGERS = ("mastodon/webfinger", "misskey/webfinger")
DOCUMENTS = {
    *(f"{server}/actor" for server in SERVERS),
    *("wordpress/actor_of_blog", "mastodon/stamp", "mastodon/followers_synchronization"),
    *WEBFINGERS,
}


def test_each_file_has_a_row():
    exports = {f"mastodon/{name.removesuffix('.json')}" for name in EXPORTS}

    assert list_recordings() == {*ROWS, *DOCUMENTS, *exports}


@pytest.mark.parametrize("name", ROWS)
def test_an_activity_has_its_effect(name, fediverse, alice, as_alice, bob, results):
    steps, deliver, dropped, expected = ROWS[name]
    scene = Scene(Replay(fediverse, alice), name, as_alice, bob)
    for step in steps:
        if isinstance(step, str):
            scene.send(f"{scene.server}/{step}")
        else:
            step(scene)
    earlier_results = Counter(results())

    deliver(scene, name)

    assert {key: getattr(scene, key) for key in expected} == expected
    if dropped:
        assert Counter(results()) - earlier_results == {dropped: 1}


@pytest.mark.parametrize("name", WEBFINGERS)
def test_a_handle_leads_to_its_person(name, fediverse, alice):
    replay = Replay(fediverse, alice)
    webfinger = replay.read(name)
    [uri] = [link["href"] for link in webfinger["links"] if link["rel"] == "self"]
    person = replay.get_person(uri, name.partition("/")[0])
    replay.serve(
        webfinger, f"{person.peer.url}/.well-known/webfinger?resource={webfinger['subject']}"
    )

    assert fediverse.look_up(person.handle).result_id
