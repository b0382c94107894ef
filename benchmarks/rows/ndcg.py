"""The quality of the ranking: nDCG of the first ten hits, over the queries in `benchmarks/judged`.

A language model wrote the texts, and graded them against each query's meaning before any search
ran. Grade 3 satisfies the query, 2 is helpful, and 1 is loosely related. All other texts, including
texts in other languages, have grade 0. Some good texts lack the query's words, and some useless
texts have them all. Never change a grade to suit a ranking.

The queries in `held_out` have an index of their own. Use them only to measure a ranking,
never to tune it.
"""

import math
import tomllib
from collections.abc import Iterable, Mapping
from dataclasses import replace
from datetime import timedelta
from functools import partial
from pathlib import Path
from statistics import mean
from typing import NamedTuple
from zlib import crc32

from django.utils import timezone

from benchmarks.harness import Comparison, Criterion, Row
from benchmarks.samples import Sample
from benchmarks.testbed import Testbed
from search.index import Document, Position, current_hour, index
from search.parsing.partial_matches import to_any_word_query
from search.resolving import resolve

DEPTH = 10
_FOLDER = Path(__file__).parents[1] / "judged"
_MAX_AGE_MINUTES = 3 * 24 * 60


class JudgedQuery(NamedTuple):
    query: str
    grades: Mapping[int, int]  # by the id of a document


def prepare(folder: Path, testbed: Testbed) -> Comparison:
    index().clear()
    testbed.defer(index().clear)
    languages = index_texts(folder)

    def ours() -> Sample:
        return Sample(mean(ndcg(query) for judged in languages.values() for query in judged))

    def describe() -> str:
        return ", ".join(
            f"{name} {mean(map(ndcg, queries)):.2f}" for name, queries in languages.items()
        )

    return Comparison(ours=ours, baseline=lambda: Sample(1.0), describe=describe)


def index_texts(folder: Path) -> dict[str, list[JudgedQuery]]:
    """Writes the texts of all languages to one index. Returns the queries by language."""
    languages = {}
    for path in sorted(folder.glob("*.toml")):
        data = tomllib.loads(path.read_text("utf-8"))
        documents = {number: _document(text) for number, text in data["texts"].items()}
        index().write(documents.values())
        languages[path.stem] = [
            JudgedQuery(
                query, {documents[number].id: grade for number, grade in entry["grades"].items()}
            )
            for query, entry in data["queries"].items()
        ]
    index().refresh()
    return languages


def ndcg(judged: JudgedQuery) -> float:
    """Returns the query's nDCG. Like the search page, it falls back on partial matches."""
    query = resolve(judged.query, viewer_id=1)
    search = partial(index().search, position=Position(hour=current_hour()), limit=DEPTH)
    hits = search(query).hits or search(to_any_word_query(query) or query).hits
    best = sorted(judged.grades.values(), reverse=True)[:DEPTH]
    return _dcg(judged.grades.get(int(hit.key), 0) for hit in hits) / _dcg(best)


def _dcg(grades: Iterable[int]) -> float:
    return float(sum((2**grade - 1) / math.log2(rank + 1) for rank, grade in enumerate(grades, 1)))


def _document(text: str) -> Document:
    """Builds a document. Its id and age come from a hash, so file order cannot break ties."""
    id = crc32(text.encode())
    age = timedelta(minutes=id % _MAX_AGE_MINUTES)
    return Document(id=id, user_id=1, content=text, created_at=timezone.now() - age)


_TUNED = Row(
    name="ndcg",
    quantity="ranking of model-labelled queries in six languages",
    baseline="the best order",
    unit="nDCG@10",
    criterion=Criterion.MIN_RATIO,
    gate=0.80,
    goal=0.92,
    prepare=partial(prepare, _FOLDER),
    rounds=1,
    warm_up=False,
)
ROWS = [
    _TUNED,
    replace(
        _TUNED,
        name="ndcg_held_out",
        quantity="ranking of 30 model-labelled queries that it was not tuned on",
        goal=0.90,
        prepare=partial(prepare, _FOLDER / "held_out"),
    ),
]
