"""django-storages' S3, with bounds on memory and time."""

from typing import Any

from boto3.s3.transfer import TransferConfig  # type: ignore[import-untyped]
from botocore.config import Config  # type: ignore[import-untyped]
from botocore.exceptions import ClientError  # type: ignore[import-untyped]
from storages.backends.s3 import S3Storage  # type: ignore[import-untyped]

from common.media_limits import MEGABYTE


class Storage(S3Storage):  # type: ignore[misc]
    def get_default_settings(self) -> dict[str, Any]:
        return {
            **super().get_default_settings(),
            # By default, ten parts of a saved file are in memory, and all of an opened one.
            "transfer_config": TransferConfig(use_threads=False),
            "max_memory_size": MEGABYTE,
            "client_config": Config(
                connect_timeout=2,
                read_timeout=10,
                retries={"mode": "standard", "total_max_attempts": 2},
                # Many servers other than Amazon's refuse the newer checksums.
                request_checksum_calculation="when_required",
                response_checksum_validation="when_required",
            ),
        }

    def stream(self, key: str, part: range | None = None) -> Any:
        """The object or these bytes of it, by one request. Raises `FileNotFoundError`."""
        wanted = {"Range": f"bytes={part[0]}-{part[-1]}"} if part else {}
        try:
            return self.bucket.Object(key).get(**wanted)["Body"]
        except ClientError as error:
            if error.response.get("Error", {}).get("Code") in ("NoSuchKey", "404"):
                raise FileNotFoundError(key) from None
            raise
