"""MkDocs hook: redirects the paths that alerts, errors and logs name, such as docs/operating/monitoring.md.

Each works with and without docs/, also for pages that have moved (extra.moved). The mkdocs-redirects plugin cannot
write addresses that end in .md.
"""

import posixpath
from pathlib import Path

from mkdocs.structure.files import File

PAGE = """<!doctype html>
<html lang="en"><meta charset="utf-8"><meta name="robots" content="noindex"><title>Redirecting</title>
<script>location.replace("{url}" + (location.hash || "{anchor}"))</script>
<noscript><meta http-equiv="refresh" content="0; url={url}{anchor}"></noscript>
<a href="{url}{anchor}">Continue to the page</a></html>
"""


def on_post_build(config):
    docs = Path(config.docs_dir)
    pages = [page.relative_to(docs).as_posix() for page in docs.rglob("*.md")]
    for site_path, source in config.extra["included"].items():
        if source.endswith(".md"):
            write(config, source, site_path)
    for old, new in [*zip(pages, pages), *config.extra["moved"].items()]:
        write(config, old, new)
        write(config, f"docs/{old}", new)
        if old != new:
            write(config, old.removesuffix(".md"), new)


def write(config, folder, target):
    page, mark, anchor = target.partition("#")
    url = posixpath.relpath(File(page, "", "", True).url or ".", folder) + "/"
    file = Path(config.site_dir, folder, "index.html")
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_text(PAGE.format(url=url, anchor=mark + anchor), encoding="utf-8")
