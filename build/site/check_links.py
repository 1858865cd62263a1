"""MkDocs hook: warns of broken links and anchors in the built HTML, and of anything loaded from another host.

With --strict, a warning fails the build. MkDocs 1.4 itself checks neither anchors nor redirects.
"""

import logging
import os
from functools import cache
from html.parser import HTMLParser
from pathlib import Path
from urllib.parse import unquote, urlsplit

log = logging.getLogger("mkdocs.hooks.check_links")


class Page(HTMLParser):
    def __init__(self, file):
        super().__init__()
        self.ids, self.links, self.resources = set(), set(), set()
        self.feed(file.read_text(encoding="utf-8"))

    def handle_starttag(self, tag, attrs):
        attrs = dict(attrs)
        self.ids.add(attrs.get("id"))
        if url := attrs.get("href") or attrs.get("src"):
            self.links.add(url)
            if tag != "a" and attrs.get("rel") != "canonical":
                self.resources.add(url)


def on_post_build(config):
    site = Path(config.site_dir)
    parse = cache(Page)
    for file in site.rglob("index.html"):
        for link in parse(file).links:
            url = urlsplit(link)
            if url.scheme or url.netloc:
                if link in parse(file).resources:
                    log.warning("%s loads from another host: %s", file.relative_to(site), link)
                continue
            target = Path(os.path.normpath(file.parent / unquote(url.path)))
            if target.is_dir():
                target /= "index.html"
            if not target.exists() or (url.fragment and unquote(url.fragment) not in parse(target).ids):
                log.warning("%s has a broken link: %s", file.relative_to(site), link)
