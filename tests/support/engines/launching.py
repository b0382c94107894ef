"""Starts WebKit or Firefox behind a proxy of its own."""

import os
import re
import signal
import subprocess
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, suppress
from dataclasses import dataclass
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Literal

from selenium import webdriver
from selenium.webdriver.common.options import ArgOptions
from selenium.webdriver.remote.client_config import ClientConfig
from selenium.webdriver.remote.file_detector import UselessFileDetector
from selenium.webdriver.remote.remote_connection import RemoteConnection
from selenium.webdriver.remote.webdriver import WebDriver

from deploy.local import ports
from deploy.local.conditions import wait_until
from deploy.services import programs
from tests.support.engines import reducing
from tests.support.engines.proxy import Proxy

# `reduced` is a WebKit without the features that iOS 15.8 lacks.
Engine = Literal["webkit", "reduced", "firefox"]
Theme = Literal["light", "dark"]
ENGINES: tuple[Engine, ...] = ("webkit", "reduced", "firefox")
WAIT_SECONDS = 30
_WEBKIT_PROGRAMS = ("WebKitWebDriver", "MiniBrowser", "Xvfb", "fonts")
PROGRAMS: dict[Engine, tuple[str, ...]] = {
    "webkit": _WEBKIT_PROGRAMS,
    "reduced": (*_WEBKIT_PROGRAMS, "node", "browser-compat"),
    "firefox": ("firefox-esr", "geckodriver", "fonts"),
}

_SCREEN = "1920x1400x24"
# The padding of MiniBrowser's toolbar would keep its window at least 447 pixels wide.
_GTK_STYLES = "button, entry { padding: 0; margin: 0; min-width: 0; border-width: 0; }"
# GTK aborts if it cannot recognize its own icons, and a minimal system has no MIME database.
_MIME_MAGIC = b"MIME-Magic\0\n[50:image/png]\n>0=\0\4\x89PNG\n"
_TOUCH_QUERY = re.compile(rb"\((?:any-)?(?:hover: ?none|pointer: ?coarse)\)")
_MOUSE_QUERY = re.compile(rb"\((?:any-)?(?:hover(?:: ?hover)?|pointer: ?fine)\)")


@dataclass(frozen=True)
class Launch:
    """The choices that are fixed for as long as a browser runs."""

    engine: Engine
    site: str
    theme: Theme = "light"
    has_touch: bool = False  # affects only media queries; the events are still a mouse's

    def rewrite(self, content_type: str, body: bytes) -> bytes:
        if self.has_touch and content_type in ("text/css", "text/javascript"):
            body = _MOUSE_QUERY.sub(b"(max-width: 0)", _TOUCH_QUERY.sub(b"(min-width: 0)", body))
        return reducing.reduce(content_type, body) if self.engine == "reduced" else body


@dataclass(frozen=True)
class RunningBrowser:
    engine: Engine
    site: str
    driver: WebDriver
    proxy: Proxy
    display: str | None  # WebKit's X display; Firefox is headless


@contextmanager
def start_browser(launch: Launch) -> Iterator[RunningBrowser]:
    with ExitStack() as stack:
        home = Path(stack.enter_context(TemporaryDirectory(prefix="microblog-browser-")))
        prelude = reducing.write_prelude() if launch.engine == "reduced" else ""
        proxy = Proxy(launch.site, prelude=prelude, rewrite=launch.rewrite)
        stack.enter_context(proxy.running())
        environment = {
            "PATH": os.defpath,
            "LANG": "C.UTF-8",
            "HOME": str(home),
            "TMPDIR": str(home),
            "FONTCONFIG_FILE": str(programs.get("fonts")),
        }
        port = ports.find_free()
        if launch.engine == "firefox":
            options = _configure_firefox(launch, proxy.server_port)
            command = [programs.get("geckodriver"), f"--port={port}", "--websocket-port=0"]
        else:
            options = _configure_webkit(launch, proxy.server_port)
            command = [programs.get("WebKitWebDriver"), f"--port={port}"]
            environment |= _prepare_gtk(home, launch.theme)
            environment["DISPLAY"] = stack.enter_context(_start_display())

        stack.enter_context(_running(command, environment, stdout=subprocess.DEVNULL))
        wait_until(lambda: ports.accepts_connections(port))
        driver = _connect(port, options)
        stack.callback(driver.quit)
        driver.set_page_load_timeout(WAIT_SECONDS)
        yield RunningBrowser(launch.engine, launch.site, driver, proxy, environment.get("DISPLAY"))


class Browsers:
    """Keeps one browser of each engine running, because a start takes seconds."""

    def __init__(self) -> None:
        self._running: dict[Engine, tuple[Launch, RunningBrowser, ExitStack]] = {}

    def get(self, launch: Launch) -> RunningBrowser:
        """Returns the engine's browser. Restarts it if it was started with other choices."""
        if launch.engine in self._running and self._running[launch.engine][0] != launch:
            self.stop(launch.engine)
        if launch.engine not in self._running:
            stack = ExitStack()
            browser = stack.enter_context(start_browser(launch))
            self._running[launch.engine] = (launch, browser, stack)
        return self._running[launch.engine][1]

    def stop(self, engine: Engine) -> None:
        _, _, stack = self._running.pop(engine)
        stack.close()

    def close(self) -> None:
        with ExitStack() as stack:
            for engine in self._running:
                stack.callback(self.stop, engine)


def _connect(port: int, options: ArgOptions) -> WebDriver:
    """Starts the browser. The driver is on this machine, so it needs no proxy and no uploads."""
    no_proxy = webdriver.Proxy({"proxyType": "DIRECT"})
    config = ClientConfig(f"http://{ports.LOOPBACK}:{port}", proxy=no_proxy, timeout=120)
    return webdriver.Remote(
        RemoteConnection(client_config=config), options=options, file_detector=UselessFileDetector()
    )


def _configure_firefox(launch: Launch, proxy_port: int) -> ArgOptions:
    options = webdriver.FirefoxOptions()
    options.binary_location = str(programs.get("firefox-esr"))
    options.add_argument("--headless")
    options.enable_bidi = True  # only BiDi makes a viewport as narrow as a phone
    preferences: dict[str, str | int | bool] = {
        "network.proxy.type": 1,
        "network.proxy.http": ports.LOOPBACK,
        "network.proxy.http_port": proxy_port,
        "network.proxy.ssl": ports.LOOPBACK,
        "network.proxy.ssl_port": proxy_port,
        "network.proxy.allow_hijacking_localhost": True,
        "network.proxy.allow_bypass": False,
        "network.proxy.failover_direct": False,
        "network.dns.disabled": True,
        "network.connectivity-service.enabled": False,
        "security.sandbox.content.read_path_whitelist": f"{programs.get_folder('page-fonts')}/",
        "widget.gtk.overlay-scrollbars.enabled": True,  # as on a phone, they take no room
        "ui.useOverlayScrollbars": 1,
        "layout.css.prefers-color-scheme.content-override": int(launch.theme == "light"),
        # A headless Firefox would report no pointer at all. 1 is a finger, and 6 is a mouse.
        "ui.primaryPointerCapabilities": 1 if launch.has_touch else 6,
        "ui.allPointerCapabilities": 1 if launch.has_touch else 6,
    }
    for name, value in preferences.items():
        options.set_preference(name, value)
    return options


def _configure_webkit(launch: Launch, proxy_port: int) -> ArgOptions:
    options = webdriver.WebKitGTKOptions()
    options.binary_location = str(programs.get("MiniBrowser"))
    options.add_argument("--automation")
    # An automated session ignores MiniBrowser's own option for a proxy.
    address = f"{ports.LOOPBACK}:{proxy_port}"
    options.proxy = webdriver.Proxy({"httpProxy": address, "sslProxy": address})
    if launch.engine == "reduced":
        options.add_argument(f"--features=-{',-'.join(reducing.DISABLED_FEATURES)}")
    return options


def _prepare_gtk(home: Path, theme: Theme) -> dict[str, str]:
    """Writes GTK's files, and returns the variables that WebKit needs on a bare X server."""
    styles = home / ".config/gtk-3.0/gtk.css"
    styles.parent.mkdir(parents=True)
    styles.write_text(_GTK_STYLES)
    styles.with_name("settings.ini").write_text("[Settings]\ngtk-xft-hinting = 0\n")
    magic = home / ".local/share/mime/magic"
    magic.parent.mkdir(parents=True)
    magic.write_bytes(_MIME_MAGIC)
    return {
        "GTK_THEME": "Adwaita:dark" if theme == "dark" else "Adwaita",
        "GSETTINGS_BACKEND": "memory",
        "DBUS_SESSION_BUS_ADDRESS": "disabled:",
        "NO_AT_BRIDGE": "1",
        "WEBKIT_DISABLE_COMPOSITING_MODE": "1",  # there is no GPU
    }


@contextmanager
def _start_display() -> Iterator[str]:
    """Starts an X server, which picks a free display and prints its number when it is ready."""
    command = [programs.get("Xvfb"), "-displayfd", "1", "-screen", "0", _SCREEN, "-nolisten", "tcp"]
    with _running(command, {"PATH": os.defpath}, stdout=subprocess.PIPE) as server:
        assert server.stdout
        number = server.stdout.readline().decode().strip()
        assert number, "Xvfb did not start"
        yield f":{number}"


@contextmanager
def _running(
    command: list[Path | str], environment: dict[str, str], *, stdout: int
) -> Iterator[subprocess.Popen[bytes]]:
    """Runs a program, and then ends it together with the processes that it started."""
    with subprocess.Popen(command, env=environment, stdout=stdout, process_group=0) as process:
        try:
            yield process
        finally:
            with suppress(ProcessLookupError):
                os.killpg(process.pid, signal.SIGTERM)
