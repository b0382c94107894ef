"""The proxies of a site on one server, with their documented configurations, on loopback."""

import re
import subprocess
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from functools import partial
from pathlib import Path

from deploy.local import ports
from deploy.local.conditions import wait_until
from tests.support.commands import ROOT
from tests.support.plugins.programs import require_program
from twitter_project.installing.system_files import BACKUP_FOLDER, Installation, render

# These options keep Caddy from contacting a certificate authority or installing a root certificate.
_CADDY_ON_LOOPBACK = """{{
    default_bind 127.0.0.1
    local_certs
    skip_install_trust
    auto_https disable_redirects
    https_port {https_port}
"""
_NGINX = """
daemon off;
master_process off;
pid {folder}/pid;
events {{}}
http {{
    access_log off;
    {temporary}
    {block}
}}
"""


def describe_installation(domain: str = "example.com", port: int = 8000) -> Installation:
    """Returns the installation that docs/operations/one-server.md creates."""
    home = Path("/srv/microblog")
    return Installation(
        user="microblog",
        python=home / ".venv/bin/python",
        script=home / "manage.py",
        env_file=home / ".env",
        data_folders=[home / "var"],
        domains=[domain],
        port=port,
        static_files=home / "var/static",
        backups=BACKUP_FOLDER,
    )


@contextmanager
def caddy(folder: Path, site_port: int, program: str = "caddy") -> Iterator[int]:
    """Runs Caddy in front of the site, and yields its port, as `nginx` and `haproxy` do."""
    port = ports.find_free()
    caddyfile = render(describe_installation(f"http://:{port}", site_port))["caddy/Caddyfile"]
    with run_caddy(folder, caddyfile, port, https_port=ports.find_free(), program=program):
        yield port


new_caddy = partial(caddy, program="new-caddy")


@contextmanager
def run_caddy(
    folder: Path, caddyfile: str, port: int, *, https_port: int, program: str = "caddy"
) -> Iterator[None]:
    assert "\tadmin off\n" in caddyfile
    file = folder / "Caddyfile"
    file.write_text(caddyfile.replace("{\n", _CADDY_ON_LOOPBACK.format(https_port=https_port), 1))
    with _run([require_program(program), "run", "--config", file], port, {"HOME": str(folder)}):
        yield


@contextmanager
def nginx(folder: Path, site_port: int) -> Iterator[int]:
    port = ports.find_free()
    manual = (ROOT / "docs/operations/proxies.md").read_text()
    [block] = re.findall(r"```nginx\n(.*?)```", manual, re.DOTALL)
    block = block.replace("listen 443 ssl http2", f"listen 127.0.0.1:{port}")
    block = re.sub(r"(listen \[::\]|ssl_certificate).*", "", block)
    block = block.replace("127.0.0.1:8000", f"127.0.0.1:{site_port}")
    kinds = ("client_body", "proxy", "fastcgi", "uwsgi", "scgi")
    temporary = " ".join(f"{kind}_temp_path {folder}/{kind};" for kind in kinds)
    file = folder / "nginx.conf"
    file.write_text(_NGINX.format(folder=folder, temporary=temporary, block=block))
    with _run([require_program("nginx"), "-e", "stderr", "-p", folder, "-c", file], port, {}):
        yield port


@contextmanager
def haproxy(folder: Path, site_port: int) -> Iterator[int]:
    port = ports.find_free()
    parts = [(ROOT / f"deploy/stack/{name}.cfg").read_text() for name in ("haproxy", "one_server")]
    text = "".join(parts).replace("bind :80 ", f"bind 127.0.0.1:{port} ")
    text = re.sub(r"(?m)^ +(bind :|user |group ).*", "", text).replace("/dev/log", "stderr")
    file = folder / "haproxy.cfg"
    file.write_text(text.replace("127.0.0.1:8000", f"127.0.0.1:{site_port}"))
    with _run(
        [require_program("haproxy"), "-db", "-f", file],
        port,
        {"PROXY_ADMIN": str(ports.find_free())},
    ):
        yield port


@contextmanager
def _run(command: Sequence[object], port: int, environment: Mapping[str, str]) -> Iterator[None]:
    words = list(map(str, command))
    with subprocess.Popen(words, env=environment, stdin=subprocess.DEVNULL) as process:
        try:
            wait_until(lambda: process.poll() is not None or ports.accepts_connections(port), 60)
            assert process.poll() is None
            yield
        finally:
            process.kill()
