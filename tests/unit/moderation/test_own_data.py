"""Export, import and deletion after moderators' actions."""

from zipfile import ZipFile

import orjson
import pytest
from django.core.management import CommandError, call_command

from accounts.models import User
from common.times import format_time
from grpc_services.clients import enforcement
from grpc_services.clients.imports import ImportedTweet
from moderation.models import Action
from tests.support.features.jobs import export, run_jobs, start_export, start_import
from tests.support.features.moderation import report
from tests.support.features.uploads import make_image, post_image
from tweets.models import Tweet
from tweets.services.importing.saving import EARLIEST_DATE, import_tweets


def test_an_import_does_not_restore_removed_tweets(author, desk):
    old = ImportedTweet(key="x", created_at=EARLIEST_DATE, content="old pills", visibility="public")
    import_tweets([old], user_id=author.id)
    imported, posted, deleted = Tweet.objects.get().id, author.post("pills"), author.post("fine")
    archive = download_export(author)
    desk.select("tweets/tweet", "delete_selected", imported, posted)
    author.delete(deleted)

    start_import(author.client, archive, "alice.zip", deleted_tweets="restore")
    run_jobs()

    assert [tweet.content for tweet in Tweet.objects.all()] == ["fine"]


def download_export(author):
    start_export(author.client)
    run_jobs()
    return author.client.get("/users/me/export").getvalue()


def grant_appeal(author, desk, removal):
    author.client.post(f"/users/me/moderation/{removal}/answer", {"text": "It is medicine."})
    desk.press(grant=removal)


def test_an_import_restores_tweets_after_a_granted_appeal(author, desk, drain):
    old = ImportedTweet(key="x", created_at=EARLIEST_DATE, content="old pills", visibility="public")
    import_tweets([old], user_id=author.id)
    imported, posted, spam = Tweet.objects.get().id, author.post("pills"), author.post("spam")
    archive = download_export(author)
    removal = desk.act("remove", imported, posted)
    desk.act("remove", spam)
    drain()
    grant_appeal(author, desk, removal)

    start_import(author.client, archive, "alice.zip", deleted_tweets="restore")
    run_jobs()

    assert sorted(tweet.content for tweet in Tweet.objects.all()) == ["old pills", "pills"]


def test_an_import_restores_the_picture_after_a_granted_appeal(author, desk, drain):
    post_image(author.client, make_image(author.id), content="pills")
    drain()
    archive = download_export(author)
    removal = desk.act("remove", Tweet.objects.get().id)
    drain()
    grant_appeal(author, desk, removal)

    start_import(author.client, archive, "alice.zip", deleted_tweets="restore")
    run_jobs()

    assert Tweet.objects.get().media


def test_a_tweet_of_two_removals_needs_both_appeals(author, reporter, desk):
    tweet = author.post("pills")
    report(reporter, author, tweet)
    archive = download_export(author)
    first, second = desk.act("remove", tweet), desk.act("remove", tweet)

    grant_appeal(author, desk, first)
    start_import(author.client, archive, "alice.zip", deleted_tweets="restore")
    run_jobs()
    assert not Tweet.objects.exists()

    grant_appeal(author, desk, second)
    start_import(author.client, archive, "alice.zip", deleted_tweets="restore")
    run_jobs()
    assert Tweet.objects.get().content == "pills"


def test_a_lift_does_not_let_an_import_double_an_existing_tweet(author):
    old = ImportedTweet(key="x", created_at=EARLIEST_DATE, content="old pills", visibility="public")
    import_tweets([old], user_id=author.id)

    enforcement.allow_import([Tweet.objects.get().id], user_id=author.id)
    import_tweets([old], user_id=author.id)

    assert Tweet.objects.count() == 1


def test_the_export_has_the_removed_texts_the_response_and_the_end(author, desk):
    tweet = author.post("pills")
    removal = desk.act("remove", tweet)
    author.client.post(f"/users/me/moderation/{removal}/answer", {"text": "No"})
    desk.press(uphold=removal, response="It is spam.")
    limit = desk.act("limit", duration="7")

    lines = export(author.client).read("moderation.jsonl").splitlines()

    actions = {int(row["id"]): row for row in map(orjson.loads, lines)}
    assert actions[removal]["removed_tweets"] == [{"id": str(tweet), "text": "pills"}]
    assert actions[removal]["response"] == "It is spam."
    assert actions[limit]["ends_at"] == format_time(Action.objects.get(id=limit).ends_at)


def test_the_administrator_exports_a_suspended_account(author, desk, drain, tmp_path):
    post_image(author.client, make_image(author.id), content="pills")
    desk.act("suspend")
    drain()
    file = tmp_path / "alice.zip"

    call_command("export_account", "alice", file)
    with pytest.raises(CommandError, match="exists"):
        call_command("export_account", "mona", file)

    with ZipFile(file) as archive:
        assert b"pills" in archive.read("tweets.jsonl")
        assert any(name.startswith("media/") for name in archive.namelist())
    assert file.stat().st_mode & 0o777 == 0o600


def test_the_administrator_deletes_only_a_suspended_account(author, desk, drain):
    author.post()
    with pytest.raises(CommandError, match="no suspended user"):
        call_command("delete_account", "alice", yes=True)
    desk.act("suspend")
    with pytest.raises(CommandError, match="--yes"):
        call_command("delete_account", "alice")

    call_command("delete_account", "alice", yes=True)
    drain()

    assert not User.objects.filter(id=author.id).exists()
    assert not Tweet.objects.exists()
