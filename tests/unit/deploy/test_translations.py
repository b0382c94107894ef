"""The checks of `make check-translations`."""

import pytest
from babel.messages import Message

from deploy.translations import unmarked_words
from deploy.translations.faulty_entries import check_entry
from deploy.translations.help_labels import check_labels


@pytest.mark.parametrize(
    ("text", "translation", "problem"),
    [
        ("Block @%(name)s", "@%(name)s blockieren", None),
        ("Block @%(name)s", "@%(Name)s blockieren", "must have the values of its source"),
        ("at most {limit}", "höchstens {limit.real}", "must have the values of its source"),
        ("<b>%(a)s</b> and %(b)s", "%(b)s und <b>%(a)s</b>", None),
        ("Help", "<b>Hilfe</b>", "must have the tags of its source"),
        (
            '<a href="%(a)s">Help</a>',
            '<a href="%(a)s" x>Hilfe</a>',
            "must have the tags of its source",
        ),
        ("Help", "Hilfe <img src=x", "must not add '<'"),
        ("Help", 'Hilfe" autofocus', "must not add '\"'"),
        ("All", "100 %", "must not add '%'"),
        ("%(num)s%%", "%(num)s %", "must not add '%'"),
        ("%(num)s%%", "%(num)s %%", None),
        ("A subject", "Ein\nBetreff", "must not add '\\n'"),
        ("[Help](/help)", "[Hilfe](/hilfe)", "must have the links of its source"),
        ("Ask: %(url)s/about", "Frage: %(url)s/info", "must have the links of its source"),
        (("%(num)s vote", "%(num)s votes"), ("%(num)s Stimme", "%(num)s Stimmen"), None),
        (("%(num)s vote", "%(num)s votes"), ("%(num)s Stimme", ""), "needs 2 plural forms"),
    ],
)
def test_a_translation_keeps_the_markup_of_its_source(
    text: str | tuple[str, str], translation: str | tuple[str, str], problem: str | None
) -> None:
    assert next(check_entry(Message(text, translation), num_plurals=2), None) == problem


@pytest.mark.parametrize(
    ("template", "words"),
    [
        ('<p class="note bad">{{ _("Hello there") }} {{ name }}</p>', []),
        ("{% trans %}Hello <b>{{ name }}</b>{% endtrans %} <code>from:</code> RSS", []),
        ("{% if rare %}<p>hello</p>{% endif %}", ["hello"]),
        ('<img alt="A cat" src="{{ url }}">', ["A cat"]),
        ('{{ field("name", "Your name") }}', ["Your name"]),
        ('{{ _("To %(name)s", name=name or "Nobody") }}', ["Nobody"]),
    ],
)
def test_words_outside_a_translation_are_found_in_a_page(template: str, words: list[str]) -> None:
    assert [text.strip() for _, text in unmarked_words.find_in_page(template)] == words


def test_words_outside_a_translation_are_found_in_the_admin_and_the_help() -> None:
    admin_page = '{% translate "Save" %}{% blocktranslate %}Yes{% endblocktranslate %}\n<b>No</b>'
    help_page = "## {% trans %}Polls{% endtrans %}\n`from:`\nVote."

    assert list(unmarked_words.find_in_admin_page(admin_page)) == [(2, "No")]
    assert list(unmarked_words.find_in_help(help_page)) == [(3, "Vote.")]


def test_a_block_of_classes_in_the_admin_has_no_words() -> None:
    page = "{% block bodyclass %}cards{% endblock %}\n{% block title %}Cards{% endblock %}"

    problems = unmarked_words.find_in_admin_page(page)

    assert [text.strip() for _, text in problems] == ["Cards"]


@pytest.mark.parametrize(
    ("translation", "num_problems"),
    [("Öffnen Sie *Einstellungen → Apps*.", 0), ("Öffnen Sie *Optionen → Apps*.", 1), ("", 0)],
)
def test_the_help_calls_a_label_as_the_site_does(translation: str, num_problems: int) -> None:
    label = Message("Settings", "Einstellungen")
    paragraph = Message("Open *Settings → Apps*.", translation, [("web/help/apps.md", 0)])

    assert len(list(check_labels([label, paragraph]))) == num_problems
