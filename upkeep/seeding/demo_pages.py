"""The demo's rules, privacy notice and contact page."""

from accounts import services
from accounts.models import SitePage

_TEXTS = {
    "rules": """\
People come here for good company. Help to keep it that way.

- Argue about ideas. Don't insult, threaten or pursue people.
- No hatred of people for who they are.
- No spam, and no accounts that pretend to be somebody else.
- Publish nobody's private details or pictures without their consent.
- Put a content warning on things that others may not want to see.

# If somebody breaks them
Choose Report in the menu of the post or profile. The person never learns who reported them.
""",
    "privacy": """\
This is a demo, and its passwords are public. Write nothing private here.

# What we keep
- Your e-mail address, a hash of your password, and what you write, upload, like and follow.
- Cookies in your browser, for your session, your settings, your time zone and your recent searches.

In the settings you can download your data, or delete your account.
""",
    "contact": "Alice runs this demo. Write to alice@example.com.",
}


def add_site_pages() -> None:
    """Creates the pages, without overwriting any that the administrator has written."""
    pages = [SitePage(name=name, text=text, is_markdown=True) for name, text in _TEXTS.items()]
    SitePage.objects.bulk_create(pages, ignore_conflicts=True)
    services.dismiss_setup()  # the demo is a finished site
