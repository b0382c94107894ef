"""A connection to Elasticsearch that accepts the operator's own certificate authority."""

from elastic_transport import NodeConfig, Urllib3HttpNode

from common.tls import accept_private_authorities


class PrivateNode(Urllib3HttpNode):
    """Changes the client's own context, because a given one would also trust public authorities."""

    def __init__(self, config: NodeConfig) -> None:
        super().__init__(config)
        if context := self.pool.conn_kw.get("ssl_context"):
            accept_private_authorities(context)
