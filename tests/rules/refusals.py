#!/usr/bin/python3
"""refusals: no program reads English (node/refusals/refusal.h). Prints a line for each fault:
- a refusal whose id, values, row and texts do not fit each other;
- a sentence for any reader that names a command or an option;
- a refusal that has only a sentence;
- C or JavaScript that decides by the words of a message, or takes a matter's command apart."""
import glob
import json
import os
import re
from collections.abc import Iterator

ROOT = os.path.dirname(os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
ENGLISH = "node/languages/en.json"
PAGES = "node/refusals/refusals_pages.c"
STRING = r'"(?:[^"\\\n]|\\.)*"'
LITERALS = r"(?:%s\s*)+" % STRING
WITHOUT_ID = r'\bserver_(?:refuse|words|error)\(|\bconsole_refuse\([^;{]*?, +"[^"]*"\)'
SHELL = re.compile(r"`comity |(?<![\w-])--[a-z]|\bCOMITY_[A-Z]")
# What holds a sentence for people, and what would look into it.
SENTENCE_C = r"(?:\w+(?:\.|->))*(?:why|reason|problem|refusal)|client->words|\w*matter(?:\.|->)(?:cause|command)\b"
READS_C = re.compile(r"\b(?:strstr|strcasestr|strncmp|sscanf|text_ends|text_begins)\(\s*(?:%s)\s*," % SENTENCE_C)
SENTENCE_JS = r"\w\??\.(?:message|command|cause|why|reason|problem|said)\b"
READS_JS = re.compile(r"%s\??\.(?:includes|startsWith|endsWith|match|matchAll|split|replace|replaceAll|indexOf|search)\("
                      r"|\.(?:test|exec)\([\w.]*%s\)" % (SENTENCE_JS, SENTENCE_JS))


def read(path: str) -> str:
    with open(os.path.join(ROOT, path), encoding="utf-8") as file:
        return file.read()


def files(pattern: str) -> list[str]:
    return sorted(glob.glob(pattern, root_dir=ROOT, recursive=True))


def joined(literals: str) -> str:
    return "".join(each[1:-1] for each in re.findall(STRING, literals))


def names(text: str) -> set[str]:
    return set(re.findall(r"\{(\w+)\}", text))


def rows(paths: list[str] | None = None) -> Iterator[tuple[str, str, str, str]]:
    """The file, id, sentence and advice of each row."""
    for path in paths or [each for each in files("node/refusals/*.c") + files("node/apps/*/refusals.c") if each != PAGES]:
        for name, sentence, advice in re.findall(r"\{(%s),\s*(%s),\s*(NULL|%s)\}" % (STRING, LITERALS, LITERALS), read(path)):
            yield path, name[1:-1], joined(sentence), joined(advice)


def page_texts() -> dict[str, str]:
    """The English that the console shows, by the keys that a translation has for it. It meets none of the API's own refusals."""
    return {"refusal." + name: sentence.replace('\\"', '"').replace("\\n", " ")
            for _, name, sentence, _ in [*rows(), *rows([PAGES])] if not name.startswith("api.")}


def words(text: str) -> list[str]:
    return re.findall(r"\w+", text.lower())


def arguments(source: str, start: int) -> list[str]:
    """Those of the call whose first one begins at `start`."""
    found, depth = [""], 0
    for token in re.finditer(r"%s|'(?:\\.|[^'\\])'|." % STRING, source[start:start + 2000], re.S):
        depth += (token.group() in "({") - (token.group() in ")}")
        if depth < 0:
            break
        if depth == 0 and token.group() == ",":
            found.append("")
        else:
            found[-1] += token.group()
    return [each.strip() for each in found]


def calls() -> Iterator[tuple[str, str, set[str]]]:
    """The place, the id and the values' names of each refusal that is made. A helper that takes an id is called ...refuse_as."""
    for path in files("node/**/*.c"):
        source = read(path)
        for call in re.finditer(r"\b(?:\w*refuse_as|api_refuse|refusal_set)\(", source):
            given = arguments(source, call.end())
            values = {each.split(",")[0][len("WITH("):] for each in given if each.startswith("WITH(")}
            for each in given:
                for name in [] if each.startswith("WITH(") else re.findall(r'"([a-z-]+\.[a-z.-]+)"', each):
                    yield "%s:%d" % (path, source.count("\n", 0, call.start()) + 1), name, values


def table_faults() -> Iterator[str]:
    on_pages, table, made = {name: sentence for _, name, sentence, _ in rows([PAGES])}, {}, set()
    for path, name, sentence, advice in rows():
        if name in table:
            yield '%s: "%s" has two rows' % (path, name)
        if SHELL.search(sentence + " " + on_pages.get(name, "")):
            yield '%s: "%s" names a command or an option: move that into its advice' % (path, name)
        if words(sentence) == words(on_pages.get(name, "")):
            yield '%s: "%s" repeats the sentence of its row: delete it' % (PAGES, name)
        table[name] = names(sentence + advice + on_pages.get(name, ""))
    for place, name, values in calls():
        made.add(name)
        if name not in table:
            yield '%s: add a row "%s" to node/refusals/, or to its application\'s refusals.c' % (place, name)
        for lacking in sorted(table.get(name, set()) - values):
            yield '%s: "%s" needs WITH(%s, ...)' % (place, name, lacking)
    for name in sorted(set(table) - made):
        if not name.startswith("general."):
            yield 'node/refusals: nothing refuses with "%s"' % name
    for name in sorted(set(on_pages) - set(table)):
        yield '%s: there is no refusal "%s"' % (PAGES, name)
    for key in json.loads(read(ENGLISH)):
        if key.startswith("refusal."):
            yield '%s: delete "%s": the console gets the English of a refusal from its row' % (ENGLISH, key)
    for path in files("node/apps/*/*/*.js"):
        for name in re.findall(r'\berror\.id [!=]== "([^"]*)"', read(path)):
            if name not in table:
                yield '%s: there is no refusal "%s"' % (path, name)


def sentence_faults() -> Iterator[str]:
    for path in files("node/**/*.c"):
        source = read(path)
        for call in [] if path == "node/engine/base/runtime/answer.c" else re.finditer(WITHOUT_ID, source):
            line = source.count("\n", 0, call.start()) + 1
            yield "%s:%d: this refusal has no id: add a row to node/refusals/, and use ...refuse_as" % (path, line)


def reader_faults() -> Iterator[str]:
    for pattern, reads in (("node/**/*.c", READS_C), ("node/apps/*/*/*.js", READS_JS)):
        for path in files(pattern):
            for number, line in enumerate(read(path).split("\n"), 1):
                if reads.search(line):
                    yield "%s:%d: this reads a sentence: decide by a refusal's id, or a matter's subject" % (path, number)


if __name__ == "__main__":
    for fault in [*table_faults(), *sentence_faults(), *reader_faults()]:
        print(fault)
