"""The page that lists the settings."""

from selectolax.lexbor import LexborHTMLParser


def test_the_settings_are_grouped_and_leaving_comes_last(alice, visit):
    main = LexborHTMLParser(visit(alice).get("/settings").text).css_first("main")

    headings = [heading.text() for heading in main.css("h2")]
    assert headings == ["Profile", "Privacy", "Notifications", "Account and security", "Your data"]
    text = main.text()
    assert text.index("Colours") < text.index("Delete account") < text.index("Log out @alice")
