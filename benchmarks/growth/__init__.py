"""Compares the cost of every route on a small site and on a site of ten times the size.

`comparing` starts a process for each size. That process fills its site (`seeding`), and runs the
cases of `reads.txt` and `writes.txt` (`cases`, `visiting`). A site that federates also has the rows
and the cases of the files whose names begin with `remote`.
"""
