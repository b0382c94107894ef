"""The shapes of users and tweets in responses: one list of fields for each.

Each list defines a shape's JSON, its serializer for the OpenAPI schema, and an example. A field's
value is the attribute of the same name in the gRPC client's dataclass. Nothing here does I/O.
"""

from typing import Any

Json = dict[str, Any]
