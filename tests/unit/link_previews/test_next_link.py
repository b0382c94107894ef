"""If a link gives no preview, the tweet's next link is tried."""

from tests.support.features.link_previews import LinkedSite, card_of, page
from tests.support.features.timelines import Person
from tests.support.servers.loopback_sites import respond
from tests.unit.link_previews.test_upkeep import let_pass

PDF = respond(200, b"%PDF-1.7", {"Content-Type": "application/pdf"})


def post(linked_site: LinkedSite, author: Person, *urls: str) -> int:
    tweet_id = author.post(" ".join(urls))
    for _ in urls:
        linked_site.fetch()
    return tweet_id


def test_the_link_after_a_pdf_gets_the_preview(linked_site: LinkedSite, author: Person) -> None:
    urls = [linked_site.serve(PDF, "/pdf"), linked_site.url, f"{linked_site.url}/third"]

    ids = [post(linked_site, author, *urls) for _ in range(2)]

    assert [card_of(id, author)["url"] for id in ids] == [linked_site.url] * 2
    assert linked_site.requested == ["/pdf", "/page"]


def test_three_links_are_tried(linked_site: LinkedSite, author: Person) -> None:
    paths = ["/1", "/2", "/3"]
    urls = [linked_site.serve(PDF, path) for path in paths]

    tweet_id = post(linked_site, author, *urls, linked_site.url)

    assert (card_of(tweet_id, author), linked_site.requested) == (None, paths)


def test_only_an_edit_of_the_links_up_to_the_card_replaces_it(
    linked_site: LinkedSite, author: Person
) -> None:
    pdf, other = linked_site.serve(PDF, "/pdf"), linked_site.serve(page("Other"), "/other")
    tweet_id = post(linked_site, author, pdf, linked_site.url)
    let_pass(hours=2)

    author.edit(tweet_id, f"{pdf} {linked_site.url} {other}")
    assert card_of(tweet_id, author)["url"] == linked_site.url
    linked_site.fetch()
    assert linked_site.requested == ["/pdf", "/page"]

    author.edit(tweet_id, f"{other} {linked_site.url}")
    linked_site.fetch()
    assert card_of(tweet_id, author)["title"] == "Other"
