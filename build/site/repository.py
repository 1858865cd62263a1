"""MkDocs hook: lets the same Markdown work in the repository and on the site.

Pages outside docs/ join the site (extra.included). Links to other files go to the Git host, or become plain text.
"""

import os
import posixpath
import re
from pathlib import Path

from mkdocs.exceptions import PluginError
from mkdocs.structure.files import File

ROOT = Path(__file__).resolve().parents[2]
CODE_OR_LINK = re.compile(r"(?ms)^ *```.*?```|`[^`]*`|\[((?:[^][]|\[[^]]*])*)]\(([^)\s:#]+)(#[^)\s]*)?\)")
LINK_DEFINITION = re.compile(r"(?m)^(\[[^]]+]: )([^\s:#]+)(?=#|$)")


def on_files(files, config):
    for site_path, source in config.extra["included"].items():
        file = File(site_path, config.docs_dir, config.site_dir, config.use_directory_urls)
        file.abs_src_path = str(ROOT / source)
        files.append(file)
    return files


def on_nav(nav, config, files):
    missing = [file.src_uri for file in files.documentation_pages() if file.page not in nav.pages]
    if missing:
        raise PluginError(f"Add to the nav of mkdocs.yml: {', '.join(missing)}")
    return nav


def on_page_markdown(markdown, page, config, files):
    site_paths = {os.path.normpath(file.abs_src_path): file.src_uri for file in files}

    def address(link):
        target = os.path.normpath(Path(page.file.abs_src_path).parent / link)
        if target in site_paths:
            return posixpath.relpath(site_paths[target], posixpath.dirname(page.file.src_uri))
        if not os.path.exists(target):
            return link  # MkDocs reports it.
        source_url = config.extra["source_url"]
        return source_url and f"{source_url}/{Path(target).relative_to(ROOT).as_posix()}"

    def inline(match):
        text, link, anchor = match.groups("")
        if not link:
            return match[0]
        return f"[{text}]({address(link)}{anchor})" if address(link) else text

    markdown = LINK_DEFINITION.sub(lambda match: match[1] + (address(match[2]) or "#"), markdown)
    return CODE_OR_LINK.sub(inline, markdown)


def on_page_content(html, **_):
    """In a table, GitHub wants a pipe escaped even in code; Python-Markdown would show the backslash."""
    return re.sub(r"(?s)<td.*?</td>", lambda cell: cell[0].replace("\\|", "|"), html)
