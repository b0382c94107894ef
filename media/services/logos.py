"""Converts the site's logo for the accounts service, which stores the results."""

from media import files, processing
from media.services.refusals import refusing_as


def render_logo(logo: bytes) -> dict[str, bytes]:
    """Returns a PNG of each kind."""
    with files.work_folder() as folder:
        source = folder / "logo"
        source.write_bytes(logo)
        with refusing_as("logo"):
            paths = processing.render_logo(source, folder)
        return {path.stem: path.read_bytes() for path in paths}
