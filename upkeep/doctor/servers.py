"""Checks Elasticsearch, the gRPC servers, and the process that serves the embedded database."""

import json
from collections.abc import Iterator

from django.conf import settings
from elasticsearch import Elasticsearch, NotFoundError

from search.backends.elasticsearch.client import RESTRICTED_INDEX_NAME
from search.documents import template
from upkeep import embedded_database, probes
from upkeep.doctor.findings import TIMEOUT_SECONDS, Finding, check_version
from upkeep.doctor.hosts import check_index
from upkeep.doctor.remedies import fit_to_processes
from upkeep.doctor.site_url import Unreachable, request
from upkeep.program import PROGRAM

# A server accepts the client of the major version before its own, and ours has version 8.
ELASTICSEARCH_VERSIONS = ((8, 11), (10, 0))


def check_elasticsearch() -> Iterator[Finding]:
    if not settings.ELASTICSEARCH_URL:
        yield Finding("elasticsearch", "embedded")
        return
    name = settings.ELASTICSEARCH_INDEX
    start_remedy = fit_to_processes("start run_search_worker")
    with Elasticsearch(
        settings.ELASTICSEARCH_URL,
        request_timeout=TIMEOUT_SECONDS,
        max_retries=0,
        **settings.ELASTICSEARCH_TLS,
    ) as client:
        lowest, below = ELASTICSEARCH_VERSIONS
        for node in client.nodes.info(node_id="_all", metric="_none")["nodes"].values():
            version = node["version"]
            yield check_version("elasticsearch", "Elasticsearch", version, lowest, below=below)
        if probes.is_index_red(client):
            yield Finding("elasticsearch", "the index is red", "see its log for lost shards")
        try:
            templates = client.indices.get_index_template(name=name)["index_templates"]
            template_fields = templates[0]["index_template"]["template"]["mappings"]["properties"]
        except NotFoundError:
            yield Finding(name, "the index template is missing", start_remedy)
            return
        fields = set(template()["template"]["mappings"]["properties"])
        if set(template_fields) != fields:
            yield Finding(
                name,
                "the index template is outdated",
                fit_to_processes("restart run_search_worker"),
            )
        if not client.indices.exists(index=name):
            yield Finding(name, "the index is missing", f"{PROGRAM} rebuild_search")
            return
        for index in client.indices.get_mapping(index=name).values():
            if not fields <= set(index["mappings"].get("properties", {})):
                yield Finding(name, "the index lacks new fields", start_remedy)
        for index_name in (
            candidate
            for candidate in (name, RESTRICTED_INDEX_NAME)
            if client.indices.exists(index=candidate)
        ):
            yield from check_index(client, index_name)
            yield Finding(index_name, f"{client.count(index=index_name)['count']} documents")


def check_grpc() -> Iterator[Finding]:
    for service, target in settings.GRPC_TARGETS.items():
        component = f"{service} by gRPC"
        if not target:
            yield Finding(component, "in this process")
            continue
        try:
            probes.grpc(target, service)
        except Exception:
            variable = settings.GRPC_VARIABLES[service]
            remedy = f"start run_grpc_server {service} in this version, or correct {variable}"
            yield Finding(component, f"{target} does not serve it", remedy)
        else:
            yield Finding(component, f"{target} serves it")


def check_server() -> Iterator[Finding]:
    """Asks the process that serves the embedded database about the backends in its memory."""
    url = embedded_database.last_url() if settings.EMBEDDED_DATABASE else None
    if url is None:
        return
    try:
        # A 503 also has the backends' states in its body.
        backends = json.loads(request(f"{url}/ready").body)["parts"]
    except Unreachable, ValueError, KeyError:
        yield Finding("server", f"not running; it last served {url}")
        return
    down_backends = ", ".join(name for name, state in backends.items() if state != "ok")
    text = f"{url} says that {down_backends} is down" if down_backends else f"{url} is ready"
    yield Finding(
        "server", text, "solve the problems above, then restart it" if down_backends else ""
    )
