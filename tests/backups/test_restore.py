"""`backup` and `restore` as processes, on SQLite."""

import json
import shutil
import sqlite3
import stat
from contextlib import closing
from pathlib import Path

import pytest
from django.core.files.base import ContentFile
from django.core.files.storage import default_storage

from accounts.models import EmailState
from deploy.local.conditions import wait_until
from tests.backups.installations import Installation, list_backups
from tests.backups.test_verifying import change_manifest
from tests.formats.people import password_of
from twitter_project import env_file

pytestmark = [pytest.mark.slow, pytest.mark.demo]

TWEETS = "SELECT id, content FROM tweets_tweet"
NAMES = "SELECT username FROM accounts_user"
MEDIA = "SELECT file_key FROM media_media"
RENAME = "UPDATE accounts_user SET username = 'later' WHERE username = 'alice'"


def test_a_new_installation_gets_the_rows_files_and_secrets(
    source: Installation, tmp_path: Path
) -> None:
    source.env.write_text("# mine\nSITE_NAME='Tea, Inc'\n")
    source.succeed("backup", tmp_path / "backups", ENV_FILE=str(source.env))
    new = Installation(tmp_path / "new")

    new.succeed("restore", tmp_path / "backups", ENV_FILE=str(new.env))

    assert new.query(TWEETS) == source.query(TWEETS)
    assert new.list_files() == source.list_files() != {}
    assert new.query("SELECT value FROM messaging_siteid") == {
        ((new.media / "site-id").read_text().strip(),)
    }
    keys = [json.loads((one.data / "keys.json").read_text()) for one in (new, source)]
    assert keys[0] == keys[1]
    assert env_file.read(new.env) == {"SITE_NAME": "Tea, Inc", "DATA_DIR": str(new.data)}
    assert stat.S_IMODE(new.env.stat().st_mode) == 0o600


@pytest.mark.long
def test_lost_variables_of_single_sign_on_are_named_without_their_values(
    source: Installation, tmp_path: Path
) -> None:
    variables = {
        "OIDC_CLIENT_ID": "microblog",
        "OIDC_CLIENT_SECRET": "tea-leaves",  # pragma: allowlist secret
        "OIDC_ISSUER": "https://id.example.com",
        "OIDC_MEMBERS": "groups=staff",
        "PASSWORD_LOGIN": "false",  # pragma: allowlist secret
    }
    source.variables["ENV_FILE"] = str(source.env)
    source.env.write_text(env_file.render(variables))
    output = source.succeed("backup", tmp_path / "backups")
    source.env.write_text("SITE_NAME=After\n")

    output += source.succeed("restore", tmp_path / "backups", "--replace")

    assert f"other values for {', '.join(variables)}" in output
    assert variables["OIDC_CLIENT_SECRET"] not in output


@pytest.mark.long
def test_existing_data_is_replaced_only_on_request_and_can_return(
    source: Installation, tmp_path: Path
) -> None:
    source.variables["ENV_FILE"] = str(source.env)
    source.env.write_text("SITE_NAME=Before\n")
    source.succeed("backup", tmp_path / "backups")
    source.env.write_text("SITE_NAME=After\n")
    source.query(RENAME)
    shutil.rmtree(source.media)  # the rows must be saved all the same

    assert "pass --replace" in source.fail("restore", tmp_path / "backups")
    assert ("later",) in source.query(NAMES)

    output = source.succeed("restore", tmp_path / "backups", "--replace")
    assert ("alice",) in source.query(NAMES)
    assert source.env.read_text() == "SITE_NAME=After\n"
    assert "other values for SITE_NAME" in output

    [saved] = list_backups(source.data / "replaced")
    assert f"restore {saved} --replace --allow-missing-files" in output
    source.succeed("restore", saved, "--replace", "--allow-missing-files")
    assert ("later",) in source.query(NAMES)


@pytest.mark.long
def test_a_damaged_database_is_not_backed_up_but_replaced_and_kept(
    source: Installation, tmp_path: Path
) -> None:
    source.succeed("backup", tmp_path / "backups")
    for name in ("db.sqlite3", "search.sqlite3"):
        (source.data / name).write_bytes(b"nonsense" * 1000)

    assert "is damaged" in source.fail("backup", tmp_path / "backups", "--keep=1")
    source.succeed("restore", tmp_path / "backups", "--replace")

    assert ("alice",) in source.query(NAMES)
    [kept] = source.data.glob("replaced-*/*/db.sqlite3")
    assert kept.read_bytes().startswith(b"nonsense")


@pytest.mark.long
def test_a_newer_version_and_an_open_database_are_refused(
    source: Installation, tmp_path: Path
) -> None:
    source.succeed("backup", tmp_path / "backups")
    with closing(sqlite3.connect(source.data / "db.sqlite3")) as idle:
        idle.execute(NAMES).fetchall()
        assert "stop the site" in source.fail("restore", tmp_path / "backups", "--replace")

    newer = {"vendor": "sqlite", "schema": "", "migrations": ["tweets.9999_moods"]}
    change_manifest(list_backups(tmp_path / "backups")[0], databases={"default": newer})
    assert "tweets.9999_moods" in source.fail("restore", tmp_path / "backups", "--replace")


@pytest.mark.long
def test_a_restored_deletion_rule_waits_a_day_and_warns_its_owner(
    source: Installation, tmp_path: Path
) -> None:
    with source.serve() as site:
        site.log_in("alice")
        site.do(
            "alice", "PUT", "/users/me/auto-deletion", after_days=7, password=password_of("alice")
        )
    source.query("UPDATE tweets_autodeletion SET due_at = '2020-01-01 00:00:00'")
    source.query(f"UPDATE accounts_user SET email_state = '{EmailState.CONFIRMED}'")
    source.succeed("backup", tmp_path / "backups")
    new = Installation(
        tmp_path / "new", SITE_URL="http://localhost", EMAIL_URL="smtp://127.0.0.1:1"
    )

    new.succeed("restore", tmp_path / "backups")

    assert new.query("SELECT due_at > datetime('now', '+23 hours') FROM tweets_autodeletion") == {
        (1,)
    }
    assert new.query("SELECT kind, username FROM accounts_queuedmail") == {
        ("rule_restored", "alice")
    }


@pytest.mark.long
def test_sessions_that_ended_after_the_backup_stay_ended(
    source: Installation, tmp_path: Path
) -> None:
    with source.serve() as site:
        login = {"email": "alice@example.com", "password": password_of("alice")}
        stolen = site.do("", "POST", "/users/login", **login)
        source.succeed("backup", tmp_path / "backups")
        site.do("", "POST", "/users/logout", refresh=stolen["refresh"])
        site.register("newcomer")
        newcomers_token = site._tokens["newcomer"]
        assert "is running" in source.fail("restore", tmp_path / "backups", "--replace")

    # An upgrade has failed meanwhile, which the restore undoes, too.
    source.query(
        "INSERT INTO django_migrations VALUES (9999, 'tweets', '9999_moods', '2030-01-01')"
    )
    source.succeed("restore", tmp_path / "backups", "--replace")

    with source.serve() as site:
        site._tokens |= {"thief": stolen["token"], "newcomer": newcomers_token}
        wait_until(lambda: site.ask("thief", "GET", "/feed").status_code == 401)
        assert site.ask("newcomer", "GET", "/feed").status_code == 401
        assert site.ask("", "POST", "/users/refresh", refresh=stolen["refresh"]).status_code == 401
        site.log_in("alice")
        site.post("alice", "back again")


@pytest.mark.long
def test_a_bucket_gets_the_files_and_loses_none(
    source: Installation, tmp_path: Path, s3: None, s3_endpoint: str
) -> None:
    bucket = {
        "S3_BUCKET": default_storage.bucket_name,
        "S3_ENDPOINT_URL": s3_endpoint,
        "S3_REGION": "us-east-1",
        **dict.fromkeys(("S3_ACCESS_KEY", "S3_SECRET_KEY"), "test"),
    }
    moved = Installation(tmp_path / "moved", **bucket)
    source.succeed("backup", tmp_path / "of folder")
    moved.succeed("restore", tmp_path / "of folder")
    moved.succeed("backup", tmp_path / "of bucket")
    newer = default_storage.save("files/1/1-newer.jpg", ContentFile(b"newer"))

    output = moved.succeed("restore", tmp_path / "of bucket", "--replace")

    assert "The backup has no media files" in output
    assert all(map(default_storage.exists, [newer, *source.list_files()]))


@pytest.mark.long
def test_a_trial_with_half_of_the_sites_variables_is_refused(
    source: Installation, tmp_path: Path
) -> None:
    source.succeed("backup", tmp_path / "backups")
    source.env.write_text(env_file.render({"MEDIA_DIR": str(source.media)}))
    trial = Installation(tmp_path / "trial", ENV_FILE=str(source.env))

    assert "MEDIA_DIR is still that site's" in trial.fail(
        "restore", tmp_path / "backups", "--replace"
    )


@pytest.mark.long
def test_the_demo_is_not_written_to_the_site_of_an_env_file(tmp_path: Path) -> None:
    site = Installation(tmp_path, ENV_FILE=str(tmp_path / ".env"))
    site.env.write_text("DJANGO_SETTINGS_MODULE=twitter_project.settings.prod\n")

    assert "is that of a real site" in site.fail("seed_demo", "--admin")


@pytest.mark.long
def test_a_backup_that_lacks_files_needs_a_flag_and_takes_them_from_the_site(
    source: Installation, tmp_path: Path
) -> None:
    rows, files = source.query(MEDIA), source.list_files()
    missing, truncated = sorted(key for (key,) in rows if key)[:2]
    (source.media / missing).unlink()
    (source.media / truncated).write_bytes(files[truncated][:9])
    assert "has lost 2 media files" in source.fail("backup", tmp_path / "backups")
    for key in (missing, truncated):
        (source.media / key).write_bytes(files[key])
    (source.media / missing).with_name("1-newer.jpg").write_bytes(b"newer")
    source.query(RENAME)
    command = "restore", tmp_path / "backups", "--replace"

    assert "lacks 2 media files" in source.fail(*command)
    assert ("later",) in source.query(NAMES)

    source.succeed(*command, "--allow-missing-files")
    assert ("alice",) in source.query(NAMES)
    assert (source.query(MEDIA), source.list_files()) == (rows, files)


def test_backups_go_on_after_another_site_has_replaced_this_one(
    source: Installation, tmp_path: Path
) -> None:
    source.succeed("backup", tmp_path / "moved")
    nightly, shared = tmp_path / "nightly", tmp_path / "shared"
    site = Installation(tmp_path / "site")
    site.succeed("migrate_databases")
    site.succeed("backup", nightly)
    [older] = list_backups(nightly)
    site.succeed("restore", tmp_path / "moved", "--replace")
    # The replaced site runs elsewhere, and still makes backups into this folder.
    later = shutil.copytree(older, shared / older.name)
    change_manifest(later, created_at="2100-01-01T00:00:00+00:00")

    output = site.succeed("backup", nightly, "--keep=1")

    aside = nightly / f"replaced-site-{older.name}"
    assert str(aside) in output
    for folder in (nightly, aside):
        assert "match their checksums" in site.succeed("restore", folder, "--check")
    assert "holds backups of another site" in site.fail("backup", shared)
