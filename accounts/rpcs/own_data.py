"""The calls by which users export and import their own data."""

from collections.abc import Sequence

from accounts import services
from accounts.selectors.own_data import OWN_DATA
from accounts.services import importing
from grpc_services.clients import imports, own_data
from grpc_services.own_data import serve_own_data
from grpc_services.requests import check_option

serve_own_data("accounts", OWN_DATA)


@own_data.check_password.implement
def check_password(
    *, user_id: int, password: str | None, ip_address: str, family: str | None = None
) -> None:
    services.check_own_password(
        user_id=user_id, password=password, ip_address=ip_address, family=family
    )


@imports.add_relations.implement
def add_relations(relations: Sequence[imports.ImportedRelation], *, user_id: int) -> list[str]:
    for relation in relations:
        check_option("kind", relation.kind, importing.RELATION_KINDS)
    return importing.import_relations(relations, user_id=user_id)


@imports.add_preferences.implement
def add_preferences(
    preferences: Sequence[imports.ImportedPreference], *, user_id: int
) -> list[str]:
    for preference in preferences:
        check_option("kind", preference.kind, importing.PREFERENCE_KINDS)
    return [importing.import_preference(preference, user_id=user_id) for preference in preferences]
