"""Rates such as 30/min, as the settings write them."""

from dataclasses import dataclass

_PERIOD_SECONDS = {"s": 1, "sec": 1, "min": 60, "hour": 3600, "day": 86400}


@dataclass(frozen=True, slots=True)
class Rate:
    tokens: int
    seconds: int

    @classmethod
    def parse(cls, text: str) -> Rate:
        """Reads `"30/min"`. Raises `ValueError` for any other form."""
        tokens, _, period = text.partition("/")
        if not tokens.isdecimal() or int(tokens) < 1 or period not in _PERIOD_SECONDS:
            raise ValueError(f"{text!r} is not a rate: write 30/min, with s, min, hour or day")
        return cls(int(tokens), _PERIOD_SECONDS[period])
