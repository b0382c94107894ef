"""The variables of a site on several hosts, and what `doctor` says would not survive."""

from contextlib import closing
from urllib.parse import urlsplit

import pika
import pytest
from django.core.exceptions import ImproperlyConfigured
from django.db import connection
from elasticsearch import Elasticsearch

from common.redis.cluster_state import ClusterState, Node
from messaging.backends.rabbitmq.publisher import Publisher
from twitter_project.settings.addresses import check_one_host
from upkeep.doctor import hosts
from upkeep.doctor.rabbitmq import check_rabbitmq

THREE = "ipv4:10.0.0.1:50051,10.0.0.2:50051,10.0.0.3:50051"


def remedies(findings):
    return [finding.remedy for finding in findings if finding.is_warning]


@pytest.fixture
def several(settings):
    settings.GRPC_TARGETS = {"accounts": THREE}


@pytest.mark.parametrize(
    "url", ["amqp://user@a,b/", "amqp://a:5672,b:5672", "http://a:9200,http://b:9200"]
)
def test_a_list_of_nodes_is_refused_with_the_remedy(url):
    with pytest.raises(ImproperlyConfigured, match=r"^URL: must name one host; put a load bal"):
        check_one_host("URL", url)


def test_a_comma_in_a_password_or_a_virtual_host_is_no_list():
    assert check_one_host("URL", "amqp://user:a,b@host/c,d") is None


@pytest.mark.parametrize(
    ("target", "is_several"),
    [
        (None, False),
        ("dns:///accounts:50051", False),
        ("ipv4:127.0.0.1:50051,127.0.0.1:50061", False),
        ("ipv6:[fd00::1]:50051,[fd00::2]:50051", True),
        (THREE, True),
    ],
)
def test_several_hosts_are_known_by_a_list_of_addresses(settings, target, is_several):
    settings.GRPC_TARGETS = {"accounts": target}

    assert hosts.has_several_hosts() is is_several


def test_a_local_folder_and_slow_pings(settings, several):
    storage, pings = remedies(hosts.check_processes())
    assert "S3_BUCKET" in storage
    assert "GRPC_KEEPALIVE_SECONDS=2" in pings

    settings.S3_BUCKET, settings.GRPC_KEEPALIVE_SECONDS = "media", 2
    assert list(hosts.check_processes()) == []


@pytest.mark.real
def test_one_postgresql_on_one_host_gets_no_warning(db):
    assert list(hosts.check_postgresql("database", "default")) == []


@pytest.mark.real
def test_postgresql_without_a_standby_and_without_timeouts(db, several):
    with connection.cursor() as cursor:
        cursor.execute("SET LOCAL tcp_keepalives_idle = 7200")
        standby, timeout, keepalive = remedies(hosts.check_postgresql("database", "default"))
        assert "synchronous_mode" in standby
        assert "idle_in_transaction_session_timeout" in timeout
        assert "tcp_keepalives_idle" in keepalive

        cursor.execute("SET LOCAL idle_in_transaction_session_timeout = '20s'")
        cursor.execute("SET LOCAL tcp_keepalives_idle = 30")
        assert remedies(hosts.check_postgresql("database", "default")) == [standby]


@pytest.mark.real
def test_a_role_that_cannot_see_when_a_standby_last_reported(db, monkeypatch):
    remedy = "grant pg_read_all_stats to the site's role"
    with connection.cursor() as cursor:
        monkeypatch.setitem(connection.settings_dict, "HOST", "a,b,c")
        cursor.execute("SET LOCAL ROLE pg_read_all_settings")
        assert remedy in remedies(hosts.check_postgresql("database", "default"))

        cursor.execute("SET LOCAL ROLE pg_read_all_stats")
        assert remedy not in remedies(hosts.check_postgresql("database", "default"))
        cursor.execute("RESET ROLE")


@pytest.mark.real
def test_an_index_without_a_replica_or_with_other_shards(settings):
    name = f"{settings.ELASTICSEARCH_INDEX}_of_doctor"
    with Elasticsearch(settings.ELASTICSEARCH_URL) as client:
        client.indices.create(index=name)
        try:
            assert list(hosts.check_index(client, name)) == []
            settings.GRPC_TARGETS, settings.ELASTICSEARCH_SHARDS = {"accounts": THREE}, 2
            shards, replica = remedies(hosts.check_index(client, name))
        finally:
            client.indices.delete(index=name)

    assert "rebuild_search" in shards
    assert replica == "start another node"


@pytest.mark.real
def test_one_node_of_rabbitmq(settings, several):
    assert remedies(hosts.check_queue_members()) == ["set RABBITMQ_MANAGEMENT_URL"]

    server = urlsplit(settings.RABBITMQ_URL)
    settings.RABBITMQ_MANAGEMENT_URL = f"http://{server.hostname}:{server.port + 10_000}"
    assert remedies(hosts.check_queue_members()) == ["run 3 nodes"]


def listed(name, members="abc", online=None):
    """A quorum queue as the management API lists it, with a letter for each node."""
    return {"name": name, "type": "quorum", "members": [*members], "online": [*(online or members)]}


def check_three_nodes(queues, looks=(), version="4.2.5"):
    """`looks` are the statuses of general_tweets, in turn."""
    answers = {
        "overview": iter([{"rabbitmq_version": version}]),
        "queues/%2F": iter([queues]),
        "queues/quorum/%2F/general_tweets/status": iter(looks),
        "queues/quorum/%2F/search_tweets/status": iter([status()] if looks else []),
    }
    return hosts.check_cluster(lambda path: next(answers[path.partition("?")[0]]), "/", nodes=3)


def examine_cluster(*arguments, **options):
    """The texts of its warnings."""
    return [one.text for one in check_three_nodes(*arguments, **options) if one.is_warning]


LAGGING = "queues with a member that is offline or behind: 1, such as general_tweets"


def test_a_queue_that_has_not_grown_with_the_cluster():
    queues = [listed("general_tweets", "a"), listed("search_tweets"), listed("of_others", "a")]
    alone = [{"Raft State": "leader", "Last Written": 10, "Commit Index": 10, "Term": 3}]

    [finding] = check_three_nodes(queues, [alone])

    assert finding.text == "queues with fewer than 3 members: 1, such as general_tweets"
    assert "rabbitmq-queues grow" in finding.remedy


@pytest.mark.parametrize("version", ["3.13.7", "4.2.5"])
def test_an_offline_member_of_a_queue_is_reported_without_its_slow_status(several, version):
    queues = [listed("general_tweets", online="ab"), listed("search_tweets")]

    assert examine_cluster(queues, version=version) == [LAGGING]


def test_an_old_cluster_is_not_asked_for_the_status_of_a_queue(several):
    assert examine_cluster([listed("general_tweets")], version="3.13.7") == []


def status(third=("follower", 10, 3), *, committed=10):
    """RabbitMQ 4.2's status of a queue, with the third member's state, index and term."""
    members = [("leader", committed, 3), ("follower", committed, 3), third]
    return [
        {"Raft State": state, "Last Written": index, "Commit Index": index, "Term": term}
        for state, index, term in members
    ]


@pytest.mark.parametrize(
    ("looks", "is_lagging"),
    [
        ([status()], False),
        ([status(("follower", 9, 3)), status(("follower", 10, 3), committed=12)], False),
        ([status(("follower", 4, 3))] * 2, True),
        ([status(("await_condition", 10, 3))] * 2, True),
        ([status(("leader", 10, 2))] * 2, True),
        ([status(("follower", 10, 2))] * 2, True),
        ([status(("noproc", "", ""))] * 2, True),
    ],
    ids=["level", "under load", "stuck", "waiting", "two leaders", "an old term", "no answer"],
)
def test_a_member_of_a_queue_that_is_online_and_behind(looks, is_lagging):
    assert examine_cluster([listed("general_tweets")], looks) == ([LAGGING] if is_lagging else [])


@pytest.mark.parametrize(
    ("version", "is_old"), [("3.10.8", True), ("4.1.9", True), ("4.2.0", False), ("4.10.1", False)]
)
def test_a_cluster_of_a_version_that_may_not_heal(version, is_old):
    assert bool(remedies(hosts.check_cluster_version(version))) is is_old


@pytest.mark.real
def test_the_version_of_rabbitmq_matters_only_with_several_hosts(settings, db):
    with closing(Publisher(pika.URLParameters(settings.RABBITMQ_URL))) as publisher:
        of_its_version = remedies(hosts.check_cluster_version(publisher.server_version))
    assert remedies(check_rabbitmq()) == []

    settings.GRPC_TARGETS = {"accounts": THREE}

    assert remedies(check_rabbitmq()) == of_its_version


def place(masters, replicas):
    """A cluster whose masters and replicas are on these hosts."""
    nodes = []
    for number, (master, replica) in enumerate(zip(masters, replicas, strict=True)):
        id = f"master {number}"
        nodes.append(Node(id, "", f"{master}:6379", True, True, "-", slots=100))
        nodes.append(Node(f"of {id}", "", f"{replica}:6380", False, True, id, slots=0))
    return ClusterState(is_ok=True, nodes=tuple(nodes))


@pytest.mark.parametrize(
    ("masters", "replicas", "texts"),
    [
        (["a", "b", "c"], ["b", "c", "a"], []),
        (["a", "a", "a"], ["a", "a", "a"], []),
        (["a", "b", "b"], ["c", "c", "a"], ["b has 2 of 3 masters, so its loss stops the cluster"]),
        (["a", "b", "c"], ["a", "c", "b"], ["a:6379 has no replica on another host"]),
    ],
    ids=["spread", "one host", "after a failover", "a pair on one host"],
)
def test_the_placement_of_redis_nodes(masters, replicas, texts):
    findings = hosts.check_redis_placement(place(masters, replicas))

    assert [finding.text for finding in findings] == texts
