"""MkDocs hook: gives each property, error code and metric an anchor, and a search result of its own."""

import json
import re
from html import unescape
from pathlib import Path

PAGES = {"reference/properties.md", "reference/errors.md", "reference/metrics.md"}
GENERATED = re.compile(r"(?s)<!-- generated: .*?<!-- end -->")
ROW = re.compile(r"(?s)<tr>(\s*<td><code>([\w.-]+)</code></td>(.*?)</tr>)")

entries = {}


def on_pre_build(config):
    entries.clear()


def on_page_content(html, page, **_):
    def index(row):
        cells, name, details = row.groups()
        location = f"{page.url}#{name}"
        if location in entries:
            return row[0]
        entries[location] = {"location": location, "title": name, "text": unescape(re.sub("<[^>]*>", "", details))}
        return f'<tr id="{name}">{cells}'

    return GENERATED.sub(lambda block: ROW.sub(index, block[0]), html) if page.file.src_uri in PAGES else html


def on_post_build(config):
    file = Path(config.site_dir, "search/search_index.json")
    index = json.loads(file.read_text(encoding="utf-8"))
    index["docs"] += entries.values()
    file.write_text(json.dumps(index), encoding="utf-8")
