"""Checks the S3 access key's permissions, and that the bucket does not retain deleted files."""

import secrets
from collections.abc import Callable, Iterator
from contextlib import closing, suppress
from typing import Any

from botocore.exceptions import ClientError  # type: ignore[import-untyped]

from common.storage import uploads
from common.storage.s3 import Storage, error_code
from upkeep.doctor.findings import Finding

_COMPONENT = "storage"
_MANUAL = "docs/operations/data.md"


def check_bucket(storage: Storage) -> Iterator[Finding]:
    """Checks a bucket that is already known to accept and delete files."""
    bucket_label, client = f"the bucket {storage.bucket_name}", storage.client
    key = f"{uploads.FOLDER}/{secrets.token_hex(16)}"
    in_bucket = {"Bucket": storage.bucket_name, "Prefix": key}

    client.put_object(Bucket=storage.bucket_name, Key=key, Body=b"doctor")
    try:
        if code := _find_refusal(lambda: _read(storage, key)):
            yield Finding(
                _COMPONENT,
                f"{bucket_label} gives no files: {code}",
                _permission_remedy("s3:GetObject"),
            )
        if code := _find_refusal(lambda: client.list_objects(**in_bucket)):
            text = f"{bucket_label} can't be listed, so expired files stay: {code}"
            yield Finding(_COMPONENT, text, _permission_remedy("s3:ListBucket"))
    finally:
        is_versioned = storage.hide(key)

    rules = _read_lifecycle(storage)
    if is_versioned or _has_versioning(storage):
        yield from _check_versions(storage, key, rules)
    else:
        yield Finding(_COMPONENT, f"{bucket_label} keeps no old versions")
    code = _find_refusal(lambda: client.list_multipart_uploads(**in_bucket))
    if code and not any("AbortIncompleteMultipartUpload" in rule for rule in rules):
        text = f"{bucket_label} may keep unfinished multipart uploads: {code}"
        yield Finding(_COMPONENT, text, f"add the lifecycle rule of {_MANUAL}", is_warning=True)


def _check_versions(storage: Storage, key: str, rules: list[Any]) -> Iterator[Finding]:
    bucket_label = f"the bucket {storage.bucket_name}"
    expires = any("NoncurrentVersionExpiration" in rule for rule in rules)
    if code := _find_refusal(lambda: storage.erase_versions(key)):
        text = f"{bucket_label} is versioned, and keeps raw uploads with their locations: {code}"
        remedy = _permission_remedy("s3:ListBucketVersions and s3:DeleteObjectVersion")
        yield Finding(_COMPONENT, text, remedy, is_warning=expires)
    if expires:
        yield Finding(
            _COMPONENT, f"{bucket_label} is versioned, and a lifecycle rule deletes old versions"
        )
    else:
        text = (
            f"{bucket_label} is versioned, and no lifecycle rule is seen to expire deleted pictures"
        )
        yield Finding(_COMPONENT, text, f"add the rule of {_MANUAL}", is_warning=True)


def _read(storage: Storage, key: str) -> None:
    with closing(storage.stream(key)) as body:
        body.read()


def _has_versioning(storage: Storage) -> bool:
    with suppress(ClientError):
        return "Status" in storage.client.get_bucket_versioning(Bucket=storage.bucket_name)
    return False


def _read_lifecycle(storage: Storage) -> list[Any]:
    """Returns the enabled rules, or an empty list if the access key may not read them."""
    with suppress(ClientError):
        response = storage.client.get_bucket_lifecycle_configuration(Bucket=storage.bucket_name)
        return [rule for rule in response.get("Rules", ()) if rule.get("Status") == "Enabled"]
    return []


def _find_refusal(call: Callable[[], object]) -> str:
    """Returns the server's error code, or "" if the call succeeds."""
    try:
        call()
    except ClientError as error:
        return error_code(error) or "refused"
    return ""


def _permission_remedy(permissions: str) -> str:
    return f"give S3_ACCESS_KEY {permissions} (see {_MANUAL})"
