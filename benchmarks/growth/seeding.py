"""Fills an empty database by running site.sql, and then fills the search index."""

import hmac
import sqlite3
import time
from contextlib import closing
from functools import cache
from pathlib import Path
from string import Template

from django.conf import settings
from django.contrib.auth.hashers import make_password
from django.db import connection
from PIL import Image

from benchmarks import activities
from common.database.transactions import atomic, execute
from common.ids import EPOCH_MS, RANDOM_BITS
from grpc_services.clients import tweets
from search.backends.sqlite.tables import CURRENT_TABLES
from search.index import index
from search.text import analysis
from tweets.services import backfill

ENTRIES_PER_PERSON = 20
PASSWORD = "password"
IMAGE_KEY = "files/1-same.jpg"  # all attachments share this file

_AGE_MS = 3 * 365 * 86_400_000

# Pairs of statements for before and after the load. Required columns get a default, so that
# site.sql needs to list only the columns that matter. The indexes of large tables are built at the
# end.
_BEFORE_AND_AFTER_SQL = """
SELECT
    format('ALTER TABLE %s ALTER %I SET DEFAULT %L', table_name, column_name,
        CASE WHEN data_type ~ 'text|char' THEN '' ELSE '0' END),
    format('ALTER TABLE %s ALTER %I DROP DEFAULT', table_name, column_name)
FROM information_schema.columns
WHERE table_name ~ '^(accounts|tweets|notifications|media|moderation|federation)_'
    AND is_nullable = 'NO' AND column_default IS NULL AND is_identity = 'NO'
    AND data_type !~ 'date|time|json'
UNION ALL
SELECT 'DROP INDEX ' || indexrelid::regclass, pg_get_indexdef(indexrelid) FROM pg_index
WHERE indrelid::regclass::text ~ '^(tweets_|notifications_|media_|accounts_follow$)'
    AND indexrelid NOT IN (SELECT conindid FROM pg_constraint)
UNION ALL
SELECT format('ALTER TABLE %I SET (autovacuum_enabled = off)', tablename), 'SELECT'
FROM pg_tables WHERE schemaname = 'public'
"""
_PUBLIC_TWEETS_SQL = """
SELECT id, user_id, content, media <> '', parent_user_id FROM tweets_tweet
WHERE visibility = 'public' AND repost_of_id IS NULL AND url = '' AND id > %s
ORDER BY id LIMIT 20000
"""


def fill(*, people: int, smallest: int, entries_per_person: int = ENTRIES_PER_PERSON) -> None:
    """Fills the site. `smallest` is the number of users on the smallest compared site."""
    _fill_database(people, smallest, entries_per_person * people)
    _fill_index()
    if settings.FEDERATES:  # or the first job would read all remote posts to fill this index
        index().restricted.write_site_id(tweets.get_site_id()[0])


def _fill_database(people: int, smallest: int, entries: int) -> None:
    image_path = Path(settings.MEDIA_ROOT, IMAGE_KEY)
    image_path.parent.mkdir(parents=True, exist_ok=True)
    Image.radial_gradient("L").resize((640, 480)).save(image_path)
    files = ["site.sql", "remote.sql"] if settings.FEDERATES else ["site.sql"]
    text = "".join(Path(__file__).with_name(file).read_text() for file in files)
    script = Template(text).substitute(
        PEM=activities.get_pem(),
        N=people,
        B=smallest,
        T=entries,
        ROOT=entries // 2,
        START=int(time.time() * 1000) - EPOCH_MS - _AGE_MS,
        STEP=_AGE_MS // entries,
        BACKFILL=backfill.VERSION,
        PASSWORD=make_password(PASSWORD),
        ISSUER=settings.OIDC_ISSUER,
        KEY=IMAGE_KEY,
        BYTES=image_path.stat().st_size,
        SIGNATURE=hmac.digest(b"same", f"0 {IMAGE_KEY}".encode(), "sha256")[:16].hex(),
    )
    with atomic("tweets"), connection.cursor() as cursor:
        cursor.execute("SET LOCAL work_mem = '200MB'; SET LOCAL maintenance_work_mem = '200MB'")
        cursor.execute("SET LOCAL jit = off; SET CONSTRAINTS ALL IMMEDIATE")
        cursor.execute(_BEFORE_AND_AFTER_SQL)
        before, after = zip(*cursor.fetchall(), strict=True)
        for statement in filter(str.strip, [*before, *script.split(";\n"), *after]):
            cursor.execute(statement)
    with connection.cursor() as cursor:
        cursor.execute("DISCARD TEMP")
        cursor.execute("VACUUM ANALYZE")


def _fill_index() -> None:
    """Writes the same rows as `rebuild_search`, but analyses each word only once."""
    index().prepare()
    tokens = cache(lambda word: " ".join(analysis.tokens(word)))
    with closing(sqlite3.connect(settings.SEARCH_INDEX["path"])) as file:
        after_id = 0
        while rows := execute("tweets", _PUBLIC_TWEETS_SQL, [after_id]):
            entries, words, traits = [], [], []
            for id, user_id, content, has_media, parent_user_id in rows:
                ms = (id >> RANDOM_BITS) + EPOCH_MS
                entries.append((id, 1, False, user_id, content, ms, None))
                tag = content.partition("#")[2]
                words.append((id, " ".join(map(tokens, content.split())), tag, ms))
                flags = {
                    "has:media": has_media,
                    "has:link": "://" in content,
                    f"to:{parent_user_id}": parent_user_id,
                }
                traits += [(id, trait, 1) for trait in ("lang:und", *filter(flags.get, flags))]
            file.executemany(CURRENT_TABLES.write_entry, entries)
            file.executemany(CURRENT_TABLES.insert_words, words)
            file.executemany(CURRENT_TABLES.write_texts, [(id, 1, "[]") for id, *_ in rows])
            file.executemany(CURRENT_TABLES.insert_trait, traits)
            after_id = rows[-1][0]
        file.commit()
