"""Static files as production collects and serves them."""

import re
import stat
from pathlib import Path

import pytest
from django.core.management import call_command
from django.http import HttpResponseBase, HttpResponseNotFound
from django.test import RequestFactory

from twitter_project.server.static_files import HashedStorage, StaticFiles

APP = 'import "./dialog.js";\n//# sourceMappingURL=missing.map\n' + "// padding\n" * 100
A_YEAR = "max-age=31536000, public, immutable"
A_MINUTE = "max-age=60, public"


@pytest.fixture(autouse=True)
def sources(settings, tmp_path: Path) -> Path:
    """Two modules that import each other."""
    folder = tmp_path / "sources/web"
    folder.mkdir(parents=True)
    (folder / "app.js").write_text(APP)
    (folder / "dialog.js").write_text('import "./app.js";')
    settings.STATICFILES_DIRS = [folder.parent]
    settings.STATICFILES_FINDERS = ["django.contrib.staticfiles.finders.FileSystemFinder"]
    settings.STATIC_ROOT = tmp_path / "static"
    settings.STATIC_ROOT.mkdir()
    hashed = {"BACKEND": "twitter_project.server.static_files.HashedStorage"}
    settings.STORAGES = settings.STORAGES | {"staticfiles": hashed}
    return folder


def collect(*options: str) -> str:
    """Returns the URL that a new process gives app.js."""
    call_command("collectstatic", "--no-input", *options, verbosity=0)
    return HashedStorage().url("web/app.js")


def get(url: str, **headers: str) -> tuple[HttpResponseBase, bytes]:
    """From a new process."""
    request = RequestFactory().get(url, headers=headers)
    response = StaticFiles(lambda request: HttpResponseNotFound())(request)
    content = b"".join(response)
    if file := getattr(response, "file_to_stream", None):
        file.close()
    return response, content


def test_a_file_has_a_hashed_name_is_compressed_and_is_cached_for_a_year() -> None:
    url = collect()

    response, _ = get(url, accept_encoding="gzip")

    assert re.fullmatch(r"/static/web\.[0-9a-f]{12}/app\.js", url)
    assert (response["Content-Encoding"], response["Cache-Control"]) == ("gzip", A_YEAR)
    assert get(url.replace("app.js", "dialog.js"))[0]["Cache-Control"] == A_YEAR


def test_a_changed_import_replaces_the_folder(sources: Path) -> None:
    old = collect()
    (sources / "dialog.js").write_text("new")

    new = collect()

    assert get(old)[0].status_code == 404
    assert get(new.replace("app.js", "dialog.js"))[1] == b"new"


@pytest.mark.parametrize("was_collected", [False, True])
def test_a_site_that_restarts_without_collectstatic_serves_its_new_files(
    sources: Path, was_collected: bool
) -> None:
    if was_collected:
        collect()
    (sources / "app.js").write_text("new")

    response, content = get(HashedStorage().url("web/app.js"))

    assert (content, response["Cache-Control"]) == (b"new", A_MINUTE)


def test_files_are_collected_again_after_clear() -> None:
    url = collect()

    assert collect("--clear") == url


def test_every_user_can_read_the_files(settings) -> None:
    collect()

    modes = {stat.S_IMODE(path.stat().st_mode) for path in settings.STATIC_ROOT.rglob("*")}
    assert modes == {0o644, 0o755}


def test_a_running_process_serves_a_changed_file_whole(sources: Path) -> None:
    running = StaticFiles()
    (sources / "app.js").write_text("new")

    response = running(RequestFactory().head("/static/web/app.js"))

    assert response["Content-Length"] == "3"


@pytest.fixture
def sheets(sources: Path) -> None:
    (sources / "page.css").write_text('@import url("base.css");\n@import url("polls.css");\np {}')
    (sources / "base.css").write_text('@import url("icons.css");\nbody {}')
    (sources / "icons.css").write_text("i {}")
    (sources / "polls.css").write_text("meter {}")


@pytest.mark.usefixtures("sheets")
@pytest.mark.parametrize(("is_collected", "caching"), [(True, A_YEAR), (False, A_MINUTE)])
def test_a_style_sheet_contains_its_imports_in_order(is_collected: bool, caching: str) -> None:
    if is_collected:
        collect()

    response, content = get(HashedStorage().url("web/page.css"))

    assert (content, response["Cache-Control"]) == (b"i {}\nbody {}\nmeter {}\np {}", caching)
    assert response["Content-Type"].startswith("text/css")


@pytest.mark.usefixtures("sheets")
def test_a_cached_style_sheet_is_valid_until_an_import_changes(sources: Path) -> None:
    url = "/static/web/page.css"
    etag = get(url)[0]["ETag"]
    assert get(url, if_none_match=etag)[0].status_code == 304

    (sources / "icons.css").write_text("em {}")

    assert get(url, if_none_match=etag)[1].startswith(b"em {}")
