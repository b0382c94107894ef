"""An export holds everything of its owner, and its import keeps that or names it."""

import json

import pytest
from django.apps import apps
from django_otp.plugins.otp_totp.models import TOTPDevice

from accounts import services as accounts
from accounts.models import Identity, Login, Note, Passkey, RecoveryCode
from archives.importing import applying
from archives.reading.own_archives import NOT_IMPORTED
from archives.reading.records import PROFILE_SKIPPED_MESSAGE
from archives.writing.sections import SECTIONS
from tests.support.factories import PASSWORD, UserFactory
from tests.support.features import jobs
from tests.support.features.factors import enrol
from tests.support.features.timelines import Person
from tests.support.features.uploads import make_image, post_image
from tests.support.samples.archives import (
    import_file,
    import_with_videos,
    own_tweet,
    own_zip,
    x_file,
    x_tweet,
)
from tweets.models import Tweet

# The sections that hold each model's rows.
EXPORTED = {
    "accounts.User": ["profile"],
    "accounts.Identity": ["profile"],
    "accounts.Move": ["profile"],
    "accounts.FormerEmail": ["profile"],
    "accounts.FormerUsername": ["profile"],
    "accounts.Follow": ["following", "followers"],
    "accounts.FollowRequest": ["follow_requests"],
    "accounts.Block": ["blocks"],
    "accounts.DomainBlock": ["domain_blocks"],
    "accounts.Mute": ["mutes"],
    "accounts.Note": ["notes"],
    "accounts.TagFollow": ["hashtags"],
    "accounts.Filter": ["muted_words"],
    "accounts.FilterGroup": ["muted_word_groups"],
    "accounts.FeaturedTag": ["featured_hashtags"],
    "accounts.Grant": ["apps"],
    "accounts.Preferences": ["app_settings"],
    "accounts.MemberGroup": ["groups"],
    "accounts.Membership": ["groups"],
    "accounts.PeopleList": ["lists"],
    "accounts.ListMember": ["lists"],
    "tweets.Tweet": ["tweets", "messages", "received_messages", "reposts"],
    "tweets.TweetVersion": ["tweets", "messages"],
    "tweets.Origin": ["tweets"],
    "tweets.Draft": ["drafts", "scheduled"],
    "tweets.Like": ["likes"],
    "tweets.Bookmark": ["bookmarks"],
    "tweets.Vote": ["votes"],
    "tweets.Pin": ["pins"],
    "tweets.AutoDeletion": ["auto_deletion"],
    "tweets.ThreadMute": ["muted_threads"],
    "tweets.ChatMute": ["muted_chats"],
    "media.Media": ["media"],
    "notifications.Subscription": ["push_devices"],
    "notifications.Policy": ["notification_policy"],
    "notifications.MailSetting": ["mail_settings"],
    "notifications.AcceptedSender": ["accepted_senders"],
    "moderation.Report": ["reports"],
    "moderation.Action": ["moderation"],
}
# The other models, by the reason for leaving them out.
LEFT_OUT = {
    "follows from exported rows": [
        *("accounts.TweetCount", "accounts.Restriction", "tweets.Gap", "tweets.TweetTag"),
        *("tweets.TweetMedia", "tweets.OpenPoll", "tweets.SensitiveMark", "tweets.ChatTweet"),
        *("tweets.DraftMedia", "media.LinkPreview", "media.LinkUse"),
        "tweets.DraftReference",
        *("notifications.Group", "notifications.Notification", "notifications.Request"),
    ],
    "only says how far the user has read": [
        *("tweets.ChatMember", "notifications.Inbox", "notifications.ReadChat"),
        "accounts.AnnouncementRead",
    ],
    "is a secret of a log-in": [
        *(
            "accounts.AppCode",
            "accounts.Passkey",
            "accounts.PendingLogin",
            "accounts.RecoveryCode",
            "accounts.SpentRefresh",
            "accounts.Revocation",
            "accounts.ResetRequest",
            "web.Session",
            "otp_totp.TOTPDevice",
        ),
    ],
    "expires with its session, and the settings list it until then": ["accounts.Login"],
    "is work in progress": [
        *("accounts.Broadcast", "accounts.BroadcastTurn", "accounts.Digest"),
        *("accounts.DomainChange", "accounts.SuspendedFollower"),
        "accounts.LastUnreadMail",
        *("accounts.QueuedMail", "tweets.IdempotencyKey", "tweets.Recount", "tweets.Completion"),
        *("accounts.Alert", "archives.Job", "archives.Problem", "notifications.Push"),
        *("messaging.OutboxEvent", "messaging.QueuedMessage", "messaging.RefusedMessage"),
    ],
    "is for moderators, and would reveal who has reported": [
        *("moderation.Case", "moderation.Snapshot", "moderation.ReportedMedia"),
        *("moderation.Note", "moderation.LogEntry", "media.Ban"),
    ],
    "belongs to no account": [
        "tweets.ClosedThread",
        *("accounts.DroppedMails", "accounts.PersonDomain"),
        *("accounts.Application", "accounts.SitePage"),
        *("accounts.SiteProfile", "accounts.SiteImage", "accounts.Announcement"),
        # These rows record deliveries and other servers. The export has the relations themselves.
        *(model._meta.label for model in apps.get_app_config("federation").get_models()),
        *("accounts.Invitation", "accounts.RefusedDomain", "messaging.SiteId"),
        *("accounts.App", "notifications.PushKey", "media.LinkBan", "tweets.HiddenTrend"),
        *("tweets.HiddenTrendingTweet", "tweets.RemoteTweet"),
    ],
}
IMPORTED = {
    *("tweets", "messages", "media", "pins", "bookmarks", "domain_blocks"),
    *("following", "blocks", "mutes", "notes", "lists", "muted_words", "hashtags"),
}
IDENTITY = {"issuer": "https://id.example", "subject": "alice-1"}


@pytest.fixture
def owner(alice, sign_in):
    return sign_in(alice)


def export(client):
    jobs.export(client)
    return client.get("/users/me/export").getvalue()


def post(client, path="/tweet", **body):
    response = client.post(path, body)
    assert response.status_code == 200, response.content
    return response.json().get("tweet", {}).get("id")


def test_each_model_is_exported_or_has_a_reason():
    ours = {
        model._meta.label
        for model in apps.get_models()
        if model.__module__.partition(".")[0] not in ("django", "tests")
    }
    left_out = {label for labels in LEFT_OUT.values() for label in labels}

    assert ours == EXPORTED.keys() | left_out
    sections = {section for names in EXPORTED.values() for section in names}
    assert sections == {"profile", *(part.name for part in SECTIONS)}


def test_each_section_is_imported_or_named():
    assert {part.name for part in SECTIONS} == IMPORTED | NOT_IMPORTED.keys()


@pytest.mark.core
def test_an_export_holds_no_secret_of_a_log_in(alice):
    enrolment = enrol(alice)
    passkey = Passkey.objects.create(
        id=1, user_id=alice.id, credential_id="its-id", public_key="its-key", sign_count=0
    )
    secrets = [
        *(alice.password, enrolment.key, TOTPDevice.objects.get().key),
        *(passkey.credential_id, passkey.public_key, *enrolment.recovery_codes),
        *RecoveryCode.objects.values_list("digest", flat=True),
        *Login.objects.values_list("family", flat=True),
    ]

    archive = jobs.export(enrolment.client)

    content = b"".join(map(archive.read, archive.namelist()))
    assert b"alice" in content
    assert [secret for secret in secrets if secret.encode() in content] == []


def test_only_the_profile_of_a_linked_account_has_an_identity(owner, alice, bob, sign_in):
    Identity.objects.create(user_id=alice.id, **IDENTITY)

    of_alice, of_bob = jobs.export(owner), jobs.export(sign_in(bob))

    assert json.loads(of_alice.read("profile.json"))["identity"] == IDENTITY
    assert "identity" not in json.loads(of_bob.read("profile.json"))


def test_an_import_links_no_identity(owner, alice, bob, settings):
    settings.OIDC_ISSUER = IDENTITY["issuer"]
    Identity.objects.create(user_id=alice.id, **IDENTITY)
    post(owner, content="moved")
    archive = export(owner)
    accounts.delete_user(user_id=alice.id)

    assert import_file(bob, archive) == (1, [])

    assert not Identity.objects.exists()


def test_ones_relations_to_a_suspended_user_are_exported(owner, bob, carol):
    list_id = owner.post("/users/me/lists", {"name": "Bakers"}).json()["list"]["id"]
    for path in ("/users/bob/follow", "/users/bob/mute", "/users/carol/block"):
        post(owner, path)
    post(owner, f"/lists/{list_id}/members/bob")
    post(owner, "/users/bob/note", note="bakes")
    for user in (bob, carol):
        accounts.suspend(user_id=user.id)

    archive = jobs.export(owner)

    for section in ("following", "mutes", "notes", "lists"):
        assert b'"bob"' in archive.read(f"{section}.jsonl"), section
    assert b'"carol"' in archive.read("blocks.jsonl")


@pytest.mark.core
def test_another_site_keeps_the_tweets_whole_and_names_the_rest(
    owner, alice, bob, sign_in, settings
):
    settings.SITE_URL = "https://old.example"
    of_bob = post(sign_in(bob), content="Rye?")
    picture = make_image(alice.id)
    owner.patch(f"/media/{picture.id}", {"focus": {"x": 0.5, "y": -0.25}})
    own = post_image(owner, picture)["id"]
    post(owner, f"/tweet/{own}/pin")
    post(owner, f"/tweet/{own}/bookmark", folder="Best")
    post(owner, f"/tweet/{of_bob}/reply", content="No, never.")
    post(owner, content="Hear, hear", quote_of=of_bob)
    post(owner, content="Which?", poll={"options": ["rye", "wheat"]})
    post(owner, f"/tweet/{of_bob}/like")
    archive = export(owner)
    settings.SITE_URL = "https://new.example"
    moved = UserFactory.create(username="moved")

    _, causes = import_with_videos(moved, archive)

    client = sign_in(moved)
    poll, quote, reply, first = client.get("/users/moved/tweets").json()["tweets"]
    assert first["pinned"]
    assert first["media"][0]["focus"] == {"x": 0.5, "y": -0.25}
    [bookmarked] = client.get("/users/me/bookmarks?folder=Best").json()["tweets"]
    assert bookmarked["id"] == first["id"]
    assert (reply["parent_name"], reply["parent_url"]) == ("bob", f"https://old.example/t/{of_bob}")
    assert quote["content"] == f"Hear, hear https://old.example/t/{of_bob}"
    assert poll["content"] == "Which?\n\n○ rye (0)\n○ wheat (0)"
    assert causes == [
        "the quoted tweet is not among yours, so it becomes a link",
        "the poll is kept as text",
        "likes are not imported",
    ]


def test_notes_return_and_replace_no_newer_one(owner, alice, bob, carol):
    for name in ("bob", "carol"):
        post(owner, f"/users/{name}/note", note="old")
    archive = export(owner)
    post(owner, "/users/bob/note", note="")
    post(owner, "/users/carol/note", note="new")

    import_file(alice, archive)

    assert dict(Note.objects.values_list("target_id", "text")) == {bob.id: "old", carol.id: "new"}


@pytest.mark.parametrize("x_comes_first", [True, False])
def test_the_archive_of_x_doubles_nothing_after_a_move(owner, alice, bob, x_comes_first):
    of_x = x_file(x_tweet(1))
    import_file(alice, of_x)
    archives = [of_x, export(owner)]

    for archive in archives if x_comes_first else reversed(archives):
        assert import_file(bob, archive) == (1, [])

    assert Tweet.objects.filter(user_id=bob.id).count() == 1


@pytest.mark.parametrize(
    ("choice", "expected"),
    [
        ({}, ["kept"]),
        ({"deleted_tweets": "restore"}, ["kept", "gone"]),
        ({"deleted_tweets": "skip"}, ["kept"]),
    ],
)
def test_deleted_tweets_return_only_if_their_author_asks(owner, choice, expected):
    post(owner, content="kept")
    gone = post(owner, content="gone")
    archive = export(owner)
    owner.delete(f"/tweet/{gone}")

    job = jobs.start_import(owner, archive, **choice).json()["job"]
    jobs.run_jobs()

    assert list(Tweet.objects.order_by("id").values_list("content", flat=True)) == expected
    problems = owner.get(f"/users/me/jobs/{job['id']}/problems").json()["problems"]
    assert [problem["text"] for problem in problems] == ["gone"] * (2 - len(expected))


def test_declining_leaves_out_nothing_of_another_account(owner, bob):
    post(owner, content="moved")
    assert import_file(bob, export(owner), skips_deleted=True) == (1, [])


def test_a_new_export_adds_the_origins_that_an_older_one_lacked(bob):
    for archive in (own_tweet(5), own_tweet(5, origin="x:1"), x_file(x_tweet(1))):
        import_file(bob, archive)
    assert Tweet.objects.count() == 1


def test_a_file_that_has_a_tweet_and_its_copy_gives_one(bob):
    assert import_file(bob, own_tweet(5) + own_tweet(6, origin="5")) == (2, [])
    assert Tweet.objects.count() == 1


def test_after_a_move_and_back_replies_and_bookmarks_find_their_tweets(
    owner, alice, bob, sign_in, monkeypatch
):
    monkeypatch.setattr(applying, "_BATCH_WEIGHT", 1)
    root = post(owner, content="root")
    import_file(bob, export(owner))
    moved, copy = sign_in(bob), Tweet.objects.get(user_id=bob.id).id
    post(moved, f"/tweet/{copy}/reply", content="more", quote_of=str(copy))
    post(moved, f"/tweet/{copy}/bookmark")

    assert import_file(alice, export(moved)) == (3, [])

    reply, first = owner.get("/users/alice/tweets").json()["tweets"]
    assert (reply["parent_id"], reply["quote_of"], first["bookmarked"]) == (root, root, True)


def test_a_tweet_keeps_its_place_below_a_message(alice):
    reply = own_tweet(2, parent_id="1", created_at="2024-06-01T00:00:00Z")
    files = {"tweets.jsonl": reply, "messages.jsonl": own_tweet(1, visibility="mentioned")}
    import_file(alice, own_zip(files))
    assert Tweet.objects.get(visibility="mentioned").num_replies == 1


def test_an_archive_carries_the_choices_of_a_follow(owner, bob, carol, sign_in):
    post(owner, "/users/bob/follow")
    owner.patch("/users/bob/follow", {"notifies": True, "shows_reposts": False})

    import_file(carol, export(owner))

    relation = sign_in(carol).get("/users/bob").json()["user"]["relation"]
    assert (relation["notifies"], relation["shows_reposts"]) == (True, False)


def test_an_archive_carries_the_policies_of_a_tweet(owner, bob):
    post(owner, content="moved", reply_policy="following", quote_policy="nobody")
    import_file(bob, export(owner))
    tweet = Tweet.objects.get(user_id=bob.id)
    assert (tweet.reply_policy, tweet.quote_policy) == ("following", "nobody")


def test_an_export_has_former_names_defaults_and_detached_quotes(owner, bob, sign_in):
    quoted_id = Person(bob).post()
    quote_id = owner.post("/tweet", {"quote_of": str(quoted_id)}).json()["tweet"]["id"]
    sign_in(bob).delete(f"/tweet/{quoted_id}/quotes/{quote_id}")
    owner.patch("/users/me", {"reply_policy": "following"})
    owner.post("/users/me/username", {"username": "alicia", "password": PASSWORD})

    archive = jobs.export(owner)

    profile, quote = (json.loads(archive.read(name)) for name in ("profile.json", "tweets.jsonl"))
    assert (profile["former_usernames"], profile["reply_policy"]) == (["alice"], "following")
    assert (quote["quote_detached"], quote["quote_of"]) == (True, None)


@pytest.mark.parametrize("hides", [True, False])
def test_an_export_says_whether_its_owner_hides_from_search(owner, hides):
    owner.patch("/users/me", {"hides_from_search": hides})
    assert json.loads(jobs.export(owner).read("profile.json"))["hides_from_search"] is hides


@pytest.mark.parametrize(
    "setting",
    [
        {"reply_policy": "following"},
        {"messages_from": "following"},
        {"bot": True},
        {"hides_from_search": True},
    ],
)
def test_an_import_reports_a_setting_that_it_leaves_out(owner, bob, setting):
    post(owner, content="moved")
    assert owner.patch("/users/me", setting).status_code == 200
    assert import_file(bob, export(owner)) == (1, [PROFILE_SKIPPED_MESSAGE])
