"""A user's own blocks of domains."""

from accounts import selectors, services
from accounts.serializers import domain_blocks as serializers
from common.http.pagination import DEFAULT_LIMIT, format_cursor, read_cursor
from common.ids import require_id
from hydration.shapes import Json
from operations.declaring import SignedIn, operation


@operation(
    "POST /users/me/domain-blocks",
    needs_federation=True,
    tag="people",
    scope="follow",
    body=serializers.DomainBlockBody,
    response=serializers.DomainBlockSerializer,
    errors=[422],
    request_example={"domain": "example.org"},
    response_example={"domain": "example.org", "blocking": True},
)
def block_domain(caller: SignedIn, domain: str) -> Json:
    """Block a domain.

    You no longer see anybody at this domain or its subdomains, and they cannot reach you. All
    follows and follow requests between you and them are removed.
    """
    domain = services.block_domain(user_id=caller.viewer_id, domain=domain)
    services.begin_domain_change(user_id=caller.viewer_id, domain=domain)
    return {"domain": domain, "blocking": True}


@operation(
    "DELETE /users/me/domain-blocks/{domain}",
    needs_federation=True,
    tag="people",
    scope="follow",
    response=serializers.DomainBlockSerializer,
    errors=[422],
    response_example={"domain": "example.org", "blocking": False},
)
def unblock_domain(caller: SignedIn, domain: str) -> Json:
    """Unblock a domain.

    Earlier follows are not restored. Your blocks of its parent domains and subdomains remain.
    """
    domain = services.unblock_domain(user_id=caller.viewer_id, domain=domain)
    services.begin_domain_change(user_id=caller.viewer_id, domain=domain)
    return {"domain": domain, "blocking": False}


@operation(
    "GET /users/me/domain-blocks",
    needs_federation=True,
    tag="people",
    scope="read",
    query=serializers.DomainBlocksQuery,
    response=serializers.DomainBlocksAnswer,
    errors=[404],
    response_example={"domains": ["example.org"], "next": None},
)
def list_domain_blocks(
    caller: SignedIn,
    cursor: str | None = None,
    limit: int = DEFAULT_LIMIT,
    user_id: str | None = None,
) -> Json:
    """List the domains I block.

    The most recent comes first. Only you can read the list.
    """
    page = selectors.list_domain_blocks(
        caller.viewer_id,
        cursor=read_cursor(cursor),
        limit=limit,
        person_id=require_id(user_id, "user") if user_id else None,
    )
    return {"domains": [block.domain for block in page.items], "next": format_cursor(page.next)}
