#!/usr/bin/env python
"""Django's command line for this project. The wheel installs it as the command `microblog`."""

import atexit
import gc
import sys
from pathlib import Path


def main() -> None:
    # Imports make some 400,000 objects that stay. With Python's defaults, the garbage collector
    # would spend a third of a short command on examining them, the last time at the exit.
    gc.set_threshold(10_000)
    atexit.register(gc.freeze)

    # In an installed copy, the folder with the project's packages is not on Python's path.
    sys.path.insert(0, str(Path(__file__).parent))
    from twitter_project.command_line import run

    run(sys.argv)


if __name__ == "__main__":
    main()
