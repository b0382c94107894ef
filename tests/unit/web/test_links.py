"""The routes of the pages have names, and templates link by those names."""

import re
from collections import Counter
from collections.abc import Iterator
from pathlib import Path

import pytest
from django.urls import NoReverseMatch, URLPattern
from jinja2 import Environment, nodes
from pytest_django import Settings

import web
from web.linked_urls import urlpatterns
from web.links import url

TEMPLATES = Path(web.__file__).parent / "jinja2/web"
# A page has many of these, so they write the paths that have parameters (docs/decisions).
ROWS_OF_LISTS = {
    *("tweet.html", "actions.html", "poll.html", "replies.html", "unavailable.html"),
    *("person.html", "relation.html", "list_button.html", "voters.html", "group_row.html"),
    *("notices.html", "notice_sentence.html", "notification_sender.html"),
    *("message.html", "chats_part.html", "chat_new.html"),
}
PATHS_OF_THE_API = {"/docs", "/schema"}
PATH_PATTERN = re.compile(r"""["'](/(?!>)[^"']*)""")
ROUTE_BY_NAME = {route.name: route for route in urlpatterns}


def find_links() -> Iterator[tuple[str, str, int]]:
    """Yields the template, the route's name and the number of arguments of each link."""
    jinja = Environment(extensions=["jinja2.ext.i18n"], autoescape=True)
    for template in TEMPLATES.glob("*.html"):
        for link in jinja.parse(template.read_text()).find_all(nodes.Filter):
            if link.name == "url":
                assert isinstance(link.node, nodes.Const), f"{template.name}: write the name out"
                yield template.name, link.node.value, len(link.args)


def count_parameters(route: URLPattern) -> int:
    return len(route.pattern.converters)


def test_each_route_has_a_name_of_its_own() -> None:
    uses = Counter(route.name for route in urlpatterns)

    assert [str(route) for route in urlpatterns if not route.name or uses[route.name] > 1] == []


def test_each_link_names_a_route_and_has_its_arguments() -> None:
    links = list(find_links())

    broken_links = [
        (template, name)
        for template, name, num_arguments in links
        if name not in ROUTE_BY_NAME or num_arguments != count_parameters(ROUTE_BY_NAME[name])
    ]

    assert ("profile.html", "followers", 1) in links
    assert broken_links == []


def test_only_the_rows_of_lists_write_paths() -> None:
    names = {
        template.name
        for template in TEMPLATES.glob("*.html")
        if set(PATH_PATTERN.findall(template.read_text())) - PATHS_OF_THE_API - {"/"}
    }

    assert names == ROWS_OF_LISTS


@pytest.mark.parametrize(
    ("name", "argument", "path"),
    [
        ("profile", "dora@example.org:8443", "/@dora@example.org:8443"),
        ("hashtag", "été", "/tags/%C3%A9t%C3%A9"),
        ("server_of_person", "7", "/settings/servers/of/7"),
    ],
)
def test_a_link_has_its_argument(name: str, argument: str, path: str) -> None:
    assert url(name, argument) == path


def test_a_mistyped_name_is_an_error() -> None:
    with pytest.raises(NoReverseMatch):
        url("setings")


def test_a_process_without_the_pages_can_link_to_them(settings: Settings) -> None:
    """Its error pages have the site's navigation."""
    settings.ROOT_URLCONF = "tweets.urls"

    assert url("help_topic", "not-memoized-yet") == "/help/not-memoized-yet"
