"""Tweets, and queries with operators whose results every backend must return.

The searching user is bob. He follows alice and #alps, and mallory blocks him.
"""

from typing import NamedTuple


class Written(NamedTuple):
    author: str
    at: str  # UTC
    content: str
    language: str = ""
    to: str = ""
    has: str = ""


# The tweets are listed oldest first. Their ids are in a different order, as after an import.
TWEETS = {
    1: Written("alice", "2012-05-01T12:00", "My first snow", "en"),
    2: Written("alice", "2025-12-31T23:59:59.999", "Rye bread for @bob", "en", has="media"),
    3: Written("bob", "2026-01-01T00:00", "Bread with rye? Thanks", "en", to="alice"),
    4: Written("carol", "2026-01-01T18:00", "Schnee #Alps example.com/cam", "de", has="media"),
    5: Written("carol", "2026-01-02T09:00", "Snow or rain, @Alice and @bob?", has="poll"),
    6: Written("dr.no", "2026-02-10T09:00", "Alice in the snow https://example.org", to="carol"),
    7: Written("bob", "2026-02-11T09:00", "東京の雪 😀 @dr.no @ghost", "ja", has="quote"),
    8: Written("carol", "2026-03-01T09:00", "It has wings since yesterday, from Bob", to="bob"),
    9: Written("mallory", "2026-03-02T09:00", "Snow"),
}
BOOKMARKED = (2, 6)

# Each digit of a value is the number of a tweet that the query must find.
QUERIES = {
    "from:alice": "12", "from:@alice": "12", "FROM:Alice": "12", "from:me": "37",
    "from:dr.no": "6", "from:ghost": "", "from:mallory": "", "from:alice snow": "1",
    "snow from:alice": "1", "from:alice from:bob": "1237", "from:alice from:ghost": "12",
    "-from:alice": "345678", "-from:me -from:carol": "126", "snow -from:ghost": "156",
    "from:alice -from:alice": "", "from:carol #alps": "4", "雪\u3000from:bob": "7",

    "to:alice": "3", "to:me": "8", "to:@carol": "6", "to:alice to:carol": "36", "to:ghost": "",
    "bread -to:alice": "2", "from:bob to:alice": "3", "from:alice to:bob": "",

    "@alice": "5", "alice": "56", "@BOB": "25", "@me": "25", "\uff20bob": "25", "@dr.no": "7",
    "@alice @bob": "5", "@bob -@alice": "2", "@ghost": "7", "from:me -@ghost": "3",
    "-@bob": "134678", "@bob bread": "2",

    "since:2026-01-01": "345678", "until:2026-01-01": "12", "until:2013-01-01": "1",
    "since:2026-01-01 until:2026-01-02": "34", "since:2026-2-11": "78", "since:2030-01-01": "",
    "snow since:2020-01-01": "56", "snow until:2020-01-01": "1", "-since:2026-01-01": "12",
    "-until:2026-02-11": "78", "since:2026-03-01 until:2026-01-01": "", "until:1970-01-01": "",
    "since:2012-01-01 since:2026-03-01": "8", "since:0001-01-01 until:9999-12-31": "12345678",

    "has:media": "24", "has:link": "46", "has:poll": "5", "Has:Poll": "5",
    "has:media has:link": "4", "has:media -has:link": "2", "-has:media": "135678",
    "snow has:link": "6", "snow -has:poll -has:link": "1",

    "lang:en": "123", "lang:DE": "4", "lang:de lang:ja": "47", "lang:fr": "", "lang:und": "568",
    "-lang:en": "45678", "snow lang:en": "1",

    "in:bookmarks": "26", "snow in:bookmarks": "6", "snow -in:bookmarks": "15",
    "in:home": "12347", "-in:home": "568", "snow in:home": "1", "in:home in:bookmarks": "2",
    "in:home -from:me has:media lang:de since:2026-01-01 schnee": "4",
    "schnee OR snow in:home": "14", "schnee OR snow -in:home": "56",
    "schnee OR snow (in:home OR rain)": "145", "schnee OR snow -(in:home OR rain)": "6",

    "snow -rain": "16", "snow -raining": "16", "-snow": "23478", "-snow -bread": "478",
    "snow -snow": "", 'bread -"rye bread"': "3", "bread -“rye bread”": "3", "bread -rye-bread": "3",
    "from:carol -#alps": "58", "snow -#snow": "156", "has:link -example.com": "6",
    "from:me -東京": "3", "from:me -😀": "3",

    "“rye bread” lang:en": "2", "„rye bread“": "2", "« rye bread » -snow": "2",
    '"rye bread from:bob': "3",

    "bread OR rain": "235", "snow or rain": "5", "schnee OR 雪 OR wings": "478", "OR": "5",
    "snow OR": "5", "OR rain": "5", "rain OR !!!": "5", '"snow OR bread"': "",
    '"rye bread" OR #alps': "24", "from:alice bread OR snow": "12", "first OR rain snow": "15",
    "(first snow) OR (rye thanks)": "13", "(bread OR snow) (rye OR rain)": "235",
    "((first OR rain) snow) OR wings": "158", "snow -(rain OR first)": "6",
    "snow -(rain alice)": "16", "-(snow OR bread)": "478", "(from:me) bread": "3",
    "from:alice OR from:bob": "1237", "has:poll OR has:link": "456", "@alice OR @dr.no": "57",
    "-(from:alice OR from:bob)": "4568", "wings OR from:alice": "128", "from:ghost OR rain": "5",
    "(from:alice snow) OR (from:bob bread)": "13", "snow (has:poll OR first)": "15",
    "snow -(from:carol rain)": "16", "bread OR -snow": "23478", "(snow -rain) OR wings": "168",
    "until:2013-01-01 OR since:2026-03-01": "18", "in:home OR in:bookmarks": "123467",
    "(bread": "23", "bread :) (rye OR x)": "23", "((((((((bread))))))))": "23",

    'from:"alice"': "12", "from:“@alice”": "12", "from:me before:2026-02-11": "3",
    "after:2026-02-10": "78", "from:alice filter:media": "2", "filter:links": "46",
    "language:de": "4", "after:9999-12-31": "",

    "has:image": "24", "filter:images": "24", "has:video": "", "has:audio": "", "has:embed": "46",
    "has:quote": "7", "is:reply": "368", "snow -is:reply": "15", "is:sensitive": "5",
    "during:2026-01-01": "34", "-during:2026-01-01": "125678", "(during:2026-1-2 OR wings)": "58",
    "during:2026-02-30": "", '"during:2026-01-01"': "", "in:library": "23567",
    "snow -in:library": "1", "snow in:all": "156", "in:public snow": "156", "in:all": "",
    "snow OR in:public": "156", "in:all OR snow": "156", "(snow in:all) OR wings": "1568",
    "rain in:all OR wings": "58", "rain OR in:all wings": "58", "rain OR in:all OR wings": "58",
    "from:alice@localhost": "12", "from:@alice@localhost snow": "1", "from:alice@other.example": "",
    'during:"2026-01-01"': "34", 'snow -in:"library"': "1", 'from:"alice@localhost" snow': "1",

    # These are treated as plain words, not as operators.
    "has:wings": "8", "since:yesterday": "8", "from: bob": "8", '"from:bob"': "8", "in:the": "6",
    "since:2026-02-30": "", "lang:english": "", "snow - rain": "5", "snow --rain": "5",
    '"or -rain"': "5", "-": "", '-""': "", "media": "", "en": "",
}  # fmt: skip
