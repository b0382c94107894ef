"""The options of SeaweedFS, the S3 server of tests and `make hosts`."""


def list_options(address: str) -> list[str]:
    """Returns options for an S3 server that has its data and `s3.json` in the current folder."""
    return [
        *("server", "-s3", "-s3.config=s3.json", "-dir=.", "-s3.port.iceberg=0"),
        *(f"-ip={address}", f"-ip.bind={address}", "-master.telemetry=false"),
        *("-master.volumeSizeLimitMB=64", "-volume.max=200", "-volume.minFreeSpace=0"),
    ]
