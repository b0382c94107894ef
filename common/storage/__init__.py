"""The storage of files, which is a folder or an S3 bucket."""
