"""Asks the accounts service in which language its users read."""

from collections.abc import Collection

from common.languages import default_language, has_several_languages, offered_or_default
from grpc_services.clients import accounts
from grpc_services.clients.calls import MAX_IDS
from grpc_services.rpcs import rpc


def get_page_languages(user_ids: Collection[int]) -> dict[int, str]:
    """Returns each user's choice, or else the site's default."""
    languages = dict.fromkeys(user_ids, default_language())
    if not has_several_languages():
        return languages
    return languages | {id: offered_or_default(code) for id, code in find_choices(user_ids).items()}


@rpc(accounts.SERVICE, idempotent=True, batch=MAX_IDS)
def find_choices(user_ids: Collection[int]) -> dict[int, str]:
    """Returns the language of each user who has chosen one."""
