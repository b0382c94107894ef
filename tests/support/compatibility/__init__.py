"""Compares scripts and style sheets with the oldest supported browsers, by MDN's data.

The modules in JavaScript parse the files, and look up each feature. Their packages are pinned in
`deploy/services/clients/browser-compat`.
"""
