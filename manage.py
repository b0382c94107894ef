#!/usr/bin/env python
"""Django's command line for this project. The wheel installs it as the command `microblog`."""

import sys
from pathlib import Path


def main() -> None:
    # In an installed copy, the folder with the project's packages is not on Python's path.
    sys.path.insert(0, str(Path(__file__).parent))
    from twitter_project import gc_tuning

    gc_tuning.defer_collection()
    from twitter_project.command_line import run

    run(sys.argv)


if __name__ == "__main__":
    main()
