"""Lists give the same records however they were saved, or name the line and the cause."""

import pytest

from archives.reading import Problem, Unreadable, count, recognise
from tests.support.samples.archives import BLOCKS, BOOKMARKS, FOLLOWS, MUTES, as_file, records_of

SAMPLES = {"follows": FOLLOWS, "mutes": MUTES, "blocks": BLOCKS, "bookmarks": BOOKMARKS}


def each_line(change):
    return lambda text: "".join(f"{change(line)}\n" for line in text.splitlines())


SAVED = {
    "semicolons": lambda text: text.replace(",", ";"),
    "tabs": lambda text: text.replace(",", "\t"),
    "spaces around cells": lambda text: text.replace(",", " ,  "),
    "Excel's hint": lambda text: "sep=;\n" + text.replace(",", ";"),
    "byte-order mark": lambda text: text.encode("utf-8-sig"),
    "UTF-16": lambda text: text.encode("utf-16"),
    "UTF-16 without a mark": lambda text: text.encode("utf-16-le"),
    "Western code page": lambda text: f"Für später\n{text}".encode("cp1252"),
    "Cyrillic code page": lambda text: f"Мой список\n{text}".encode("cp1251"),
    "CRLF": lambda text: text.replace("\n", "\r\n"),
    "CR": lambda text: text.replace("\n", "\r"),
    "no last line end": str.rstrip,
    "title rows": lambda text: f"My list,,\nSaved in May,,\n,,\n{text}",
    "title of one word": lambda text: f"Following\n{text}",
    "upper case": str.upper,
    "empty lines": each_line(lambda line: f"\n{line}\n ,,"),
    "empty columns": each_line(lambda line: f",{line},,"),
    "a line in one cell": each_line(lambda line: '"{}";'.format(line.replace('"', '""'))),
    "invisible marks": each_line(lambda line: f"\u200e{line}\xa0"),
    "signs before names": lambda text: text.replace("bob@", "'@bob@"),
    "links to profiles": lambda text: text.replace("bob@localhost", "http://localhost:80/@bob"),
    "German truth": lambda text: text.replace("true", "WAHR").replace("false", "FALSCH"),
    "a fence of Markdown": lambda text: f"```csv\n{text}```\n",
    "NUL after a cell": each_line(lambda line: f"{line}\0"),
    "line breaks in a cell": lambda text: text.replace("en, de", "en\nfr\nde"),
    "comments": lambda text: f"# mine\n{text}# the end\n",
}


def read(content, kind):
    return [
        one if isinstance(one, Problem) else (one.name, one.host, one.hides_notifications)
        for one in records_of(content, kind=kind)
    ]


def test_mastodons_files_are_read():
    people = [("bob", "localhost", True), ("carol", "localhost", True)]
    assert read(FOLLOWS, None) == [*people, ("dr.no", "example.org", True)]
    assert read(BLOCKS, "blocks") == read(FOLLOWS, None)
    assert read(MUTES, None) == [people[0], ("carol", "localhost", False)]
    assert read(BOOKMARKS, None)[0] == ("905226700000000001", "localhost", True)


@pytest.mark.parametrize("way", SAVED)
def test_a_list_saved_another_way_gives_the_same(way):
    for kind, sample in SAMPLES.items():
        assert read(SAVED[way](sample), kind) == read(sample, kind)


def test_a_typed_list_is_read():
    names = [name for name, *_ in read("bob\n- @Carol\n@dan, @eve\n", "follows")]
    assert names == ["bob", "carol", "dan", "eve"]


def test_a_word_above_addresses_is_not_taken_for_an_account():
    title, *rest = read(f"Friends\n{BLOCKS}", "follows")
    assert "title" in title.cause
    assert rest == read(BLOCKS, "follows")


def test_a_wrong_line_is_named_and_costs_no_other():
    records = read(f'{MUTES}\n"my friend,true\ndan,maybe\neve,no\n', "mutes")
    assert [(one.where, one.text) for one in records[2:4]] == [
        ("line 5", '"my friend,true'),
        ("line 6", "dan,maybe"),
    ]
    assert records[4:] == [("eve", "", False)]


def test_the_name_tells_the_kind_of_a_bare_list():
    assert recognise(as_file(BLOCKS), name="Blocked_Accounts (1).CSV") == "blocks"
    assert recognise(as_file(BLOCKS), name="following_accounts.csv") == "follows"


@pytest.mark.parametrize(
    ("content", "name", "kind"),
    [
        (BLOCKS, "export.csv", None),
        (f"Account address\n{BLOCKS}", "", None),
        (BLOCKS, "followers.csv", None),
        (BLOCKS, "unfollows.csv", None),
        (BLOCKS, "blocks.csv", "follows"),
        (FOLLOWS, "blocks.csv", None),
        (MUTES, "", "follows"),
    ],
)
def test_nobody_is_followed_by_a_guess(content, name, kind):
    with pytest.raises(Unreadable) as raised:
        recognise(as_file(content), name=name, kind=kind)
    assert raised.value.field == "kind"


LISTS = 'Bäcker,bob@localhost\nBäcker,carol@localhost\n"#1, to me",bob@localhost\n'
SAVED_LISTS = {
    "as exported": LISTS,
    "Excel in German": LISTS.replace(",bob", ";bob").replace(",carol", ";carol").encode("cp1252"),
    "tabs in UTF-16": LISTS.replace(",bob", "\tbob").replace(",carol", "\tcarol").encode("utf-16"),
    "titles, a mark and CRLF": f"List name,Account address\n{LISTS}".replace("\n", "\r\n").encode(
        "utf-8-sig"
    ),
    "a no-break space": LISTS.replace("to me", "to\xa0me"),
    "accents as macOS writes them": LISTS.replace("ä", "a\u0308"),
    "empty columns": SAVED["empty columns"](LISTS),
    "a line in one cell": SAVED["a line in one cell"](LISTS),
    "swapped columns": (
        "Account address,List name\nbob@a.example,Bäcker\ncarol@a.example,Bäcker\n"
        'bob@a.example,"#1, to me"\n'
    ),
}


@pytest.mark.parametrize("way", SAVED_LISTS)
def test_lists_of_people_keep_their_names(way):
    records = records_of(SAVED_LISTS[way], name="lists.csv")
    assert [getattr(one, "name", one.text) for one in records] == [
        *("Bäcker", "bob", "carol"),
        *("#1, to me", "bob"),
    ]


@pytest.mark.parametrize("other_lines", [0, 200])
@pytest.mark.parametrize(
    ("name", "encoding"),
    [
        ("Родители", "cp1251"),
        ("Chöre Süd", "mac_roman"),
        ("Chöre Süd", "cp850"),
        ("Родители", "cp866"),
        ("Родители", "koi8-r"),
        ("Přátelé", "cp1250"),
        ("Tėvai", "cp1257"),
        ("Bob\u2019s friends", "cp1252"),
        ("合唱団の友達", "cp932"),
        *((name, "cp1252") for name in ("Niños", "España", "Música", "Crème", "Città", "Größe")),
    ],
)
def test_the_name_of_a_list_survives_its_code_page(name, encoding, other_lines):
    text = "Friends;carol@example.org\n" * other_lines + f"{name};@bob\n"
    assert records_of(text.encode(encoding), name="lists.csv")[-1].list_name == name


def test_a_code_page_that_shows_too_late_asks_for_utf_8():
    text = "Friends;carol@example.org\n" * 21_000 + "Родители;@bob\n"
    with pytest.raises(Unreadable, match="save it as UTF-8"):
        count(as_file(text.encode("cp1251")), "lists")


@pytest.mark.parametrize(
    "text",
    [
        "Member,List\n@alice,Choir\n@bob,Choir\n",
        "@alice,Choir\n@bob,Choir\n",
        "Choir,alice\nChoir,bob\n",
        "Choir,Alice\nChoir,Bob\n",
        "alice,Choir\nbob,Choir\n",
        "Choir,@alice,soprano\nChoir,@bob,bass\n",
        "Choir;@alice;soprano, alto\nChoir;@bob;\n",
        "Our club;2026\nName;Benutzername;Liste\nAlice Brandt;alice;Choir\nBob;bob;Choir\n",
    ],
)
def test_typed_lists_of_people_are_read(text):
    records = records_of(text, name="lists.csv")
    assert [getattr(record, "name", record.text) for record in records] == ["Choir", "alice", "bob"]


def test_a_second_member_in_a_line_is_not_dropped_silently():
    [record] = records_of("Choir,alice,bob\n", kind="lists")
    assert "one account in each line" in record.cause


@pytest.mark.parametrize("title", ["", "Our choir\n"])
def test_a_table_of_members_is_read_by_its_column_of_usernames(title):
    assert read(f"{title}Name;Benutzername\nAlice Brandt;alice\n", "follows") == [
        ("alice", "", True)
    ]


def test_names_in_one_line_get_a_message_that_says_what_to_change():
    with pytest.raises(Unreadable, match="one account in each line"):
        records_of("alice, bob, carol", kind="follows")


@pytest.mark.parametrize("values", ["NEPRAVDA,true,", "true,PRAVDA"])
def test_an_unknown_truth_value_of_a_follow_is_a_problem(values):
    *_, record = records_of(f"{FOLLOWS}dan,{values}\n")
    assert record.cause.endswith("must be true or false")


def test_a_list_may_be_named_like_a_handle():
    records = records_of("team@a.example,bob\nFriends,carol@a.example\n", name="lists.csv")
    names = [getattr(record, "name", record.text) for record in records]
    assert names == ["team@a.example", "bob", "Friends", "carol"]


def test_the_members_of_lists_are_not_followed():
    with pytest.raises(Unreadable, match="say lists"):
        recognise(as_file(LISTS), name="lists.csv", kind="follows")


def test_mastodons_other_name_for_mutes_tells_the_kind():
    assert recognise(as_file(BLOCKS), name="mute-2025-01-02-03-04-05.csv") == "mutes"
