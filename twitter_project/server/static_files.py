"""Static files in production: under hashed names, compressed, and cached for a year.

The hash is in the name of the top folder, as in `web.3f2a9c1b7d4e/app.js`, and covers all files in
that folder. Imports and source maps are relative, so no URL is rewritten, and a page loads only
modules of one version. Django's manifest would have to rewrite every import.

A style sheet is served as one file with the sheets that it imports, even without `collectstatic`.
"""

import hashlib
import re
import shutil
from collections import defaultdict
from collections.abc import Iterator
from contextlib import suppress
from functools import cached_property
from pathlib import Path
from typing import Any, cast

from django.contrib.staticfiles import finders
from django.contrib.staticfiles.storage import StaticFilesStorage
from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.utils.cache import get_conditional_response, set_response_etag
from whitenoise.compress import Compressor
from whitenoise.middleware import WhiteNoiseMiddleware

_HASH_LENGTH = 12
_HASH_PATTERN = re.compile(rf"\.[0-9a-f]{{{_HASH_LENGTH}}}(?=/|$)")
_IGNORE_PATTERNS = [".*", "*~"]
# The files are public, and different users may collect and serve them.
_FILE_MODE, _FOLDER_MODE = 0o644, 0o755
# Only imports from the same folder are inlined, so that their relative URLs stay valid.
_IMPORT_PATTERN = re.compile(rb'^@import url\("([\w-]+\.css)"\);', re.MULTILINE)


def _read_joined(source: Path) -> bytes:
    """Reads a file. In a style sheet, it replaces each import with the imported sheet."""
    content = source.read_bytes()
    if source.suffix != ".css":
        return content
    return _IMPORT_PATTERN.sub(
        lambda match: _read_joined(source.with_name(match[1].decode())), content
    )


class HashedStorage(StaticFilesStorage):
    """Stores each top-level folder of static files under a name with its hash.

    URLs fall back to the plain name if `collectstatic` has not copied the current version.
    """

    def __init__(self, **options: Any) -> None:
        super().__init__(
            file_permissions_mode=_FILE_MODE, directory_permissions_mode=_FOLDER_MODE, **options
        )
        self._served_names: dict[str, str] = {}

    def url(self, name: str | None) -> str:
        folder, slash, rest = (name or "").partition("/")
        if folder not in self._sources:
            return super().url(name)
        if folder not in self._served_names:
            hashed_name = self._hash(folder)
            self._served_names[folder] = (
                hashed_name if self._is_complete(folder, hashed_name) else folder
            )
        return super().url(self._served_names[folder] + slash + rest)

    def post_process(
        self, paths: object, dry_run: bool = False, **options: Any
    ) -> Iterator[tuple[str, str, bool]]:
        """Creates the hashed folders, after `collectstatic` has copied the plain files."""
        if dry_run:
            return
        for folder in self._sources:
            hashed_name = self._hash(folder)
            if not self._is_complete(folder, hashed_name):
                self._copy(folder, hashed_name)
                yield folder, hashed_name, True
            self._prune(folder, hashed_name)

    @cached_property
    def _sources(self) -> dict[str, dict[str, Path]]:
        """The apps' files, by their top folder and their path in it."""
        sources: dict[str, dict[str, Path]] = defaultdict(dict)
        for finder in finders.get_finders():
            for name, storage in finder.list(_IGNORE_PATTERNS):
                folder, _, rest = name.partition("/")
                if rest:
                    sources[folder].setdefault(rest, Path(storage.path(name)))
        return dict(sources)

    def _hash(self, folder: str) -> str:
        digest = hashlib.sha256()
        for name, source in sorted(self._sources[folder].items()):
            digest.update(name.encode() + hashlib.sha256(_read_joined(source)).digest())
        return f"{folder}.{digest.hexdigest()[:_HASH_LENGTH]}"

    def _is_complete(self, folder: str, hashed_name: str) -> bool:
        """Returns whether all files exist. `collectstatic --clear` leaves empty folders."""
        return all(
            Path(self.location, hashed_name, name).exists() for name in self._sources[folder]
        )

    def _copy(self, folder: str, hashed_name: str) -> None:
        """Copies and compresses the folder's files to the hashed folder.

        It writes to a staging folder and renames that. Otherwise a browser could get a partly
        written file, and cache it for a year.
        """
        staging, target = (
            Path(self.location, f".{folder}.unfinished"),
            Path(self.location, hashed_name),
        )
        shutil.rmtree(staging, ignore_errors=True)
        compressor = Compressor(use_brotli=False, quiet=True)
        for name, source in self._sources[folder].items():
            (staging / name).parent.mkdir(parents=True, exist_ok=True)
            (staging / name).write_bytes(_read_joined(source))
            if compressor.should_compress(name) and not name.endswith(".map"):
                compressor.compress(str(staging / name))
        for path in (staging, *staging.rglob("*")):
            path.chmod(_FOLDER_MODE if path.is_dir() else _FILE_MODE)
        shutil.rmtree(target, ignore_errors=True)
        staging.rename(target)

    def _prune(self, folder: str, current: str) -> None:
        for path in Path(self.location).glob(f"{folder}.*"):
            if path.name != current and _HASH_PATTERN.sub("", path.name) == folder:
                shutil.rmtree(path)


class StaticFiles(WhiteNoiseMiddleware):  # type: ignore[misc]
    """Serves the files. It lists them when it is created."""

    FOREVER = 365 * 24 * 3600

    def __call__(self, request: HttpRequest) -> HttpResponseBase:
        path = request.path_info
        if file := self.files.get(path):
            if not self.immutable_file_test("", path):
                if joined_response := self._serve_joined(path, request):
                    return joined_response
                # `git pull` may have changed the file's size since it was listed.
                file = self.find_file(path) or file
            with suppress(FileNotFoundError):  # `collectstatic` has deleted it
                return cast(HttpResponseBase, self.serve(file, request))
        fallback = super().__call__ if self.autorefresh else self.get_response
        return cast(HttpResponseBase, fallback(request))

    def _serve_joined(self, url: str, request: HttpRequest) -> HttpResponse | None:
        """Serves a style sheet with its imports inlined. Returns None if it has no imports."""
        source = url.endswith(".css") and finders.find(url.removeprefix(self.static_prefix))
        if not source or not _IMPORT_PATTERN.search(Path(source).read_bytes()):
            return None
        response = HttpResponse(_read_joined(Path(source)), 'text/css; charset="utf-8"')
        self.add_cache_headers(response.headers, source, url)
        set_response_etag(response)
        return get_conditional_response(request, etag=response["ETag"], response=response)

    def immutable_file_test(self, path: str, url: str) -> bool:
        return (
            _HASH_PATTERN.search(url.removeprefix(self.static_prefix).partition("/")[0]) is not None
        )
