import pytest

from common.text.phrases import contains, normalise

WORD, PART, NOWHERE = (True, True), (False, True), (False, False)
CASES = [
    ("cat", "A CAT!", WORD),
    ("cat", "the cat's hat", WORD),
    ("cat", "education", PART),
    ("cat", "cats and a cat", WORD),
    ("cat", "c\u200bat", WORD),
    ("cat", "\U0001d402\U0001d41a\U0001d42d", WORD),  # bold letters
    ("cat", "Cat™", WORD),
    ("cat", "#Cat", WORD),
    ("#cat", "cat", NOWHERE),
    ("#cat", "#caturday", PART),
    ("@bob", "@bob_2", PART),
    ("world cup", "World\n  Cup", WORD),
    ("world cup", "#WorldCup", WORD),
    ("world cup", "cup of the world", NOWHERE),
    ("world cup", "World #Cup", WORD),
    ("world cup", "world-cup", WORD),
    ("world cup", "#world_cup", WORD),
    ("world cup", "the world, cup", NOWHERE),
    ("spider man", "Spider-Man", WORD),
    ("spider man", "Spider\u2011Man's web", WORD),
    ("spider-man", "spider man", WORD),
    ("spiderman", "Spider-Man", WORD),
    ("covid-19", "#covid19", WORD),
    ("covid-19", "Covid19", WORD),
    ("covid-19", "#covid19vaccine", PART),
    ("grey's anatomy", "#GreysAnatomy", WORD),
    ("grey's anatomy", "greys anatomy", WORD),
    ("greys anatomy", "Grey\u2019s Anatomy", WORD),
    ("o'brien", "#OBrien", WORD),
    ("Andor", "and/or", NOWHERE),
    ("the rapist", "my therapist", NOWHERE),
    ("email", "home-mail", NOWHERE),
    ("ill", "I'll go", NOWHERE),
    ("we're", "they were", NOWHERE),
    ("21", "won 2-1", NOWHERE),
    ("#intro", "https://example.com/guide#intro", NOWHERE),
    ("#intro", "example.com/#intro example.com#intro http://10.0.0.1/#intro", NOWHERE),
    ("#intro", "https://example.com/guide#intro #Intro", WORD),
    ("my intro", "https://example.com/#MyIntro", NOWHERE),
    ("example.com/guide#intro", "https://example.com/guide#intro", WORD),
    ("example.com", "https://www.example.com/a", WORD),
    ("café", "CAFE", WORD),
    ("cafe", "cafe\u0301", WORD),
    ("Straße", "STRASSE", WORD),
    ("istanbul", "İSTANBUL", WORD),
    ("don't", "don\u2019t", WORD),
    ("λόγος", "ΛΟΓΟΣ", WORD),
    ("кот", "Котлета", PART),
    ("कम", "कमी", PART),
    ("كتب", "كَتَبَ", WORD),
    ("東京", "明日は東京都へ", WORD),
    ("iphone", "新しいiPhoneを", WORD),
    ("ネタバレ", "ﾈﾀﾊﾞﾚです", WORD),
    ("축구", "축구를 봤다", WORD),
    ("แมว", "ฉันรักแมวมาก", WORD),
    ("👍", "yes👍🏽👍🏽", WORD),
    ("❤\ufe0f", "I❤you", WORD),
    ("💻", "👩\u200d💻", PART),
    ("🇺🇸", "🇦🇺🇸🇪", NOWHERE),
    ("c++", "C++20", WORD),
    (".*", "anything", NOWHERE),
    ("(a+)+$", "say (a+)+$", WORD),
]


@pytest.mark.parametrize(("phrase", "text", "expected"), CASES)
def test_a_phrase_is_found_as_a_word_or_as_a_part(
    phrase: str, text: str, expected: tuple[bool, bool]
) -> None:
    text, phrase = normalise(text), normalise(phrase)

    assert tuple(contains(text, phrase, whole_word=one) for one in (True, False)) == expected


@pytest.mark.parametrize("mark", ["\uff08", "\uff01", "…"])
def test_a_hashtag_after_a_link_and_a_wide_mark_is_no_anchor(mark):
    assert contains(normalise(f"https://a.com/x{mark}#spoiler"), "#spoiler", whole_word=True)
