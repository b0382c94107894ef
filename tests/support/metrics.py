"""Metrics, read as Prometheus reads them."""

import re

import httpx
from prometheus_client.parser import text_string_to_metric_families


class Metrics:
    """The result of one `GET /metrics`."""

    def __init__(self, address: str) -> None:
        response = httpx.get(f"{address}/metrics", timeout=30)
        assert response.status_code == 200, response.text
        self._lines = [line for line in response.text.splitlines() if not line.startswith("#")]

    def __call__(self, name: str, **labels: str) -> float:
        """Returns the sum of the samples with this name and at least these labels."""
        # Filter first, because late in a test run parsing all lines would take a second.
        text = "\n".join(line for line in self._lines if line.startswith(name))
        return sum(
            sample.value
            for family in text_string_to_metric_families(text)
            for sample in family.samples
            if sample.name == name and labels.items() <= sample.labels.items()
        )

    @property
    def names(self) -> set[str]:
        return {re.split("[{ ]", line)[0] for line in self._lines}
