"""The demo's document: a recipe that alice, who is the administrator, has posted as a PDF."""

import io
from collections.abc import Sequence

from PIL import Image, ImageDraw

from common.ids import new_id
from grpc_services.clients.media import dump_one
from media import files
from media.models import Media, State
from media.selectors import attachment_of
from tweets.models import Tweet

_FIRST_WORDS = "Anyone else read the recipe"
_RECIPE = """500 g rye flour
400 g water
150 g starter
10 g salt

Mix, and leave it overnight.
Bake for an hour at 230 degrees.
Wait a day before you cut it."""


def attach(tweets: Sequence[Tweet]) -> tuple[Media, bytes]:
    """Attaches the PDF to its unsaved tweet. Returns the unsaved row, and the file's content."""
    tweet = next(tweet for tweet in tweets if tweet.content.startswith(_FIRST_WORDS))
    id, content = new_id(), _draw_pdf()
    row = Media(
        id=id,
        user_id=tweet.user_id,
        holder_id=tweet.id,
        visibility=tweet.visibility,
        purpose="tweet",
        state=State.READY,
        kind="file",
        name="Rye bread.pdf",
        file_key=files.new_key(id, ".pdf"),
        file_bytes=len(content),
    )
    tweet.media = dump_one(attachment_of(row))
    return row, content


def _draw_pdf() -> bytes:
    page, content = Image.new("L", (874, 1240), "white"), io.BytesIO()  # A5 at 150 dpi
    pen = ImageDraw.Draw(page)
    pen.text((90, 110), "Rye bread", font_size=64)
    pen.multiline_text((90, 240), _RECIPE, font_size=34, spacing=20)
    page.save(content, "PDF", resolution=150)
    return content.getvalue()
