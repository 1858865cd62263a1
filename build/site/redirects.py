"""MkDocs hook: redirects the paths that alerts, errors and logs name, such as docs/operating/monitoring.md.

Each works with and without docs/. The mkdocs-redirects plugin cannot write addresses that end in .md.
"""

import posixpath
from pathlib import Path

from mkdocs.structure.files import File

PAGE = """<!doctype html>
<html lang="en"><meta charset="utf-8"><meta name="robots" content="noindex"><title>Redirecting</title>
<script>location.replace("{url}" + location.hash)</script>
<noscript><meta http-equiv="refresh" content="0; url={url}"></noscript>
<a href="{url}">Continue to the page</a></html>
"""


def on_post_build(config):
    docs = Path(config.docs_dir)
    pages = [page.relative_to(docs).as_posix() for page in docs.rglob("*.md")]
    for site_path, source in config.extra["included"].items():
        if source.endswith(".md"):
            write(config, source, site_path)
    for page in pages:
        write(config, page, page)
        write(config, f"docs/{page}", page)


def write(config, folder, page):
    url = posixpath.relpath(File(page, "", "", True).url or ".", folder) + "/"
    file = Path(config.site_dir, folder, "index.html")
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_text(PAGE.format(url=url), encoding="utf-8")
