"""Compiles the templates once for each language, with the texts of that language in them.

Templates use `jinja2.ext.i18n` in its new style. Looking each text up while rendering would make a
page's template 40 % slower, so only the texts with values are looked up then.
"""

from collections.abc import Callable
from functools import cache, lru_cache
from typing import Any

from django.template.backends.base import BaseEngine
from django.template.backends.jinja2 import Jinja2
from django.utils import translation
from jinja2 import Environment, nodes
from jinja2.visitor import NodeTransformer
from markupsafe import Markup

from common.languages import current_language

# Templates trust a translation as HTML. `make check` refuses one that adds markup to its source.
_trust = Markup
_MAX_TEXTS = 4096  # the templates have fewer


class Backend(BaseEngine):
    """A template backend that has one of Django's Jinja2 backends for each language."""

    def __init__(self, params: dict[str, Any]) -> None:
        super().__init__({name: value for name, value in params.items() if name != "OPTIONS"})
        self._get_backend = cache(lambda _language: Jinja2(params))

    @property
    def app_dirname(self) -> str:
        return "jinja2"

    def from_string(self, template_code: str) -> Any:
        return self._get_backend(current_language()).from_string(template_code)

    def get_template(self, template_name: str) -> Any:
        return self._get_backend(current_language()).get_template(template_name)


class TranslatingEnvironment(Environment):
    """An environment for the active language. Use it only while that language is active."""

    def __init__(self, **options: Any) -> None:
        super().__init__(**options)
        self.add_extension("jinja2.ext.i18n")
        self.newstyle_gettext = self.policies["ext.i18n.trimmed"] = True
        gettext = _fill_values(translation.gettext)
        self.globals |= {
            "_": gettext,
            "gettext": gettext,
            "pgettext": _fill_values(translation.pgettext),
            "ngettext": _fill_number(translation.ngettext),
            "npgettext": _fill_number(translation.npgettext),
        }

    def compile(
        self, source: Any, name: Any = None, filename: Any = None, *args: Any, **kwargs: Any
    ) -> Any:
        tree = self.parse(source, name, filename) if isinstance(source, str) else source
        return super().compile(_ConstantTexts(self).visit(tree), name, filename, *args, **kwargs)


class _ConstantTexts(NodeTransformer):
    """Replaces each text without values by its translation."""

    def __init__(self, environment: Environment) -> None:
        self._functions: dict[str, Any] = {
            name: environment.globals[name] for name in ("_", "gettext", "pgettext")
        }

    def visit_Call(self, call: nodes.Call) -> nodes.Node:
        function = (
            self._functions.get(call.node.name) if isinstance(call.node, nodes.Name) else None
        )
        texts = [argument.value for argument in call.args if isinstance(argument, nodes.Const)]
        if function is None or call.kwargs or call.dyn_kwargs or len(texts) < len(call.args):
            return self.generic_visit(call)
        return nodes.Const(function(*texts), lineno=call.lineno, environment=call.environment)


def _fill_values(translate: Callable[..., str]) -> Callable[..., Markup]:
    """Returns a function that translates a text, and fills in its values, which it escapes."""
    look_up = lru_cache(_MAX_TEXTS)(lambda *arguments: _trust(translate(*arguments)))
    return lambda *arguments, **values: look_up(*arguments) % values


def _fill_number(translate: Callable[..., str]) -> Callable[..., Markup]:
    """Works like `_fill_values` for a plural, whose last argument is also the value `num`."""
    fill = _fill_values(translate)
    return lambda *arguments, **values: fill(*arguments, **{"num": arguments[-1]} | values)
