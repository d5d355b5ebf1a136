#!/usr/bin/python3
"""languages [FILE...]: checks the console's catalogues, or these ones, and prints a line for each fault. English must have every
text that the scripts, the node's matters and its letter name. Other languages must have the texts of English, with the
same placeholders, and a text for each refusal.
languages --english: prints all that a translation needs, in English."""
import glob
import json
import os
import re
import sys

import refusals

ROOT = os.path.dirname(os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
CONSOLE = "node/apps/console"
ENGLISH = "node/languages/en.json"
LETTER_WORDS = "node/engine/law/privacy/letter_words.c"
LETTERS = ("node/engine/law/privacy/*.c", "node/engine/person_answers.c", "node/apps/*/app.c")
FORM = re.compile(r"(.*?)(?:_(zero|one|two|few|many|other))?")
STRING = r'"(?:[^"\\]|\\.)*"'
ARGUMENT = r'(?:%s|\((?:%s|[^()"]|\([^()]*\))*\)|[^,()"])+' % (STRING, STRING)


def read(path):
    with open(os.path.join(ROOT, path), encoding="utf-8") as file:
        return file.read()


def causes():
    """Yields the file, the id and the number of values of each cause. The number is None if matter_value may add some."""
    for path in sorted(glob.glob("node/**/engine/**/*.c", root_dir=ROOT, recursive=True)):
        source = read(path)
        for choice, form in re.findall(r"matter_cause\(\s*&?\w+,(%s),(%s)" % (ARGUMENT, ARGUMENT), source):
            names = re.findall(r'(?:^|[?:])\s*"([^"]*)"', choice)
            if not names:
                print("%s: the id of a cause must be a literal, or a choice of literals: %s" % (path, choice.strip()))
            for name in names:
                yield path, name, None if "matter_value(" in source else form.replace("%%", "").count("%")


def letter_texts():
    """The English texts of the letter to a person (node/engine/law/privacy/letter_words.h), by their ids."""
    rows = re.findall(r'\{"(letter\.[^"]+)",\s*((?:%s\s*)+)\}' % STRING, read(LETTER_WORDS))
    texts = {name: "".join(literal[1:-1] for literal in re.findall(STRING, words)) for name, words in rows}
    fields = re.findall(r'\.word = "(\w+)",[^{}]*?\.plain = "([^"]*)"', read("node/formats/text/person_field.c"))
    return {**texts, **{"letter.field." + word: plain for word, plain in fields}}


def check_letter(english):
    texts = letter_texts()
    for path in [path for files in LETTERS for path in sorted(glob.glob(files, root_dir=ROOT))]:
        for name in sorted(set(re.findall(r'["{](letter\.[a-z.]+[a-z])["|}]', read(path))) - set(texts)):
            print('%s: add the text "%s" to %s' % (path, name, LETTER_WORDS))
    for name, words in texts.items():
        if english.get(name, {}).get(None) != words:
            print('%s: give "%s" the words "%s"' % (ENGLISH, name, words))


def catalogue(path):
    """The file's texts as {key: {plural form or None: text}}. An empty text counts as none."""
    try:
        pairs = json.loads(read(path).removeprefix("\ufeff"), object_pairs_hook=tuple)
    except (OSError, ValueError) as error:
        sys.exit("%s: cannot be read as JSON in UTF-8: %s" % (path, error))
    if not isinstance(pairs, tuple) or not all(isinstance(text, str) for _, text in pairs):
        sys.exit("%s: write one object, with a text for each key and nothing nested" % path)
    texts = {}
    for name, text in pairs:
        key, form = FORM.fullmatch(name).groups()
        if form in texts.get(key, {}):
            print('%s: "%s" has two texts' % (path, name))
        if text:
            texts.setdefault(key, {})[form] = text
    return texts


def placeholders(text):
    return set(re.findall(r"\{[^{}]*\}|[{}]", text))


def used():
    """Yields the file and the key of each text that a script names in full."""
    for path in sorted(glob.glob("node/apps/*/*/*.js", root_dir=ROOT)):
        for key in re.findall(r'\b(?:t|sentence)\(\s*"([^"]+)"[,)]', read(path)):
            yield path, key
    for name in re.findall(r"^  (\w+): \{", read(CONSOLE + "/pages/pages.js"), re.M):
        yield CONSOLE + "/pages/pages.js", "page." + name


def looks():
    """Yields the file and the name of each way of reading that the ledger records."""
    exits = "gossip/policy/policy_exit.c"
    for name in re.findall(r'\[POLICY_(?!PUBLISH|RESHARE|METRICS)\w+\] = "([^"]+)"', read(exits)):
        yield exits, name
    for path in sorted(glob.glob("node/**/engine/**/*.c", root_dir=ROOT, recursive=True)):
        for arguments in re.findall(r"\b(?:ledger_access|accounts_look)\(([^;]*)\);", read(path)):
            for name in re.findall(r'"([^"]+)"', arguments):
                yield path, name


def check_english(english):
    for path, name in looks():
        if not {"ledger.look." + name, "ledger.look." + name.split()[0]} & set(english):
            print('%s: add the text "ledger.look.%s" to %s' % (path, name, ENGLISH))
    found = [(path, "cause." + name, count) for path, name, count in causes()]
    for path, key in list(used()) + [(path, key) for path, key, _ in found]:
        if key not in english:
            print('%s: add the text "%s" to %s' % (path, key, ENGLISH))
    for path, key, count in found:
        numbers = re.findall(r"\{(\d+)", english.get(key, {}).get(None, ""))
        if count is not None and max(map(int, numbers), default=0) > count:
            print('%s: "%s" uses more than the %d values that %s gives' % (ENGLISH, key, count, path))
    check_letter(english)
    for key in sorted({key for key in english if key.startswith("cause.")} - {key for _, key, _ in found}):
        print('%s: no matter has the text "%s"' % (ENGLISH, key))


def check_translation(path, texts, english):
    # A browser loads no English behind these, so each needs every form.
    tags = json.loads(re.search(r"const COMPLETE = (.*);", read(CONSOLE + "/pages/words.js"))[1])
    complete = tuple("/%s.json" % tag for tag in tags)
    for key in sorted(set(english) - set(texts)):
        print('%s: "%s" is missing' % (path, key))
    for key, forms in sorted(texts.items()):
        if key not in english:
            print('%s: English has no text "%s"' % (path, key))
            continue
        if None not in forms and "other" not in forms:
            print('%s: "%s_other" is missing' % (path, key))
        if path.endswith(complete) and None not in forms and "one" not in forms:
            print('%s: "%s_one" is missing' % (path, key))
        if path.endswith(complete) and None not in forms and None in english[key]:
            print('%s: "%s" is missing: English has it without a number' % (path, key))
        wanted = set().union(*map(placeholders, english[key].values()))
        for form, text in forms.items():
            # "One case" needs no number.
            lacking = wanted - placeholders(text) - (set() if form in (None, "other") else {"{count}"})
            name = key + "_" + form if form else key
            for placeholder in sorted(lacking):
                print('%s: "%s" lacks %s' % (path, name, placeholder))
            for placeholder in sorted(placeholders(text) - wanted):
                print('%s: "%s" has %s, which English has not' % (path, name, placeholder))


def main():
    if sys.argv[1:] == ["--english"]:
        print(json.dumps({**json.loads(read(ENGLISH)), **refusals.page_texts()}, indent=2, ensure_ascii=False))
        return
    english = catalogue(ENGLISH)
    check_english(english)
    english.update({key: {None: text} for key, text in refusals.page_texts().items()})
    for path in map(os.path.abspath, sys.argv[1:]) if sys.argv[1:] else glob.glob("node/languages/*.json", root_dir=ROOT):
        if path != ENGLISH:
            check_translation(path, catalogue(path), english)


if __name__ == "__main__":
    main()
