"""MkDocs' hooks for the manual. Its pages are written as GitHub reads them, and link to a few files outside deploy/manual.

The theme and its search are Material's. Two things are added to them. The console runs no inline script, so those of the theme
become files. And a page on a disk may neither fetch the search's index nor start its worker from a file, so there a script brings
both."""
import hashlib
import json
import logging
import os
import pathlib
import posixpath
import re
import runpy
import tempfile
from typing import Any

from mkdocs.structure.files import File, Files

ROOT = os.path.dirname(os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
MANUAL = "deploy/manual"
LINK = re.compile(r"(!?)\[([^\]]*)\]\(([^)#:\s]*)(#[^)\s]*)?\)")
BLOCK = re.compile(r"(- |\d+\. |\|)")
COMMAND = re.compile(r"\s*(comity|sudo|make|curl|git|tar|dpkg|podman|ssh-keygen|systemctl|export|alias|echo)[ -]")

# Every page loads this first. The node also knows the manual's folder by its name.
LOADER = """if (location.protocol === "file:")
  document.write(`<script src="${new URL("search/search_index.js", document.currentScript.src)}"></script>`);
"""
ON_A_DISK = """var __index = %s;
var __search = { index: Promise.resolve(__index) };
Worker = class extends Worker { constructor() { super(URL.createObjectURL(new Blob([%s]))); } };
"""

GENERATED: dict[str, str] = runpy.run_path(ROOT + "/deploy/html/generated.py")["pages"](os.environ["COMITY_PROGRAM"])

scratch = tempfile.TemporaryDirectory()  # MkDocs reads pages from files only
log = logging.getLogger("mkdocs.manual")
# Checklists and tools are reached from their tables. That the menu lacks them is worth no remark.
logging.getLogger("mkdocs.structure.nav").setLevel(logging.WARNING)
scripts: dict[str, str] = {"comity-manual.js": LOADER}
anchors: dict[str, set[str]] = {}
anchor_links: list[tuple[str, str, str]] = []


def outside() -> dict[str, str]:
    """The changelog and the protocol's pages: their paths in the tree, and in the manual."""
    protocol = {"gossip/" + name: "protocol/" + name for name in sorted(os.listdir(ROOT + "/gossip")) if name.endswith(".md")}
    return {"deploy/CHANGELOG.md": "CHANGELOG.md", **protocol}


def on_config(config: Any) -> Any:
    """The menu has the headings of INDEX.md, each with the pages that it links to."""
    menu: dict[str, list[str]] = {}
    listed: set[str | None] = set()
    with open(os.path.join(ROOT, MANUAL, "INDEX.md"), encoding="utf-8") as file:
        for part in file.read().split("\n## ")[1:]:
            places = dict.fromkeys(place_of(posixpath.normpath(posixpath.join(MANUAL, link[3]))) for link in LINK.finditer(part))
            menu[part.split("\n")[0]] = [place for place in places if place and place not in listed]
            listed.update(places)
    config["nav"] = ["index.md", *({heading: pages} for heading, pages in menu.items()), {"From the program": list(GENERATED)}]
    return config


def on_files(files: Files, config: Any) -> Files:
    for file in [each for each in files if each.src_uri.endswith(".map") or "/lunr/" in each.src_uri]:  # lunr: other languages
        files.remove(file)
    files.append(File("blocks.css", ROOT + "/deploy/html", config["site_dir"], False))
    for path, name in outside().items():
        file = File(name, config["docs_dir"], config["site_dir"], False)
        file.abs_src_path = os.path.join(ROOT, path)
        files.append(file)
    os.mkdir(scratch.name + "/generated")
    for name, text in GENERATED.items():
        with open(os.path.join(scratch.name, name), "w", encoding="utf-8") as page:
            page.write(text)
        files.append(File(name, scratch.name, config["site_dir"], False))
    index = next(file for file in files if file.src_uri == "INDEX.md")
    files.remove(index)
    home = File("index.md", config["docs_dir"], config["site_dir"], False)
    home.abs_src_path = index.abs_src_path
    files.append(home)
    return files


def place_of(path: str) -> str | None:
    """Where a file of the tree stands among the pages; None if it is no part of them."""
    if path == MANUAL + "/INDEX.md":
        return "index.md"
    return path[len(MANUAL) + 1:] if path.startswith(MANUAL + "/") else outside().get(path)


def relinked(link: re.Match[str], page: Any) -> str:
    mark, text, target, anchor = link.group(1), link.group(2), link.group(3), link.group(4) or ""
    source = os.path.relpath(page.file.abs_src_path, ROOT)
    path = posixpath.normpath(posixpath.join(posixpath.dirname(source), target)) if target else source
    place = place_of(path)
    if not os.path.exists(os.path.join(ROOT, path)) and not path.startswith(("tests/", ".github/")):  # a package needs neither
        log.warning("%s links to %s, which does not exist", source, target)
    if place is None:
        return f"{text} (`{path}` in the source)"
    if anchor:
        anchor_links.append((source, place, anchor[1:]))
    return f"{mark}[{text}]({posixpath.relpath(place, posixpath.dirname(page.file.src_uri) or '.')}{anchor})"


def on_page_markdown(markdown: str, page: Any, **_: Any) -> str:
    """Python-Markdown needs an empty line before a list or table, and takes no fence inside a list. A block without a language
    that begins with a command is shown as commands."""
    lines, fence, indent, in_block = [], False, 0, False
    written = markdown.split("\n")
    for line, following in zip(written, written[1:] + [""]):
        if line.lstrip().startswith("```"):
            fence, indent, in_block = not fence, len(line) - len(line.lstrip()), False
            language = "sh" if line.strip() == "```" and COMMAND.match(following) else ""
            lines += ["", line.lstrip() + language] if fence else [line.lstrip(), ""]
        elif fence:
            lines.append(line[indent:])
        else:
            begins = bool(BLOCK.match(line))
            if (begins and not in_block) or line.startswith("#"):
                lines.append("")
            in_block = begins or (in_block and line.startswith(" "))
            lines.append(LINK.sub(lambda link: relinked(link, page), line))
    return "\n".join(lines)


def on_page_content(markup: str, page: Any, **_: Any) -> str:
    anchors[page.file.src_uri] = set(re.findall(r' id="([^"]*)"', markup))
    return markup


def on_post_page(markup: str, page: Any, **_: Any) -> str:
    top = "../" * page.file.src_uri.count("/")

    def filed(script: re.Match[str]) -> str:
        name = f"assets/javascripts/{hashlib.sha256(script[1].encode()).hexdigest()[:12]}.js"
        scripts[name] = script[1]
        return f'<script src="{top}{name}"></script>'

    markup = re.sub(r"<script>(.*?)</script>", filed, markup, flags=re.S)
    menu, article, rest = markup.replace("</head>", f'<script src="{top}comity-manual.js"></script></head>').partition("<article")
    return re.sub(r"\s*\n\s*", "\n", menu) + article + rest  # a node keeps all pages in memory


def on_post_build(config: Any) -> None:
    for source, place, anchor in anchor_links:
        if re.sub("-+", "-", anchor) not in anchors.get(place, ()):
            log.warning("%s links to %s#%s, which has no such heading", source, place, anchor)
    site = pathlib.Path(config["site_dir"])
    worker, = site.glob("assets/javascripts/workers/search.*.js")
    scripts["search/search_index.js"] = ON_A_DISK % ((site / "search/search_index.json").read_text("utf-8"),
                                                     json.dumps(worker.read_text("utf-8")))
    for name, text in scripts.items():
        (site / name).write_text(text, "utf-8")
    for name in ("sitemap.xml", "sitemap.xml.gz", "404.html"):
        (site / name).unlink()
