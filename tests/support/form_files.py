"""Small pictures for the file fields of forms. Their colours show which part was kept."""

from io import BytesIO

from PIL import Image, ImageColor

_SIDE = 120


def stripes(*colours: str) -> bytes:
    """A PNG of squares side by side."""
    image, file = Image.new("RGB", (_SIDE * len(colours), _SIDE)), BytesIO()
    for place, colour in enumerate(colours):
        image.paste(colour, (place * _SIDE, 0, (place + 1) * _SIDE, _SIDE))
    image.save(file, "PNG")
    return file.getvalue()


def is_all(colour: str, picture: bytes) -> bool:
    """On average, since the server encodes with losses."""
    mean = Image.open(BytesIO(picture)).convert("RGB").resize((1, 1), Image.Resampling.BOX)
    pairs = zip(mean.tobytes(), ImageColor.getrgb(colour), strict=True)
    return all(abs(found - wanted) < 16 for found, wanted in pairs)
