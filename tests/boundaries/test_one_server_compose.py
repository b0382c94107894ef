"""deploy/one-server/compose.yaml and the commands of docs/operations/compose.md, without Docker."""

import base64
import json
import re
import shutil
import ssl
import stat
import subprocess
from collections.abc import Iterator
from contextlib import closing
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from importlib.resources import files
from pathlib import Path

import httpx
import jsonschema
import psycopg2
import pytest
from django_otp.oath import totp
from websocket import create_connection

from common.lifecycle import KILL_AFTER_SECONDS
from deploy.local.conditions import wait_until
from tests.backups.test_verifying import change_manifest
from tests.support.commands import ROOT, run
from tests.support.servers import image
from tests.support.servers.compose_host import COMPOSE, SERVICES, ComposeHost, compose_host
from tests.support.servers.mail_server import MailServer
from tests.support.servers.one_server import (
    commit_all,
    one_server,
    publish_working_tree,
    read_commands,
)
from tests.support.visitors.pages_with_files import load_files
from tests.support.visitors.uploading import noise
from upkeep.backups import nightly

PAGE = "compose.md"
GUIDE = (ROOT / "docs/operations" / PAGE).read_text()
[INSTALL] = read_commands("Install", PAGE)
INIT = INSTALL[4]
DORA = {"email": "dora@example.com", "password": "pa$$ 'word\""}
SITE_NAME = 'The $5 "tea" #club'  # Compose would change it in a file that it reads
MAIL_PASSWORD = "a$b 'c\" ${d}"
A_YEAR = "max-age=31536000, public, immutable"
LONG = pytest.mark.long


def test_the_compose_file_is_valid() -> None:
    schema = files("check_jsonschema") / "builtin_schemas/vendor/compose-spec.json"

    jsonschema.validate(COMPOSE, json.loads(schema.read_text()))


def test_five_containers_run_and_return_after_a_reboot() -> None:
    started = {name: service for name, service in SERVICES.items() if "profiles" not in service}

    assert started.keys() == {"caddy", "site", "backup", "postgres", "redis"}
    assert {service["restart"] for service in started.values()} == {"unless-stopped"}


def test_the_released_compose_file_is_neither_hidden_nor_shared() -> None:
    """Compose prefers `compose.yaml` to `docker-compose.yml` in the same folder."""
    assert not list(ROOT.glob("compose.y*ml"))
    assert COMPOSE["name"] != "microblog"
    assert f"image: {SERVICES['site']['image']}" not in (ROOT / "docker-compose.yml").read_text()


def test_the_servers_without_a_password_are_out_of_reach() -> None:
    assert [name for name, service in SERVICES.items() if "ports" in service] == ["caddy"]
    assert SERVICES["postgres"]["network_mode"] == "none"
    assert all(COMPOSE["networks"][name]["internal"] for name in SERVICES["redis"]["networks"])


def test_the_image_has_the_client_programs_of_the_guides_newest_postgresql() -> None:
    [version] = re.findall(r"apt-get install .*postgresql-client-(\d+)", image.DOCKERFILE)

    servers = re.findall(r"postgres:(\d+)-", SERVICES["postgres"]["image"] + GUIDE)

    assert max(servers) == version


def test_the_guide_gives_its_folders_to_the_images_user() -> None:
    assert re.findall(r"(?:--owner|chown --recursive) (\d+)", GUIDE) == [str(image.USER)] * 2


def test_docker_lets_the_site_finish_its_requests() -> None:
    assert int(SERVICES["site"]["stop_grace_period"].removesuffix("s")) > KILL_AFTER_SECONDS


@pytest.mark.parametrize(
    ("flags", "is_in_container", "error"),
    [
        ([], False, "--compose: works only in a container"),
        (["--port", "8001"], True, "--port: has no effect"),
        (["--database-url", "postgres:///other"], True, "--database-url: has no effect"),
        (["--redis-url", "redis://127.0.0.1:1/1"], True, "--redis-url: has no effect"),
    ],
)
def test_init_prepares_no_other_servers_than_those_of_compose(
    flags: list[str], is_in_container: bool, error: str, tmp_path: Path
) -> None:
    environment = {"ENV_FILE": str(tmp_path / ".env"), "DATA_DIR": str(tmp_path / "site")}
    if is_in_container:
        environment["DATABASE_URL"] = "postgres://127.0.0.1:1/microblog"
        environment["REDIS_URL"] = "redis://127.0.0.1:1/0"

    result = run("manage.py", "init", "--compose", *flags, environment=environment)

    assert result.stderr.startswith(f"CommandError: {error}")
    assert not list(tmp_path.iterdir())


@dataclass(frozen=True)
class Site:
    host: ComposeHost
    mail: MailServer
    client: httpx.Client  # through Caddy
    output: str  # of the installation


def find_authority(host: ComposeHost) -> Path:
    return host.project.volumes / "caddy/.local/share/caddy/pki/authorities/local/root.crt"


def connect(host: ComposeHost) -> httpx.Client:
    trust = ssl.create_default_context(cafile=find_authority(host))
    address = f"https://localhost:{host.project.ports['caddy']}"
    return httpx.Client(base_url=address, verify=trust, timeout=60)


@pytest.fixture(scope="module")
def site(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Site]:
    repository = tmp_path_factory.mktemp("repository")
    publish_working_tree(repository)
    with compose_host(repository) as host, MailServer().running() as mail:
        host.inputs += ["localhost", SITE_NAME, "en", "everyone"]
        host.inputs += [f"smtp://dora@127.0.0.1:{mail.port}"]
        host.inputs += [MAIL_PASSWORD, MAIL_PASSWORD, "tea@example.com"]
        host.inputs += ["dora", DORA["email"], DORA["password"], DORA["password"]]
        output = host.run_all(INSTALL)
        with connect(host) as client:
            yield Site(host, mail, client, output)


def log_in(client: httpx.Client) -> dict[str, str]:
    return {"Authorization": f"Bearer {client.post('/users/login', json=DORA).json()['token']}"}


def post_with_image(client: httpx.Client, content: str) -> tuple[str, str]:
    """Returns the paths of the tweet and its image."""
    dora = log_in(client)
    media = client.post("/media", files={"file": noise()}, headers=dora).json()["media"]
    post = {"content": content, "media_ids": [media["id"]]}
    tweet = client.post("/tweet", json=post, headers=dora).json()["tweet"]
    return f"/tweet/{tweet['id']}", httpx.URL(tweet["media"][0]["url"]).path


def wait_for_backup(host: ComposeHost) -> None:
    """Waits until the container `backup` has made the backup that is due, and has unlocked it."""
    wait_until(lambda: not nightly.is_due(host.backups, datetime.now().astimezone()), 120)
    subprocess.run(["flock", host.backups / ".backup-lock", "true"], check=True)


def back_up(host: ComposeHost) -> None:
    wait_for_backup(host)
    host.run_all(read_commands("Back up", PAGE)[0])


@LONG
def test_init_writes_two_files_that_git_ignores(site: Site) -> None:
    config = site.host.compose_folder / "config"
    written = {str(path.relative_to(config)) for path in config.rglob("*") if path.is_file()}

    assert written == {".env", "caddy/Caddyfile"}
    assert stat.S_IMODE((config / ".env").stat().st_mode) == 0o600
    assert INSTALL[-1] in site.output
    assert "systemctl" not in site.output + (config / "caddy/Caddyfile").read_text()
    assert site.host.run("git status --porcelain") == ""


@LONG
def test_the_administrator_logs_in_with_the_printed_key(site: Site) -> None:
    key = base64.b32decode(re.findall(r"key: +(\w+)", site.output)[0])
    with connect(site.host) as client:
        page = client.get("/admin/login/")
        form = {
            "csrfmiddlewaretoken": re.findall(r'csrfmiddlewaretoken" value="(\w+)', page.text)[0],
            "username": "dora",
            "password": DORA["password"],
            "otp_token": f"{totp(key):06}",
        }

        response = client.post(page.url, data=form, headers={"Referer": str(page.url)})

    assert response.status_code == 302


@LONG
def test_values_keep_their_dollar_signs_and_quotes(site: Site) -> None:
    [commands] = read_commands("Run commands", PAGE)

    site.host.run_all(commands)

    assert site.mail.mails[-1]["To"] == "you@example.com"
    assert site.mail.logins[-1][0] == MAIL_PASSWORD
    assert site.client.get("/api/v1/instance").json()["title"] == SITE_NAME


@LONG
def test_the_sites_role_is_ordinary_and_the_superuser_is_not_trusted(site: Site) -> None:
    project = site.host.project
    server = {"host": project.volumes / "postgres-socket", "port": project.ports["postgres"]}

    with closing(psycopg2.connect(user="microblog", **server)) as connection:
        assert connection.get_parameter_status("is_superuser") == "off"
    with pytest.raises(psycopg2.OperationalError, match="Peer authentication failed"):
        psycopg2.connect(user="postgres", **server)


@LONG
def test_a_second_init_changes_nothing(site: Site) -> None:
    output = site.host.run(INIT)

    assert "Wrote" not in output
    assert "differs" not in output
    assert "has an administrator already" in output


@LONG
def test_a_restart_applies_a_new_variable(site: Site) -> None:
    with (site.host.compose_folder / "config/.env").open("a") as file:
        file.write("TWEET_LENGTH=500\n")

    site.host.run_all(read_commands("Change the configuration", PAGE)[0])

    configuration = site.client.get("/api/v1/instance").json()["configuration"]
    assert configuration["statuses"]["max_characters"] == 500


@LONG
def test_a_websocket_passes_through_caddy(site: Site) -> None:
    url = f"wss://localhost:{site.client.base_url.port}/live"
    options = {"ca_certs": str(find_authority(site.host))}
    dora = log_in(site.client)

    with closing(create_connection(url, header=dora, sslopt=options, timeout=60)) as socket:
        assert json.loads(socket.recv())["event"] == "subscribed"


@LONG
def test_a_missed_backup_is_made_at_the_start_and_has_the_variables(site: Site) -> None:
    wait_for_backup(site.host)
    site.host.run("docker compose stop backup")
    for backup in site.host.backups.glob("2*Z"):
        change_manifest(backup, created_at=(datetime.now(UTC) - timedelta(days=1)).isoformat())

    site.host.run(INSTALL[-1])

    wait_for_backup(site.host)
    new = max(site.host.backups.glob("2*Z"))
    assert (new / "secrets/env").read_text() == (
        site.host.compose_folder / "config/.env"
    ).read_text()


@LONG
def test_the_site_mails_its_administrator_when_backups_have_stopped(site: Site) -> None:
    wait_for_backup(site.host)
    data, long_ago = site.host.project.volumes / "site", "2026-01-01T03:30Z"
    (data / "newest-backup.json").write_text(json.dumps({"created_at": long_ago, "lost_files": 0}))
    (data / "next-backup-alert").unlink(missing_ok=True)
    (data / "next-backup-alert").write_text(long_ago)

    site.host.run("docker compose restart site")

    wait_until(lambda: any("no recent backup" in mail["Subject"] for mail in site.mail.mails), 60)
    assert site.mail.mails[-1]["To"] == DORA["email"]


@LONG
def test_a_restore_brings_back_a_deleted_tweet_with_its_image(site: Site) -> None:
    tweet, file = post_with_image(site.client, "a zebra")
    content = site.client.get(file).content
    back_up(site.host)
    site.client.delete(tweet, headers=log_in(site.client)).raise_for_status()
    wait_until(lambda: site.client.get(file).status_code == 404, 60)
    [commands] = read_commands("Restore", PAGE)

    assert "stop it first" in site.host.run(commands[1], status=1)
    site.host.run_all(commands)

    assert "a zebra" in site.client.get(tweet, headers=log_in(site.client)).text
    assert site.client.get(file).content == content


@LONG
def test_a_trial_of_a_restore_leaves_the_running_site_alone(site: Site) -> None:
    back_up(site.host)
    tweet, file = post_with_image(site.client, "an okapi")

    output = site.host.run_all(read_commands("Try a restore", PAGE)[0])

    assert "Restored the site" in output
    assert "an okapi" in site.client.get(tweet, headers=log_in(site.client)).text
    assert site.client.get(file).status_code == 200


@LONG
def test_a_new_server_takes_over_from_a_backup(site: Site) -> None:
    _, file = post_with_image(site.client, "a giraffe")
    back_up(site.host)

    with compose_host(site.host.repository) as new:
        new.run_all(INSTALL[:4])
        shutil.copytree(site.host.backups, new.backups, dirs_exist_ok=True)
        output = new.run_all(read_commands("On a new server", PAGE)[0])

        with connect(new) as client:
            assert "a giraffe" in client.get("/search?q=giraffe", headers=log_in(client)).text
            assert client.get(file).content == site.client.get(file).content
    assert "has an administrator already" in output


@LONG
def test_a_site_that_was_installed_without_docker_moves_in(site: Site) -> None:
    """Its `.env` names other servers, other folders and another port."""
    flags = "--domain localhost --site-name Old --email-url none --admin-username dora"
    flags += " --no-members-only"
    [install] = read_commands("Install")
    with one_server() as old, compose_host(site.host.repository) as new:
        old.inputs = [DORA["password"], DORA["password"]]
        old.run_all([*install[:6], f"{install[6]} {flags} --admin-email {DORA['email']}"])
        old.run_all(read_commands("Back up")[0])
        new.run_all(INSTALL[:4])
        shutil.copytree(old.backups, new.backups, dirs_exist_ok=True)

        new.run_all(read_commands("On a new server", PAGE)[0])

        with connect(new) as client:
            assert client.get("/api/v1/instance").json()["title"] == "Old"
            assert client.get(post_with_image(client, "a lion")[1]).status_code == 200


@LONG
def test_pages_have_the_new_files_after_an_upgrade(site: Site) -> None:
    with (site.host.repository / "web/static/web/toast.js").open("a") as script:
        script.write("// new\n")
    commit_all(site.host.repository)

    site.host.run_all(read_commands("Upgrade", PAGE)[0])

    new = load_files(site.client, "/login")
    assert any(file.text.endswith("// new\n") for file in new.values())
    assert {file.headers["Cache-Control"] for file in new.values()} == {A_YEAR}
