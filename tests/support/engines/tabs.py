"""Acts as a user in WebKit or Firefox. Each step waits until it is possible."""

import io
import re
from collections.abc import Callable
from pathlib import Path
from typing import Any

from PIL import Image, ImageGrab
from selenium.common import exceptions
from selenium.webdriver.remote.webelement import WebElement
from selenium.webdriver.support.wait import WebDriverWait

from tests.support.engines.launching import WAIT_SECONDS, RunningBrowser
from tests.support.engines.members import Member

Name = str | re.Pattern[str]

PHONE_WIDTH = 390
_HEIGHT = 800
_CONTROLS = "button, a[href], summary, input[type=submit], input[type=radio], input[type=checkbox]"
_EMPTY_PAGE = "/about/offline"  # it has the site's origin, and no scripts
_LOCATE = Path(__file__).with_name("locating.js").read_text()
# A page that is still changing causes these errors.
_PASSING_ERRORS = (
    exceptions.ElementClickInterceptedException,
    exceptions.ElementNotInteractableException,
    exceptions.JavascriptException,
    exceptions.NoSuchFrameException,
    exceptions.StaleElementReferenceException,
)
_FORGET = """
  localStorage.clear();
  sessionStorage.clear();
  return navigator.serviceWorker.getRegistrations()
    .then((workers) => Promise.all(workers.map((worker) => worker.unregister())));"""
_UNCOVER = """
  const [element] = arguments, { x, y, width, height } = element.getBoundingClientRect();
  if (!element.contains(document.elementFromPoint(x + width / 2, y + height / 2))) {
    element.scrollIntoView({ block: "center", behavior: "instant" });
  }"""
# No driver can use the system's file dialog, so this keeps it closed and remembers the field.
_CATCH_FILE_FIELD = """
  window.fileField = null;
  const { click } = HTMLInputElement.prototype;
  HTMLInputElement.prototype.click = function () {
    HTMLInputElement.prototype.click = click;
    if (!this.isConnected) document.body.append(this);
    window.fileField = this;
  };"""


class Tab:
    def __init__(self, browser: RunningBrowser) -> None:
        self._browser = browser
        self.driver = browser.driver
        self.proxy = browser.proxy

    @property
    def problems(self) -> list[str]:
        """The pages' errors, which fail the test at its end. Remove the expected ones."""
        return self.proxy.problems

    @property
    def path(self) -> str:
        return self.driver.current_url.removeprefix(self._browser.site)

    def reset(self, width: int) -> None:
        """Removes all that an earlier test has left."""
        self.go(_EMPTY_PAGE)
        self.run(_FORGET)
        self.driver.delete_all_cookies()
        self.resize(width)
        self.proxy.problems = []

    def resize(self, width: int, height: int = _HEIGHT) -> None:
        if self._browser.engine == "firefox":
            self.driver.browsing_context.set_viewport(
                context=self.driver.current_window_handle,
                viewport={"width": width, "height": height},
            )
        else:
            toolbar = self.driver.get_window_size()["height"] - self.run("return innerHeight")
            self.driver.set_window_rect(0, 0, width, height + toolbar)
        self.wait(lambda: self.run("return [innerWidth, innerHeight]") == [width, height], "resize")

    def become(self, member: Member) -> None:
        """Takes over the member's session, without the log-in page."""
        for name, value in member.http.cookies.items():
            self.driver.add_cookie({"name": name, "value": value, "path": "/"})

    def go(self, path: str) -> None:
        self.driver.get(self._browser.site + path)

    def reload(self) -> None:
        """Reloads as a user does. Selenium's `refresh` keeps Firefox from restoring forms."""
        self.run("window.isOld = true; location.reload()")
        script = "return !window.isOld && document.readyState === 'complete'"
        self.wait(lambda: self.run(script), "reload")

    def run(self, script: str, *arguments: object) -> Any:
        """Runs the body of a function in the page, and awaits its result."""
        return self.driver.execute_script(script, *arguments)

    def wait[T](self, condition: Callable[[], T | None], description: str) -> T:
        """Returns the condition's first true result."""
        wait = WebDriverWait(self.driver, WAIT_SECONDS, 0.05, _PASSING_ERRORS)
        try:
            result = wait.until(lambda _: condition())
        except exceptions.TimeoutException:
            text = " ".join(self.run("return document.body.innerText").split())
            raise AssertionError(
                f"timed out on {self.path}: {description}\nerrors: {self.problems}\n{text[:1000]}"
            ) from None
        assert result is not None
        return result

    def wait_for_page(self, path: str) -> None:
        script = "return document.readyState === 'complete' && location.pathname"
        self.wait(lambda: self.run(script) == path, f"load {path}")

    def list_visible(
        self, selector: str, *, name: Name | None = None, text: str | None = None
    ) -> list[WebElement]:
        """Returns the matches with this whole accessible name, or that contain this text."""
        pattern = re.escape(name) if isinstance(name, str) else name and name.pattern
        return self.run(_LOCATE, selector, pattern, text)

    def find(
        self, selector: str, *, name: Name | None = None, text: str | None = None
    ) -> WebElement:
        """Waits for the first result of `list_visible`."""
        description = f"find {selector} {name or text or ''}"
        return self.wait(lambda: self.list_visible(selector, name=name, text=text), description)[0]

    def press(self, name: Name, *, within: str = "body") -> None:
        """Clicks the button, link or choice with this name. Fails if something covers it."""

        def click() -> bool:
            for control in self.list_visible(
                f"{within} :is({_CONTROLS}):not(:disabled)", name=name
            ):
                self.run(_UNCOVER, control)
                control.click()
                return True
            return False

        self.wait(click, f"press {name}")

    def type(self, field: str, text: str) -> WebElement:
        """Clicks into the field with this `name` attribute, and types there."""

        def focus() -> WebElement | None:
            for element in self.list_visible(f':is(main, dialog) [name="{field}"]'):
                self.run(_UNCOVER, element)
                element.click()
                return element
            return None

        element = self.wait(focus, f"click into {field}")
        element.send_keys(text)
        return element

    def choose_files(self, button: Name, *files: Path) -> None:
        self.run(_CATCH_FILE_FIELD)
        self.press(button)
        field: WebElement = self.wait(lambda: self.run("return window.fileField"), "choose files")
        field.send_keys("\n".join(map(str, files)))

    def take_screenshot(self) -> Image.Image:
        if self._browser.display is None:
            return Image.open(io.BytesIO(self.driver.get_screenshot_as_png()))
        # WebKit's own command can hang under Xvfb.
        width, height = self.run("return [innerWidth, innerHeight]")
        bottom = self.driver.get_window_size()["height"]
        return ImageGrab.grab((0, bottom - height, width, bottom), xdisplay=self._browser.display)


# The type of the fixture `open_tab`.
OpenTab = Callable[..., Tab]
