"""Asks the accounts service in which language its users read."""

from collections.abc import Collection

from common.languages import default_language, has_several_languages, offered_or_default
from grpc_services.clients import accounts
from grpc_services.clients.calls import call_batches
from grpc_services.generated import user_service_pb2 as pb


def get_page_languages(user_ids: Collection[int]) -> dict[int, str]:
    """Returns each user's choice, or else the site's default."""
    languages = dict.fromkeys(user_ids, default_language())
    if not has_several_languages():
        return languages
    for response in call_batches(
        accounts.stub().GetPageLanguages,
        lambda ids: pb.GetPageLanguagesReq(user_ids=map(str, ids)),
        user_ids,
        accounts.SERVICE,
    ):
        languages |= {int(id): offered_or_default(code) for id, code in response.languages.items()}
    return languages
