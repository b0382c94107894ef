"""The scripts import each other in one direction."""

import re
from graphlib import TopologicalSorter
from pathlib import Path

import web

SCRIPTS = Path(web.__file__).parent / "static/web"
IMPORT_PATTERN = re.compile(r'(?:\bfrom |\bimport |\bimport\()"\./(.+?)"')


def test_no_imports_are_circular_even_on_demand() -> None:
    imports = {file.name: IMPORT_PATTERN.findall(file.read_text()) for file in SCRIPTS.glob("*.js")}

    order = list(TopologicalSorter(imports).static_order())  # raises an error that names the circle

    assert order.index("dialog.js") < order.index("composer.js") < order.index("app.js")
