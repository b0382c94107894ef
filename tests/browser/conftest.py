"""Real browsers: Chromium, driven by Playwright, and WebKit and Firefox, driven by Selenium."""

from collections.abc import Iterator
from contextlib import closing
from pathlib import Path
from typing import Any

import pytest
from playwright.sync_api import Browser, BrowserContext, Page, expect, sync_playwright

from deploy.local.readiness import wait_for_worker
from deploy.services import programs
from tests.conftest import is_real
from tests.support.commands import ROOT
from tests.support.engines.launching import ENGINES, PROGRAMS, Browsers, Engine, Launch, Theme
from tests.support.engines.members import Member, NewMember
from tests.support.engines.tabs import PHONE_WIDTH, OpenTab, Tab
from tests.support.plugins.programs import environment_with, require_program
from tests.support.servers.serving import FAST_SIGNUP_ENV, start
from tests.support.servers.system import processes, system  # noqa: F401 fixtures
from tests.support.visitors.browsing import OpenBrowser, Visitor

# This applies to all waits and assertions. On a busy machine, a response can take many seconds.
WAIT_MILLISECONDS = 30_000
expect.set_options(timeout=WAIT_MILLISECONDS)

SCREENSHOT_DIR = ROOT / "var" / "screenshots"
# Running the GPU and network services as threads instead of processes saves 10% of the CPU time. So
# does reusing a tab's frame and compositor from one page to the next.
_LOW_CPU_FLAGS = [
    "--in-process-gpu",
    "--enable-features=NetworkServiceInProcess2,RenderDocument:level/crashed-frame",
]
# These flags stop Chromium's calls to Google's servers.
_OFFLINE_FLAGS = [
    "--disable-background-networking",
    "--disable-quic",
    "--disable-sync",
    "--disable-gpu",
]


def pytest_itemcollected(item: pytest.Item) -> None:
    """Runs browser tests on embedded backends by default, and on real servers with --full."""
    item.add_marker("long" if is_real() else "embedded")
    if "engine" in getattr(item, "fixturenames", ()):
        item.add_marker("long")  # only the long tests download WebKit and Firefox


@pytest.fixture(scope="session")
def chromium() -> dict[str, Any]:
    """The options for launching Chromium. If it is missing, skips before a site is started."""
    return {
        "executable_path": require_program("chromium"),
        "env": environment_with() | {"FONTCONFIG_FILE": str(require_program("fonts"))},
        "args": [*_OFFLINE_FLAGS, *_LOW_CPU_FLAGS],
    }


@pytest.fixture(scope="package")
def browser(chromium: dict[str, Any], site: str) -> Iterator[Browser]:
    """A Chromium instance that starts after the site, and closes after the last browser test.

    Playwright's event loop runs in this thread for as long as the browser does. If it ran earlier
    or later, Django would refuse the fixtures' queries, and no asynchronous test could start its
    own loop.
    """
    with pytest.MonkeyPatch.context() as patch:
        # Playwright's Node.js needs libatomic, which a minimal system has only in this download.
        for folder in programs.list_library_folders(programs.get_folder("chromium") / "root"):
            patch.setenv("LD_LIBRARY_PATH", str(folder), prepend=":")
        playwright = sync_playwright().start()
    try:
        with playwright.chromium.launch(**chromium) as instance:
            yield instance
    finally:
        playwright.stop()


@pytest.fixture
def whole_browser(browser: Browser, chromium: dict[str, Any]) -> Iterator[Browser]:
    """A full Chromium, limited to localhost. Unlike the headless shell, it shows notifications."""
    rules = "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1, EXCLUDE localhost"
    overrides = {
        "executable_path": require_program("whole-chromium"),
        "args": [*_OFFLINE_FLAGS, rules],
    }
    with browser.browser_type.launch(**chromium | overrides) as instance:
        yield instance


@pytest.fixture(scope="package")
def demo(tmp_path_factory: pytest.TempPathFactory, demo_data: Path) -> Iterator[str]:
    """The URL of `make run`, with its demo data."""
    with start(
        "serve", tmp_path_factory.mktemp("site"), copy_of=demo_data, **FAST_SIGNUP_ENV
    ) as server:
        yield server.address


@pytest.fixture(scope="package")
def site(request: pytest.FixtureRequest) -> Iterator[str]:
    """The URL of the site under test: `make run`, or a web process on the real servers.

    Its workers must stop before other tests run, because they would consume those tests' events.
    """
    if not is_real():
        yield request.getfixturevalue("demo")
        return
    system, processes = map(request.getfixturevalue, ("system", "processes"))
    workers = {
        name: processes.start(f"run_{name}_worker", SERVICES=name, **system.environment)
        for name in ("tweets", "feed", "search", "notifications", "live", "media")
    }
    for name, worker in workers.items():
        wait_for_worker(worker, name)
    yield system.web
    processes.stop(*workers.values())


@pytest.fixture
def open_browser(browser: Browser, request: pytest.FixtureRequest) -> Iterator[OpenBrowser]:
    """Opens a separate browser context for each visitor. A console error fails the test."""
    contexts: list[BrowserContext] = []
    problems: list[str] = []
    site = choose_site(request)
    if "whole_browser" in request.fixturenames:
        browser = request.getfixturevalue("whole_browser")

    def open_browser(**options: object) -> Visitor:
        context = browser.new_context(**{"base_url": site, **options})
        context.set_default_timeout(WAIT_MILLISECONDS)
        contexts.append(context)
        page = context.new_page()
        watch_errors(page, problems)
        return Visitor(page, problems)

    yield open_browser
    for context in contexts:
        context.close()
    assert problems == []


def choose_site(request: pytest.FixtureRequest) -> str:
    has_demo = request.node.get_closest_marker("demo") is not None
    return request.getfixturevalue("demo" if has_demo else "site")


def watch_errors(page: Page, problems: list[str]) -> None:
    page.on("pageerror", lambda error: problems.append(f"{page.url}: {error}"))
    page.on(
        "console",
        lambda message: (
            problems.append(f"{page.url}: {message.text}") if message.type == "error" else None
        ),
    )


@pytest.fixture(params=ENGINES)
def engine(request: pytest.FixtureRequest) -> Engine:
    """Repeats a test in each engine. To choose, write `parametrize("engine", ["firefox"])`."""
    return request.param


@pytest.fixture(scope="package")
def other_browsers() -> Iterator[Browsers]:
    with closing(Browsers()) as browsers:
        yield browsers


@pytest.fixture
def open_tab(
    engine: Engine, other_browsers: Browsers, request: pytest.FixtureRequest
) -> Iterator[OpenTab]:
    """Opens the engine's one tab, without cookies or stored data. A page's error fails the test."""
    for name in PROGRAMS[engine]:
        require_program(name)
    site = choose_site(request)
    problems: list[list[str]] = []

    def open_tab(*, width: int = PHONE_WIDTH, theme: Theme = "light") -> Tab:
        tab = Tab(other_browsers.get(Launch(engine, site, theme, has_touch=width <= PHONE_WIDTH)))
        tab.reset(width)
        problems.append(tab.problems)
        return tab

    yield open_tab
    assert [problem for of_tab in problems for problem in of_tab] == []


@pytest.fixture
def tab(open_tab: OpenTab) -> Tab:
    """A phone's tab in the light theme."""
    return open_tab()


@pytest.fixture
def new_member(request: pytest.FixtureRequest) -> Iterator[NewMember]:
    """Registers members who act without a browser."""
    members: list[Member] = []

    def new_member(prefix: str = "u") -> Member:
        members.append(Member(choose_site(request), prefix))
        return members[-1]

    yield new_member
    for member in members:
        member.http.close()


@pytest.fixture(scope="session")
def shots() -> Path:
    SCREENSHOT_DIR.mkdir(parents=True, exist_ok=True)
    return SCREENSHOT_DIR
