"""The images of the demo's people and tweets. They are trusted, so they skip the decoder."""

from collections.abc import Callable, Mapping, Sequence
from functools import partial

from PIL import Image

from accounts.models import User
from common.ids import new_id
from grpc_services.clients.media import Attachment, dump, dump_one
from media import files
from media.models import Media, State
from media.processing import images
from media.selectors import attachment_of
from tweets.models import Tweet
from upkeep.seeding.drawings import bowl, door, landscape, loaf, portrait, tomatoes

# Each person's skin colour, hair colour and hair style. Carol, Ivan and Peter show how a profile
# without an avatar looks.
_PORTRAITS = {
    "alice": ("#f5cdb0", "#b5562b", "long"),
    "bob": ("#8a5a3c", "#1f1815", "beard"),
    "dave": ("#eec09c", "#5c3d26", "short"),
    "erin": ("#d59f73", "#33221b", "long"),
    "frank": ("#f1c3a6", "#96928c", "beard"),
    "grace": ("#f0cda6", "#1c1a20", "bun"),
    "heidi": ("#f8d8c2", "#d9ad52", "long"),
    "judy": ("#7d4f35", "#1a1412", "bun"),
    "mia": ("#e6b48e", "#573220", "bun"),
    "noor": ("#cd976c", "#221a1c", "long"),
    "oskar": ("#f3caae", "#a87438", "short"),
}
_HEADERS = {"alice": ("dusk", "lake"), "bob": ("night", "train"), "heidi": ("day", "lake")}

# The keys are the first words of a tweet, and then each image's alt text.
TWEET_IMAGES: dict[str, dict[str, Callable[[], Image.Image]]] = {
    "Baked two loaves": {
        "A long golden loaf with five cuts, on a white plate": partial(loaf, "#c9853b", 34),
        "A round dark loaf with three cuts": partial(loaf, "#7b4a28", 23),
    },
    "The ferry down the Elbe": {
        "A red and white ferry below green hills": partial(landscape, "day", "lake", "boat"),
    },
    "Eleven hours, two borders": {
        "A red train passes purple hills at sunset": partial(landscape, "dusk", "train"),
        "The train's lit windows under a full moon": partial(landscape, "night", "train"),
        "Grey hills in the morning fog": partial(landscape, "fog"),
        "The sun rises over a lake": partial(landscape, "dawn", "lake"),
    },
    "Kiln opened": {
        "A deep blue bowl on a wooden table": partial(bowl, "#3f6f9f", 23, 27),
        "A wide green bowl with a cream rim": partial(bowl, "#5f9474", 29, 19),
        "A flat rust-red plate": partial(bowl, "#b8573a", 35, 9),
    },
    "Geese do not migrate": {
        "Nine geese fly in a wedge over hills at dawn": partial(landscape, "dawn", "birds"),
    },
    "Clay remembers": {
        "A tall bowl of grey clay, before firing": partial(bowl, "#9a948c", 20, 30),
        "The bowl in a teal glaze, now lower and wider": partial(bowl, "#2f8a8c", 26, 22),
    },
    "Walked home along the canal": {
        "Moonlight on dark water, under stars": partial(landscape, "night", "lake"),
    },
    "First ripe tomato": {"One red tomato and two green ones on their plant": tomatoes},
    "Door of the day": {
        "A green arched door in a yellow wall": partial(door, "#2f7d5b", "#f0cf7a"),
    },
    "People paint a door": {
        "A pink arched door in a pale blue wall": partial(door, "#e0608f", "#c5dbe6"),
        "An orange arched door in a dark blue wall": partial(door, "#f08c2e", "#3e5578"),
    },
}


def attach(
    users: Mapping[str, User], tweets: Sequence[Tweet]
) -> tuple[list[Media], dict[str, bytes]]:
    """Attaches images to the unsaved users and tweets. Returns unsaved rows, and files by key."""
    rows: list[Media] = []
    contents: dict[str, bytes] = {}

    def add(image: Image.Image, purpose: str, holder: User | Tweet, alt: str = "") -> Attachment:
        row = Media(id=new_id(), user_id=holder.id, holder_id=holder.id, purpose=purpose, alt=alt)
        if isinstance(holder, Tweet):
            row.user_id, row.visibility = holder.user_id, holder.visibility
        rows.append(row)
        contents.update(encode(image, row))
        return attachment_of(row)

    for name, looks in _PORTRAITS.items():
        user = users[name]
        user.avatar = dump_one(add(portrait(user.id % 360, *looks), "avatar", user))
    for name, scene in _HEADERS.items():
        user = users[name]
        user.header = dump_one(add(landscape(*scene, size=(900, 300)), "header", user))
    for words, drawings in TWEET_IMAGES.items():
        tweet = next(tweet for tweet in tweets if tweet.content.startswith(words))
        tweet.media = dump([add(draw(), "tweet", tweet, alt) for alt, draw in drawings.items()])
    return rows, contents


def encode(image: Image.Image, row: Media) -> dict[str, bytes]:
    """Encodes the image and fills in the row's metadata. Returns the files' contents by key."""
    with files.work_folder() as folder:
        result = images.write(image, folder, is_drawing=True)
        assert result.preview
        file, preview = result.file.read_bytes(), result.preview.read_bytes()
    row.file_key, row.file_bytes = files.new_key(row.id, result.file.suffix), len(file)
    row.preview_key, row.preview_bytes = files.new_key(row.id, result.preview.suffix), len(preview)
    row.state, row.kind, row.blurhash = State.READY, result.kind, result.blurhash
    row.width, row.height = result.width, result.height
    return {row.file_key: file, row.preview_key: preview}
