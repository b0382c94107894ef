"""Public data for tests and benchmarks, which the repository does not hold.

PUBLIC_DATA_DIR specifies its folder. By default this is `shared/data` beside the checkout.
"""

import os
from pathlib import Path

_CLONE = Path(__file__).resolve().parents[2]


def find_public_data(name: str) -> Path | None:
    """Returns the file of this name in the folder, or None if it is not there."""
    folder = os.environ.get("PUBLIC_DATA_DIR") or _CLONE.parent / "shared/data"
    path = Path(folder, name)
    return path if path.is_file() else None
