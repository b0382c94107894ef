"""Recognises the files that people import, and streams their records, without using Django."""

from archives.reading.files import count, read, recognise
from archives.reading.records import KINDS, VERSION, Kind, Problem, Record, Unreadable

__all__ = [
    "KINDS",
    "VERSION",
    "Kind",
    "Problem",
    "Record",
    "Unreadable",
    "count",
    "read",
    "recognise",
]
