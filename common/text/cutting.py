from common.text.links import find_links_and_private_urls


def cut(text: str, max_length: int) -> str:
    """Shortens the text. A link is never cut in two, because the rest would lead elsewhere."""
    if len(text) <= max_length:
        return text
    end = max_length - 1
    links = find_links_and_private_urls(text)
    end = next((start for start, stop in links if start < end < stop), end)
    return f"{text[:end]}…"
