"""Static files in production: under hashed names, compressed, and cached for a year.

The hash is in the name of the top folder, as in `web.3f2a9c1b7d4e/app.js`, and covers all files in
that folder. Imports and source maps are relative, so no URL is rewritten, and a page loads only
modules of one version. Django's manifest hashes each file, which fails for circular imports.

A style sheet is served as one file with the sheets that it imports, also without `collectstatic`.
"""

import hashlib
import re
import shutil
from collections import defaultdict
from collections.abc import Iterator
from functools import cached_property
from pathlib import Path
from typing import Any, cast

from django.contrib.staticfiles import finders
from django.contrib.staticfiles.storage import StaticFilesStorage
from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.utils.cache import get_conditional_response, set_response_etag
from whitenoise.compress import Compressor
from whitenoise.middleware import WhiteNoiseMiddleware

KEPT_VERSIONS = 3  # of each folder, for pages that were opened before an upgrade
_HASH_LENGTH = 12
_HASH = re.compile(rf"\.[0-9a-f]{{{_HASH_LENGTH}}}(?=/|$)")
_IGNORED = [".*", "*~"]
# The files are public, and the user who collects them may not be the one who serves them.
_FILE_MODE, _FOLDER_MODE = 0o644, 0o755
# Only a sheet of the same folder matches, so its relative URLs stay valid.
_IMPORT = re.compile(rb'^@import url\("([\w-]+\.css)"\);', re.MULTILINE)


def _read_joined(source: Path) -> bytes:
    """Reads a file. In a style sheet, it replaces each import with the imported sheet."""
    content = source.read_bytes()
    if source.suffix != ".css":
        return content
    return _IMPORT.sub(lambda match: _read_joined(source.with_name(match[1].decode())), content)


class HashedStorage(StaticFilesStorage):
    """Gives the plain name of a file whose current version `collectstatic` has not copied."""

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
            hashed = self._hash(folder)
            self._served_names[folder] = hashed if self._is_complete(folder, hashed) else folder
        return super().url(self._served_names[folder] + slash + rest)

    def post_process(
        self, paths: object, dry_run: bool = False, **options: Any
    ) -> Iterator[tuple[str, str, bool]]:
        """`collectstatic` calls it after it has copied the files under their plain names."""
        if dry_run:
            return
        for folder in self._sources:
            hashed = self._hash(folder)
            if not self._is_complete(folder, hashed):
                self._copy(folder, hashed)
                yield folder, hashed, True
            self._prune(folder, hashed)

    @cached_property
    def _sources(self) -> dict[str, dict[str, Path]]:
        """The apps' files, by their top folder and their path in it."""
        sources: dict[str, dict[str, Path]] = defaultdict(dict)
        for finder in finders.get_finders():
            for name, storage in finder.list(_IGNORED):
                folder, _, rest = name.partition("/")
                if rest:
                    sources[folder].setdefault(rest, Path(storage.path(name)))
        return dict(sources)

    def _hash(self, folder: str) -> str:
        digest = hashlib.sha256()
        for name, source in sorted(self._sources[folder].items()):
            digest.update(name.encode() + hashlib.sha256(_read_joined(source)).digest())
        return f"{folder}.{digest.hexdigest()[:_HASH_LENGTH]}"

    def _is_complete(self, folder: str, hashed: str) -> bool:
        """`collectstatic --clear` deletes the files and leaves the folders."""
        return all(Path(self.location, hashed, name).exists() for name in self._sources[folder])

    def _copy(self, folder: str, hashed: str) -> None:
        """Writes aside and renames, because browsers would keep half a file for a year."""
        aside, target = Path(self.location, f".{folder}.unfinished"), Path(self.location, hashed)
        shutil.rmtree(aside, ignore_errors=True)
        compressor = Compressor(use_brotli=False, quiet=True)
        for name, source in self._sources[folder].items():
            (aside / name).parent.mkdir(parents=True, exist_ok=True)
            (aside / name).write_bytes(_read_joined(source))
            if compressor.should_compress(name) and not name.endswith(".map"):
                compressor.compress(str(aside / name))
        for path in (aside, *aside.rglob("*")):
            path.chmod(_FOLDER_MODE if path.is_dir() else _FILE_MODE)
        shutil.rmtree(target, ignore_errors=True)
        aside.rename(target)

    def _prune(self, folder: str, current: str) -> None:
        older = [
            path
            for path in Path(self.location).glob(f"{folder}.*")
            if path.name != current and _HASH.sub("", path.name) == folder
        ]
        older.sort(key=lambda path: path.stat().st_mtime_ns, reverse=True)
        for path in older[KEPT_VERSIONS - 1 :]:
            shutil.rmtree(path)


class StaticFiles(WhiteNoiseMiddleware):  # type: ignore[misc]
    """Serves the files. It lists them when it is created."""

    FOREVER = 365 * 24 * 3600

    def __call__(self, request: HttpRequest) -> HttpResponseBase:
        """For a version that it lacks, it serves its own file, which is cached for a minute.

        During an upgrade, a page may come from a process with another version.
        """
        path = request.path_info
        for candidate in (path, _HASH.sub("", path, count=1)):
            if file := self.files.get(candidate):
                if not self.immutable_file_test("", candidate):
                    if joined := self._serve_joined(candidate, request):
                        return joined
                    # `git pull` may have changed the file's size since it was listed.
                    file = self.find_file(candidate) or file
                try:
                    return cast(HttpResponseBase, self.serve(file, request))
                except FileNotFoundError:  # `collectstatic` has deleted it
                    continue
        otherwise = super().__call__ if self.autorefresh else self.get_response
        return cast(HttpResponseBase, otherwise(request))

    def _serve_joined(self, url: str, request: HttpRequest) -> HttpResponse | None:
        """Joins a style sheet from its current sources. Returns None for a file without imports."""
        source = url.endswith(".css") and finders.find(url.removeprefix(self.static_prefix))
        if not source or not _IMPORT.search(Path(source).read_bytes()):
            return None
        response = HttpResponse(_read_joined(Path(source)), 'text/css; charset="utf-8"')
        self.add_cache_headers(response.headers, source, url)
        set_response_etag(response)
        return get_conditional_response(request, etag=response["ETag"], response=response)

    def immutable_file_test(self, path: str, url: str) -> bool:
        return _HASH.search(url.removeprefix(self.static_prefix).partition("/")[0]) is not None
