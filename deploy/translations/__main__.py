"""The command of `make translations` and `make check-translations`."""

import argparse
import sys

from django.conf.locale import LANG_INFO
from django.utils.translation import to_language, to_locale

from deploy.translations import (
    catalogues,
    faulty_entries,
    help_labels,
    unmarked_errors,
    unmarked_words,
)


def read_locale(code: str) -> str:
    if "name_local" not in LANG_INFO.get(to_language(code), {}):
        raise argparse.ArgumentTypeError(f"Django knows no language {code!r}; try it or pt-br")
    return to_locale(to_language(code))


def main() -> None:
    parser = argparse.ArgumentParser(description="Checks the sources and the catalogues.")
    parser.add_argument("--update", action="store_true", help="update the catalogues instead")
    parser.add_argument("--add", type=read_locale, help="with --update, begin this language")
    arguments = parser.parse_args()

    if arguments.update:
        print(*catalogues.update([arguments.add] if arguments.add else []), sep="\n")
    problems = [*faulty_entries.find_problems(), *help_labels.find_problems()]
    if not arguments.update:
        problems += [*unmarked_words.find_problems(), *unmarked_errors.find_problems()]
    sys.exit("\n".join(problems) or None)


main()
