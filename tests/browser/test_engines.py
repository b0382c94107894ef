"""The test browsers are what the other tests take them for."""

import socket

import pytest

from deploy.local.ports import LOOPBACK
from tests.support.engines.launching import Engine
from tests.support.engines.reducing import reduce
from tests.support.engines.tabs import Tab
from tests.support.plugins.programs import require_program

pytestmark = [pytest.mark.browser, pytest.mark.long]

LIST_FEATURES = """return Object.entries({
  requestSubmit: document.createElement("form").requestSubmit,
  timeout: AbortSignal.timeout,
  toSorted: [].toSorted,
  popover: document.body.showPopover,
  lightDark: CSS.supports("color", "light-dark(red, blue)"),
  colourMix: CSS.supports("color: color-mix(in srgb, red, blue)"),
  userValid: CSS.supports("selector(:user-valid)"),
  scripting: matchMedia("(scripting: enabled)").matches,
  has: CSS.supports("selector(:has(a))"),
  at: [].at,
}).filter(([, value]) => value).map(([name]) => name)"""
MEASURE_FONTS = """
  const context = document.createElement("canvas").getContext("2d");
  return ["system-ui", "Roboto", "DejaVu Sans"].map((family) => {
    context.font = `100px ${family}`;
    return Math.round(context.measureText("Hamburg to Stockholm").width);
  });"""


def test_only_the_reduced_webkit_lacks_newer_features(tab: Tab, engine: Engine) -> None:
    tab.go("/about")

    features = tab.run(LIST_FEATURES)

    assert features[-2:] == ["has", "at"]
    assert len(features) == (2 if engine == "reduced" else 10), features


def test_the_system_font_is_roboto(tab: Tab) -> None:
    system, roboto, dejavu = tab.run(MEASURE_FONTS)

    assert system == roboto != dejavu


def test_the_errors_of_a_page_are_collected(tab: Tab) -> None:
    tab.go("/about")

    tab.run("document.head.append(Object.assign(document.createElement('script'), { src: '/no' }))")

    tab.wait(lambda: any("cannot load" in problem for problem in tab.problems), "report the error")
    tab.problems.clear()


def test_the_browser_reaches_only_the_site(tab: Tab) -> None:
    with socket.create_server((LOOPBACK, 0)) as other_server:
        other_server.setblocking(False)

        tab.driver.get(f"http://{LOOPBACK}:{other_server.getsockname()[1]}/")

        assert "only the site under test" in tab.driver.page_source
        with pytest.raises(BlockingIOError):
            other_server.accept()


@pytest.mark.parametrize(
    ("sheet", "reduced"),
    [
        ("p { --a: light-dark(red, blue) }", "p { --a: light-dark-missing(red, blue) }"),
        ("p { overflow: hidden clip }", "p { overflow: hidden clip-missing }"),
        ("p { user-select: all }", "p { user-select-missing: all }"),
        ("p:not(:popover-open) {}", "p:not(:popover-open-missing) {}"),
        ("@media (width < 9px) {}", "@media (width-missing < 9px) {}"),
        ("ul { top: 0; li { top: 0 } }", "ul { top: 0; :nesting-missing { top: 0 } }"),
        ("p { -webkit-user-select: all }", "p { -webkit-user-select: all }"),
        ("@media print { .size:hover { top: 0 } }", "@media print { .size:hover { top: 0 } }"),
    ],
)
def test_the_reduced_webkit_gets_misspelled_styles(sheet: str, reduced: str) -> None:
    require_program("node")
    require_program("browser-compat")

    assert reduce("text/css", sheet.encode()).decode() == reduced
