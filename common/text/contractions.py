"""English contractions, which people often type without their apostrophe."""

_STEMS = {
    "t": "ain aren can couldn didn doesn don hadn hasn haven isn mustn needn shan shouldn wasn"
    " weren won wouldn",
    "m": "i",
    "re": "they we who you",
    "ve": "could i might must should they we who would you",
    "ll": "he i it she that they we who you",
    "d": "he how i it she they we who you",
    "s": "he it let she who",
}
# Without the apostrophe, these contractions are other words.
OTHER_WORDS = frozenset(
    {"hell", "id", "ill", "its", "lets", "shed", "shell", "wed", "well", "were", "whore"}
)
# The keys are the spellings without the apostrophe: "cant" is "can't".
CONTRACTIONS = {
    stem + ending: f"{stem}'{ending}"
    for ending, stems in _STEMS.items()
    for stem in stems.split()
    if stem + ending not in OTHER_WORDS
}
