"""An S3 storage backend that limits memory and time, and erases old versions of uploads."""

import logging
from datetime import datetime
from typing import Any

from boto3.s3.transfer import TransferConfig  # type: ignore[import-untyped]
from botocore.config import Config  # type: ignore[import-untyped]
from botocore.exceptions import ClientError  # type: ignore[import-untyped]
from storages.backends.s3 import S3Storage  # type: ignore[import-untyped]

from common.limits.media import MEGABYTE

log = logging.getLogger(__name__)

# The prefixes of raw uploads, imports and exports. Photos in them may still contain a GPS position,
# so a versioned bucket must not keep these files after their deletion. Old versions of processed
# files are the operator's choice.
TEMPORARY_PREFIXES = ("uploads/", "archives/")
_MAX_VERSIONS = 10_000  # per call of `erase_versions`


class Storage(S3Storage):  # type: ignore[misc]
    def get_default_settings(self) -> dict[str, Any]:
        return {
            **super().get_default_settings(),
            # By default, saving a file keeps ten parts in memory, and opening a file loads all of
            # it.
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

    @property
    def client(self) -> Any:
        """The client that all threads share. `connection` would make a session per thread."""
        return self.bucket.meta.client

    def stream(self, key: str, byte_range: range | None = None) -> Any:
        """Streams the object, or a range of it, with one request. Raises `FileNotFoundError`."""
        range_option = {"Range": f"bytes={byte_range[0]}-{byte_range[-1]}"} if byte_range else {}
        try:
            return self.client.get_object(Bucket=self.bucket_name, Key=key, **range_option)["Body"]
        except ClientError as error:
            if error_code(error) in ("NoSuchKey", "404"):
                raise FileNotFoundError(key) from None
            raise

    def delete(self, name: str) -> None:
        if self.hide(name) and name.startswith(TEMPORARY_PREFIXES):
            try:
                self.erase_versions(name)
            except ClientError as error:
                log.warning("the bucket keeps an old version of %s: %s", name, error)

    def hide(self, key: str) -> bool:
        """Deletes the object. Returns whether the bucket is versioned, and so keeps its data."""
        try:
            response = self.client.delete_object(Bucket=self.bucket_name, Key=key)
        except ClientError as error:
            if error_code(error) not in ("NoSuchKey", "404"):
                raise
            return False
        return bool(response.get("DeleteMarker"))

    def erase_versions(self, prefix: str) -> None:
        """Deletes the old versions and delete markers of the keys with this prefix.

        The markers are deleted last, because without its marker, an old version would become
        current again.
        """
        versions: list[dict[str, Any]] = []
        markers: list[dict[str, Any]] = []
        listing = self.client.get_paginator("list_object_versions")
        for page in listing.paginate(Bucket=self.bucket_name, Prefix=prefix):
            versions += [version for version in page.get("Versions", ()) if not version["IsLatest"]]
            markers += page.get("DeleteMarkers", ())
            if len(versions) + len(markers) >= _MAX_VERSIONS:
                markers = [
                    marker for marker in markers if marker["Key"] != page.get("NextKeyMarker")
                ]
                break
        for version in (*versions, *markers):
            self.client.delete_object(
                Bucket=self.bucket_name, Key=version["Key"], VersionId=version["VersionId"]
            )

    def abort_uploads(self, begun_before: datetime) -> None:
        """Aborts the multipart uploads that killed processes left unfinished.

        Their parts take up space, but do not appear in a listing of objects.
        """
        listing = self.client.get_paginator("list_multipart_uploads")
        for prefix in (*TEMPORARY_PREFIXES, "files/"):
            for page in listing.paginate(Bucket=self.bucket_name, Prefix=prefix):
                for upload in page.get("Uploads", ()):
                    if upload.get("Initiated", begun_before) < begun_before:
                        self.client.abort_multipart_upload(
                            Bucket=self.bucket_name, Key=upload["Key"], UploadId=upload["UploadId"]
                        )

    def sweep(self, uploads_before: datetime) -> None:
        """Deletes unfinished uploads and old versions, if the credentials and server allow it."""
        try:
            self.abort_uploads(uploads_before)
        except ClientError as error:
            log.info("unfinished multipart uploads stay: %s", error)
        try:
            for prefix in TEMPORARY_PREFIXES:
                self.erase_versions(prefix)
        except ClientError as error:
            log.info("old versions of uploads stay, if the bucket has any: %s", error)


def error_code(error: ClientError) -> str:
    return str(error.response.get("Error", {}).get("Code", ""))
