"""Converts the site's logo for the accounts service, which stores the results."""

from common.errors import Invalid, Unavailable
from media import files, processing


def render_logo(logo: bytes) -> dict[str, bytes]:
    """Returns a PNG of each kind."""
    with files.work_folder() as folder:
        source = folder / "logo"
        source.write_bytes(logo)
        try:
            paths = processing.render_logo(source, folder)
        except processing.Refused as error:
            raise Invalid.of_field("logo", str(error)) from None
        except processing.Busy as error:
            raise Unavailable(str(error)) from error
        return {path.stem: path.read_bytes() for path in paths}
