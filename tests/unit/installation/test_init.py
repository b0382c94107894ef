"""The steps of `manage.py init`. tests/boundaries/test_one_server.py runs the whole command."""

import os
import sqlite3
import stat
from contextlib import closing
from dataclasses import replace
from io import StringIO
from pathlib import Path

import pytest
from django.core.exceptions import ImproperlyConfigured
from django.core.management.base import CommandError
from django_otp.plugins.otp_totp.models import TOTPDevice

from accounts.models import User
from tests.support.commands import ROOT
from tests.support.servers.site_proxies import describe_installation
from twitter_project.installing import administrator, existing, new_files, system_files, variables
from twitter_project.installing.questions import Questions
from upkeep import machine

FLAGS = {
    "domain": "Example.com",
    "email_url": "smtp+tls://dora@example.com@mail.example.com",
    "admin_username": "dora",
    "admin_email": "dora@example.com",
}
PASSWORDS = {"EMAIL_PASSWORD": "a/b@c $d", "DJANGO_SUPERUSER_PASSWORD": "password"}
REFUSALS = (ImproperlyConfigured, CommandError)


def given(**changes: str | bool | None) -> Questions:
    """Names in capitals are variables, and the others flags."""
    environment = PASSWORDS | {name: text or "" for name, text in changes.items() if name.isupper()}
    return Questions(FLAGS | changes, environment, has_terminal=False)


def test_a_new_site_is_closed_and_has_only_the_secrets_that_it_needs() -> None:
    chosen, encoded = variables.ask(given()), "a%2Fb%40c%20%24d"

    secrets = [chosen.pop(name) for name in ("SECRET_KEY", "JWT_SIGNING_KEY", "JWT_VERIFYING_KEY")]
    assert set(secrets).isdisjoint(variables.ask(given()).values())
    assert chosen == {
        "DJANGO_SETTINGS_MODULE": "twitter_project.settings.prod",
        "SINGLE_PROCESS": "on",
        "WEB_WORKERS": str(machine.measure().workers),
        "ALLOWED_HOSTS": "example.com",
        "SITE_NAME": "example.com",
        "MEMBERS_ONLY": "on",
        "SESSION_DAYS": "90",
        "TWEET_LENGTH": "2000",
        "REGISTRATION": "closed",
        "LINK_PREVIEWS": "on",
        "EMAIL_URL": f"smtp+tls://dora%40example.com:{encoded}@mail.example.com",
        "EMAIL_FROM": "microblog@example.com",
        "NUM_PROXIES": "1",
        "PROXY_HEADERS": "forwarded",
        **variables.DEFAULT_URLS,
    }


def test_a_script_chooses_the_readers_by_the_flag_or_the_variable() -> None:
    assert "MEMBERS_ONLY" not in variables.ask(given(members_only=False))
    assert "MEMBERS_ONLY" not in variables.ask(given(MEMBERS_ONLY="off"))
    assert variables.ask(given(members_only=True))["MEMBERS_ONLY"] == "on"
    assert variables.ask(given(MEMBERS_ONLY="true"))["MEMBERS_ONLY"] == "on"


def test_only_a_members_only_site_gets_long_posts_unless_the_shell_says_otherwise() -> None:
    assert variables.ask(given(members_only=True))["TWEET_LENGTH"] == "2000"
    assert variables.ask(given(members_only=True, TWEET_LENGTH="500"))["TWEET_LENGTH"] == "500"
    assert "TWEET_LENGTH" not in variables.ask(given(members_only=False))


def test_members_stay_logged_in_for_90_days_unless_the_shell_says_otherwise() -> None:
    assert variables.ask(given(members_only=True))["SESSION_DAYS"] == "90"
    assert variables.ask(given(members_only=True, SESSION_DAYS="30"))["SESSION_DAYS"] == "30"


@pytest.mark.parametrize(("typed", "value"), [("\n", "on"), ("all\nEveryone\n\n", None)])
def test_a_terminal_suggests_members(
    typed: str, value: str | None, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("sys.stdin", StringIO(typed))
    questions = replace(
        given(site_name="Club", languages="en", email_url="none", admin_email=None),
        has_terminal=True,
    )

    assert variables.ask(questions).get("MEMBERS_ONLY") == value


@pytest.mark.parametrize(("typed", "value"), [("\n", None), ("german\nde,fr\n", "de,fr")])
def test_a_terminal_asks_for_the_languages(
    typed: str, value: str | None, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("sys.stdin", StringIO(typed))
    questions = given(site_name="Club", members_only=True, email_url="none", admin_email=None)

    assert variables.ask(replace(questions, has_terminal=True)).get("SITE_LANGUAGES") == value


def test_a_script_names_the_languages_by_the_flag_or_the_variable() -> None:
    assert variables.ask(given(languages="es"))["SITE_LANGUAGES"] == "es"
    assert variables.ask(given(SITE_LANGUAGES="fr, de"))["SITE_LANGUAGES"] == "fr, de"
    with pytest.raises(ImproperlyConfigured, match=r"--languages: .* 'xx'; choose from en, de, "):
        variables.ask(given(languages="de,xx"))


def test_a_script_with_all_flags_is_not_asked_at_a_terminal_and_gets_members_only() -> None:
    questions = replace(given(site_name="Club", email_url="none"), has_terminal=True)

    chosen = variables.ask(questions)

    assert (chosen["MEMBERS_ONLY"], chosen.get("FEDERATION")) == ("on", None)


@pytest.mark.parametrize(
    ("choices", "typed", "mode"),
    [
        ({}, "members\n", None),
        ({}, "everyone\n\n", None),
        ({}, "everyone\nyes\nOpen\n", "open"),
        ({"domain": "localhost"}, "everyone\n", None),
        ({"federation": "off"}, "everyone\n", None),
        ({"federation": "listed"}, "", "listed"),
        ({"FEDERATION": "open"}, "", "open"),
    ],
)
def test_only_a_public_site_without_a_choice_is_asked_about_federation(
    choices: dict[str, str], typed: str, mode: str | None, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("sys.stdin", StringIO(typed))
    questions = given(
        site_name="Club", languages="en", email_url="none", admin_email=None, **choices
    )

    assert variables.ask(replace(questions, has_terminal=True)).get("FEDERATION") == mode


@pytest.mark.parametrize(
    ("questions", "problem"),
    [
        (given(federation="on"), "must be off, open or listed"),
        (given(federation="listed", members_only=True), "members-only"),
        (given(federation="open", domain="localhost"), "needs a domain"),
        (given(federation="off", FEDERATION="open"), "contradicts"),
    ],
)
def test_impossible_federation_is_refused(questions: Questions, problem: str) -> None:
    with pytest.raises(ImproperlyConfigured, match=problem):
        variables.ask(questions)


def test_a_second_run_does_not_pretend_to_turn_federation_on() -> None:
    written = variables.ask(given(federation="off"))

    existing.check_env_file(Path(".env"), written, given(federation="off"))
    with pytest.raises(CommandError, match="--federation: differs"):
        existing.check_env_file(Path(".env"), written, given(federation="open"))


def test_a_second_run_does_not_pretend_to_close_a_public_site() -> None:
    written = variables.ask(given(members_only=False))

    existing.check_env_file(Path(".env"), written, given())
    with pytest.raises(CommandError, match="--members-only: differs"):
        existing.check_env_file(Path(".env"), written, given(members_only=True))


def test_a_site_can_begin_without_mail() -> None:
    assert {"EMAIL_URL", "EMAIL_FROM"}.isdisjoint(variables.ask(given(email_url="none")))


def test_the_service_gets_the_folders_and_urls_of_the_shell() -> None:
    shell = {"MEDIA_DIR": "/mnt/media", "DATABASE_URL": "postgres://a:b@127.0.0.1:1/c"}

    assert shell.items() <= variables.ask(given(**shell)).items()


@pytest.mark.parametrize(
    ("name", "value", "message"),
    [
        ("domain", None, "--domain: is required"),
        ("domain", "https://example.com", "--domain: must be a domain"),
        ("domain", "example.com:443", "--domain: must be a domain"),
        ("domain", "example.com\n", "--domain: must be a domain"),
        ("domain", "example", "--domain: must be a domain"),
        ("domain", "192.0.2.1", "--domain: must be a domain"),
        ("domain", "bücher.example", "--domain: must be in ASCII"),
        ("site_name", "two\nlines", "--site-name: must be one line"),
        ("email_url", "mail.example.com", "--email-url: must begin with smtp://"),
        ("email_url", "smtp://a:b@example.com", "--email-url: must not contain a password"),
        ("email_from", "Tea, Inc <a@example.com>", "--email-from: must be an e-mail address"),
        ("EMAIL_PASSWORD", "", "EMAIL_PASSWORD: is required"),
        ("EMAIL_PASSWORD", "bär", "EMAIL_PASSWORD: the user and password must be ASCII"),
        ("database_url", "postgres://a:b@c/d", "--database-url: must not contain a password"),
        ("database_url", "postgres:///d?password=b", "--database-url: must not contain a pass"),
        ("database_url", "sqlite:///db", "DATABASE_URL: must begin with postgres://"),
        ("redis_url", "redis://:b@c/0", "--redis-url: must not contain a password"),
        ("admin_username", "admin", "--admin-username: 'admin' is reserved"),
        ("admin_username", "dora smith", "--admin-username: must be 1 to 30 letters"),
        ("admin_email", "dora", "--admin-email: must be an e-mail address"),
        ("DJANGO_SUPERUSER_PASSWORD", "short", "DJANGO_SUPERUSER_PASSWORD: must have 7 to 128"),
    ],
)
def test_a_wrong_value_is_refused_by_its_name(name: str, value: str | None, message: str) -> None:
    questions = given(**{name: value})

    with pytest.raises(REFUSALS, match=f"^{message}"):
        _ = variables.ask(questions), administrator.ask(questions)


def test_the_administrator_has_a_second_factor(db: None) -> None:
    assert not administrator.exists()

    printed = administrator.create(administrator.ask(given()))

    dora = User.objects.get(username="dora")
    assert administrator.exists()
    assert dora.check_password("password")
    assert TOTPDevice.objects.get(user=dora, confirmed=True).config_url in printed


def test_a_file_is_never_overwritten(tmp_path: Path) -> None:
    file = tmp_path / ".env"

    assert new_files.create(file, "first", mode=0o600)
    assert not new_files.create(file, "second", mode=0o644)

    assert (file.read_text(), stat.S_IMODE(file.stat().st_mode)) == ("first", 0o600)
    assert os.listdir(tmp_path) == [".env"]


def test_a_second_run_takes_the_same_flags_and_refuses_others() -> None:
    written = variables.ask(given())

    existing.check_env_file(Path(".env"), written, given())
    with pytest.raises(CommandError, match=r"--domain: differs from ALLOWED_HOSTS in \.env"):
        existing.check_env_file(Path(".env"), written, given(domain="example.org"))


def test_the_env_file_of_compose_is_refused() -> None:
    with pytest.raises(CommandError, match="lacks DJANGO_SETTINGS_MODULE"):
        existing.check_env_file(Path(".env"), {"SECRET_KEY": "x"}, given())


@pytest.mark.parametrize("name", ["RABBITMQ_URL", "TWEETS_DATABASE_URL", "DATABASE_URL"])
def test_a_shell_that_leads_to_other_data_than_the_service_is_refused(name: str) -> None:
    with pytest.raises(CommandError, match=f"^{name}: .* unset"):
        existing.check_shell({name: "other"}, variables.DEFAULT_URLS)


def test_a_folder_with_accounts_is_refused_and_an_empty_database_is_not(tmp_path: Path) -> None:
    with closing(sqlite3.connect(tmp_path / "db.sqlite3", isolation_level=None)) as database:
        existing.check_no_data(tmp_path, tmp_path / "media")
        database.execute("CREATE TABLE accounts_user AS SELECT 1 AS id")

    with pytest.raises(CommandError, match="holds data of the demo or of another site"):
        existing.check_no_data(tmp_path, tmp_path / "media")


def test_a_folder_with_media_is_refused(tmp_path: Path) -> None:
    (tmp_path / "media/files").mkdir(parents=True)
    (tmp_path / "media/files/1.webp").touch()

    with pytest.raises(CommandError, match="media holds data"):
        existing.check_no_data(tmp_path, tmp_path / "media")


def test_the_service_can_write_only_its_data() -> None:
    written = system_files.render(describe_installation())["systemd/system/microblog.service"]

    for unit in (written, (ROOT / "deploy/stack/microblog.service").read_text()):
        rules = [line for line in unit.splitlines() if line.startswith(("ProtectSy", "ReadWrite"))]
        assert rules == ["ProtectSystem=strict", "ReadWritePaths=/srv/microblog/var"]
        [read_only] = [line for line in unit.splitlines() if line.startswith("ReadOnlyPaths=")]
        assert read_only.endswith("-/srv/microblog/var/static")  # the scripts that it serves


def test_a_site_that_init_installed_has_a_backup_folder(tmp_path: Path) -> None:
    installation = replace(describe_installation(), env_file=tmp_path / ".env")
    assert system_files.find_default_backups(installation.env_file) is None

    for name, text in system_files.render(installation).items():
        (installation.etc / name).parent.mkdir(parents=True, exist_ok=True)
        (installation.etc / name).write_text(text)

    assert system_files.find_default_backups(installation.env_file) == installation.backups


def test_a_unit_can_name_an_unusual_folder_in_a_home() -> None:
    installation = replace(describe_installation(), data_folders=[Path("/home/a/100% tea")])

    unit = system_files.render(installation)["systemd/system/microblog.service"]

    assert 'ProtectHome=read-only\nReadWritePaths="/home/a/100%% tea"\n' in unit


def test_the_shells_variables_of_single_sign_on_are_kept() -> None:
    site_variables = variables.ask(given(OIDC_MEMBERS="groups=staff", PASSWORD_LOGIN="false"))

    assert site_variables["OIDC_MEMBERS"] == "groups=staff"
    assert site_variables["PASSWORD_LOGIN"] == "false"
