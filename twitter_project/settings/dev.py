"""Development: local keys, and embedded backends unless the environment has servers' URLs."""

from .base import *
from .languages import list_available_languages, read_languages
from .local_keys import keys

_keys = keys(DATA_DIR / "keys.json")
SECRET_KEY = _keys["secret_key"]
SIMPLE_JWT["SIGNING_KEY"] = _keys["signing_key"]
SIMPLE_JWT["VERIFYING_KEY"] = _keys["verifying_key"]

if not env.str("SITE_LANGUAGES", ""):  # the demo offers every translation
    LANGUAGES = read_languages("SITE_LANGUAGES", ",".join(list_available_languages()))
