"""The commands of docs/operations/one-server.md, on loopback."""

import base64
import re
import shlex
import shutil
import ssl
import stat
import subprocess
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

import httpx
import pytest
import redis
from django_otp.oath import totp

from deploy.local.conditions import wait_until
from tests.support.commands import ROOT, run
from tests.support.plugins.programs import require_program
from tests.support.servers.mail_server import MailServer
from tests.support.servers.one_server import OneServer, commit_all, one_server, read_commands
from tests.support.servers.site_proxies import describe_installation
from tests.support.visitors.pages_with_files import load_files
from tests.support.visitors.uploading import noise
from twitter_project.installing import system_files

[INSTALL] = read_commands("Install")
INIT = INSTALL[6]
DORA = {"email": "dora@example.com", "password": "ferry to the islands"}
A_YEAR = "max-age=31536000, public, immutable"
LONG = pytest.mark.long


def test_ten_commands_install_a_site() -> None:
    assert len(INSTALL) <= 10
    assert not re.search(r"[;|&]", "".join(INSTALL))
    assert INIT.endswith("manage.py init")  # Restore counts on its place


def test_systemctl_waits_until_the_site_has_started() -> None:
    unit = system_files.render(describe_installation())["systemd/system/microblog.service"]

    assert {"Type=notify", "TimeoutStartSec=infinity"} <= set(unit.splitlines())


def test_no_guide_puts_a_variable_where_sudo_drops_it() -> None:
    before_command = re.compile(r"(?:^|`)(?:[A-Z_]+=\S* )+(?:sudo|manage\.py|microblog) ", re.M)
    pages = (ROOT / "docs/operations").glob("*.md")

    assert [page.name for page in pages if before_command.search(page.read_text())] == []


def test_init_writes_nothing_if_the_database_is_down(tmp_path: Path) -> None:
    flags = "--domain localhost --email-url none --admin-username dora --admin-email a@example.com"
    environment = {
        "ENV_FILE": str(tmp_path / ".env"),
        "DATA_DIR": str(tmp_path / "var"),
        "DATABASE_URL": "postgres://127.0.0.1:1/microblog",
        "REDIS_URL": "redis://127.0.0.1:1/0",
        "DJANGO_SUPERUSER_PASSWORD": DORA["password"],
    }

    result = run("manage.py", "init", *flags.split(), environment=environment)

    assert re.fullmatch(r"CommandError: DATABASE_URL: can't connect .+\n", result.stderr)
    assert not list(tmp_path.iterdir())


@LONG
@pytest.mark.parametrize("name", ["microblog", "microblog-backup", "without-init"])
def test_a_unit_is_sandboxed(name: str, tmp_path: Path) -> None:
    files = system_files.render(describe_installation())
    plain = (ROOT / "deploy/stack/microblog.service").read_text()
    unit = tmp_path / f"{name}.service"
    unit.write_text(files.get(f"systemd/system/{unit.name}", plain))

    command = [
        require_program("systemd-analyze"),
        "security",
        "--offline=true",
        "--threshold=29",
        unit,
    ]
    result = subprocess.run(command, capture_output=True, text=True, check=False)

    assert result.returncode == 0, result.stdout + result.stderr
    assert unit.name not in result.stderr  # names a line that systemd does not understand


@dataclass(frozen=True)
class Site:
    server: OneServer
    mail: MailServer
    client: httpx.Client  # through Caddy
    output: str  # of the installation


@pytest.fixture(scope="module")
def site() -> Iterator[Site]:
    """Its operator mistypes the mail password in a first run, and two answers in the second."""
    with one_server() as server, MailServer(responses={"AUTH": "535 no"}).running() as mail:
        server.run_all(INSTALL[:6])
        mail_answers = [f"smtp://dora@127.0.0.1:{mail.port}", "a/b c", "a/b c", "tea@example.com"]
        admin_answers = ["dora", DORA["email"], DORA["password"], DORA["password"]]

        server.inputs = ["localhost", "", "", "everyone", *mail_answers, *admin_answers]
        assert "EMAIL_URL: can't log in" in server.run(INIT, status=1)
        assert not [name for name in (".env", "var", "etc") if (server.home / name).exists()]

        mail.responses.clear()
        server.inputs = ["https://localhost", "localhost", "Dora's tea", "en", "everyone"]
        server.inputs += [*mail_answers, "admin", *admin_answers]
        output = server.run_all(INSTALL[6:])

        authority = server.folder / ".local/share/caddy/pki/authorities/local/root.crt"
        trust = ssl.create_default_context(cafile=authority)
        address = f"https://localhost:{server.https_port}"
        with httpx.Client(base_url=address, verify=trust, timeout=60) as client:
            yield Site(server, mail, client, output)


def sign_in(site: Site) -> dict[str, str]:
    session = site.client.post("/users/login", json=DORA).json()
    return {"Authorization": f"Bearer {session['token']}"}


@LONG
def test_the_installed_site_is_closed_and_keeps_its_secrets(site: Site) -> None:
    account = {"email": "eve@example.com", "username": "eve", "password": "ferry to the islands"}

    assert site.client.post("/users/register", json=account).status_code == 403
    assert stat.S_IMODE((site.server.home / ".env").stat().st_mode) == 0o600
    assert "a/b c" not in site.output
    assert 'save ""' in (site.server.folder / "redis.conf").read_text()
    assert site.server.run("git status --porcelain") == ""


@LONG
def test_the_administrator_signs_in_with_the_printed_key(site: Site) -> None:
    key = base64.b32decode(re.findall(r"key: +(\w+)", site.output)[0])
    page = site.client.get("/admin/login/")
    form = {
        "csrfmiddlewaretoken": re.findall(r'csrfmiddlewaretoken" value="(\w+)', page.text)[0],
        "username": "dora",
        "password": DORA["password"],
    }

    def submit(**code: str) -> int:
        headers = {"Referer": str(page.url)}
        return site.client.post("/admin/login/", data=form | code, headers=headers).status_code

    assert submit() == 200
    assert submit(otp_token=f"{totp(key):06}") == 302


@LONG
def test_the_checks_send_a_mail_and_find_no_problem(site: Site) -> None:
    [commands] = read_commands("Check the site")

    site.server.run_all(commands)

    assert site.mail.mails[-1]["To"] == "you@example.com"
    assert site.mail.logins[-1][0] == "a/b c"


@LONG
def test_init_changes_nothing_in_an_installed_site(site: Site) -> None:
    files = [site.server.home / name for name in (".env", "etc/systemd/system/microblog.service")]
    files[1].write_text(files[1].read_text() + "# edited\n")
    before = [file.read_text() for file in files]

    output = site.server.run(INIT)

    assert [file.read_text() for file in files] == before
    assert "Wrote" not in output
    assert "has an administrator already" in output


@LONG
def test_every_user_can_read_the_copied_files_whatever_the_umask(
    site: Site, tmp_path: Path
) -> None:
    home, copy = site.server.home, INSTALL[7].replace(" /etc", f" {tmp_path}")
    shutil.rmtree(home / "etc")
    init = shlex.quote(f"umask 077 && {INIT.removeprefix('sudo -u microblog ')}")
    output = site.server.run(f"sh -c {init}")

    subprocess.run(["/bin/sh", "-c", copy], cwd=home, umask=0o077, check=True)

    modes = {path: stat.filemode(path.stat().st_mode) for path in tmp_path.rglob("*")}
    assert modes[tmp_path / "caddy/Caddyfile"] == "-rw-r--r--"
    assert set(modes.values()) == {"-rw-r--r--", "drwxr-xr-x"}
    assert INSTALL[7] in output.replace(f"{home}/", "")


@LONG
def test_doctor_refuses_a_wrong_value_while_the_site_still_runs(site: Site) -> None:
    [[check, _]] = read_commands("Change the configuration")
    file = site.server.home / ".env"
    text = file.read_text()
    file.write_text(f"{text}REGISTRATION=opne\n")
    try:
        output = site.server.run(check, status=1)
    finally:
        file.write_text(text)

    assert "REGISTRATION" in output
    assert site.client.get("/login").status_code == 200


@LONG
def test_init_refuses_the_database_of_another_site(site: Site, tmp_path: Path) -> None:
    flags = "--domain localhost --site-name x --email-url none --admin-username eve"
    elsewhere = f"env ENV_FILE={tmp_path}/.env DATA_DIR={tmp_path}/var"
    site.server.inputs = ["", "", "eve@example.com", DORA["password"], DORA["password"]]

    output = site.server.run(f"{elsewhere} .venv/bin/python manage.py init {flags}", status=1)

    assert "DATABASE_URL: the database has tables already" in output
    assert not list(tmp_path.iterdir())


@LONG
def test_a_restore_brings_back_a_deleted_tweet_with_its_picture(site: Site) -> None:
    client, dora = site.client, sign_in(site)
    media = client.post("/media", files={"file": noise()}, headers=dora).json()["media"]
    post = {"content": "a zebra", "media_ids": [media["id"]]}
    tweet = client.post("/tweet", json=post, headers=dora).json()["tweet"]
    picture = client.get(tweet["media"][0]["url"])
    site.server.run_all(read_commands("Back up")[0])
    client.delete(f"/tweet/{tweet['id']}", headers=dora).raise_for_status()
    wait_until(lambda: client.get(picture.url).status_code == 404, 60)

    site.server.run_all(read_commands("Restore")[0])

    assert "a zebra" in client.get(f"/tweet/{tweet['id']}", headers=sign_in(site)).text
    assert client.get(picture.url).content == picture.content


@LONG
def test_a_trial_of_a_restore_leaves_the_running_site_alone(site: Site) -> None:
    server, client, dora = site.server, site.client, sign_in(site)
    server.run_all(read_commands("Back up")[0])
    media = client.post("/media", files={"file": noise()}, headers=dora).json()["media"]
    post = {"content": "an okapi", "media_ids": [media["id"]]}
    tweet = client.post("/tweet", json=post, headers=dora).json()["tweet"]
    wait_until(lambda: "an okapi" in client.get("/search?q=okapi", headers=dora).text, 60)
    names = sorted(path.name for path in (server.home / "var").iterdir())
    trial, cleaning = read_commands("Try a restore", "backup.md")

    with redis.Redis(port=server.server_ports.redis) as cache:
        cache.set("feed:1", "a restore deletes such keys")
        output = server.run_all([*trial, *cleaning])
        assert cache.delete("feed:1")

    assert "Restored the site" in output
    for path in (f"/tweet/{tweet['id']}", "/search?q=okapi", "/feed"):
        assert "an okapi" in client.get(path, headers=dora).text
    assert client.get(tweet["media"][0]["url"]).status_code == 200
    assert sorted(path.name for path in (server.home / "var").iterdir()) == names
    assert server.run("git status --porcelain") == ""
    assert f"the newest in {server.backups} is" in server.run(read_commands("Check the site")[0][1])


@LONG
def test_the_copy_of_a_backup_is_verified_where_it_is(site: Site, tmp_path: Path) -> None:
    site.server.run_all(read_commands("Back up")[0])
    [_, check] = read_commands("Copy it to another machine", "backup.md")[0]
    copy = shutil.copytree(site.server.backups, tmp_path / "microblog")
    [ssh, _, remote] = shlex.split(check)

    def verify() -> int:
        return subprocess.run(["/bin/sh", "-c", remote], cwd=tmp_path, check=False).returncode

    assert (ssh, verify()) == ("ssh", 0)
    max(copy.glob("*/databases/*")).write_text("cut")
    assert verify() == 1


@LONG
def test_pages_have_the_new_files_after_an_upgrade(site: Site) -> None:
    repository = site.server.folder / "repository"
    with (repository / "web/static/web/toast.js").open("a") as script:
        script.write("// new\n")
    commit_all(repository)

    site.server.run_all(read_commands("Upgrade")[0])

    new = load_files(site.client, "/login")
    assert any(file.text.endswith("// new\n") for file in new.values())
    assert {file.headers["Cache-Control"] for file in new.values()} == {A_YEAR}


@LONG
def test_a_script_installs_a_site_that_federates() -> None:
    """Caddy is not started, because it would ask for a certificate for this domain."""
    flags = "--domain our.example --site-name Tea --email-url none --federation listed"
    with one_server() as server:
        server.run_all(INSTALL[:6])
        server.inputs = [DORA["password"], DORA["password"]]

        output = server.run(f"{INIT} {flags} --admin-username dora --admin-email {DORA['email']}")
        server.run("systemctl start microblog")

        headers = {"Host": "our.example", "Forwarded": "for=127.0.0.1;proto=https"}
        actor = httpx.get(f"http://127.0.0.1:{server.port}/ap/site", headers=headers, timeout=30)
    assert "federates with the servers that you allow" in output
    assert actor.json()["id"] == "https://our.example/ap/site"
