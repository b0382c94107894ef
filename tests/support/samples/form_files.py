"""Small images for the file fields of forms. Their colours show which part a crop has kept."""

from io import BytesIO

from PIL import Image, ImageColor

_SIDE = 120


def stripes(*colours: str) -> bytes:
    """Returns a PNG of squares side by side."""
    image, file = Image.new("RGB", (_SIDE * len(colours), _SIDE)), BytesIO()
    for index, colour in enumerate(colours):
        image.paste(colour, (index * _SIDE, 0, (index + 1) * _SIDE, _SIDE))
    image.save(file, "PNG")
    return file.getvalue()


def is_all(colour: str, content: bytes) -> bool:
    """Returns whether the image's average colour matches, allowing for lossy encoding."""
    mean = Image.open(BytesIO(content)).convert("RGB").resize((1, 1), Image.Resampling.BOX)
    pairs = zip(mean.tobytes(), ImageColor.getrgb(colour), strict=True)
    return all(abs(actual - expected) < 16 for actual, expected in pairs)
