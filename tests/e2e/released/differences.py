"""differences: which stories of the last release run against today's program, which upgrade steps they take first, and which of
their checks may fail."""

# The files below tests/e2e of that commit that concern scripts and tools, the longest first, with the stories that are left out.
# Those take long, and are about size, time, failures or the sandbox. Today's stories of the same names run them. Two rest wholly
# on what is refused now: "deletions" deletes a colleague's objects, and "what_binds_a_token" passes on a partner's values.
FILES: dict[str, list[str]] = {
    "test_hook_files": ["at_random", "by_the_clock", "by_age"],
    "test_taxii": ["rare", "deletions"],
    "test_live": ["credit", "again"],
    "test_hooks": ["confined"],
    "clusters/test_jetstream": ["other_node", "later_node", "secured", "endurance"],
    "api/test_operations": ["older_sibling", "what_binds_a_token"],
    "test_match": [],
    "test_cli": [],
    "test_export": [],
    "test_blocking": [],
    "test_feeds": [],
    "misp/test_api": [],
    "misp/test_feed": [],
    "test_misp": [],
    "test_subscriptions": ["many"],
    "test_conventions": [],
    "test_taxii_clients": [],
    "test_subscribers": [],
    "test_labels": [],
    "test_never_block": [],
    "clusters/test_follow": [],
}

# The changelog's "What you must do", as a script's owner would do it: a file below tests/e2e, a text in it, and its replacement.
STEPS: list[tuple[str, str, str]] = [
    ("test_taxii.py", '"--expires"', '"--until"'),
    ("test_live.py", '"--expires"', '"--until"'),
    ("test_conventions.py", '"--expires"', '"--until"'),
    ("test_conventions.py", '"--ends"', '"--until"'),
    ("test_conventions.py", '"--query"', '"--filter"'),
    ("cli.sh", 'extract "$place/report.txt"', 'extract "$place/report.txt" --encoding windows-1252'),
    ("test_misp.py", '"--json", "--tlp", "green", "--to", "agency.b")',
     '"--json", "--drafts", "--tlp", "green", "--to", "agency.b")'),
    ("test_hooks.py", '"restore", place.path("copy"),', '"restore", place.path("copy"), "--key", b.dir + "/root.key",'),
    ("test_feeds.py", '([], ["--for-others"])', '(["--for-source"], ["--for-others"])'),
    ("misp/test_feed.py", "other = Subscriber(folder_reader(b)),", 'other = Subscriber(folder_reader(b, "--for-source")),'),
    ("test_feeds.py", 'poster(where, method="DELETE").status, 200',
     'a("recall", indicator("one.example")["id"], "--reason", "x").code, 0'),
    ("test_match.py", 'a("extract", path, "--json")', 'a("extract", path, "--json", *["--encoding=utf-16be"] * ("-be" in name))'),
    ("test_match.py", 'a("lint", path, "--json")', 'a("lint", path, "--json", *["--encoding=utf-16be"] * ("-be" in name))'),
    ("clusters/sinking.py", 'name).admit(nodes[0],', 'name).admit(nodes[0], "--gets", "personal-data",'),
    ("misp/test_api.py", "for tool in tools:", 'for tool in sorted(tools, key="pymisp".__eq__):'),  # the last one asks the MISP API
    ("api/test_operations.py", '"seen,ip,tool', '"seen,ip,malware'),
    ("api/test_operations.py", '{"name": "tool", "value": "mass"}', '{"name": "malware", "value": "mass"}'),
    # These asked for more than the manual promises: that no answer gains a member, that no tool's name has a hyphen, and that the
    # API never learns to unpack.
    ("api/test_operations.py", r'gzip.compress(b"once.example\n"),', r'gzip.compress(b"once.example\n")[:20],'),
    ("api/described.py", 'schema["additionalProperties"] = False', "pass"),
    ("misp/test_api.py", "one of ([a-z0-9 ]+)", "one of ([a-z0-9 -]+)"),
]

# File, story and the whole text of one check: why it fails today. A row whose check passes is an error.
ACCEPTED: dict[tuple[str, str, str], str] = {
    ("test_hooks", "words", "a table for people"): "A piped `hook list` has no headings now, as the manual said.",
    ("test_misp", "feeds", "for a list, the option says that it does nothing"):
        "--recall-missing on a plain list is a usage error now.",
    ("clusters/test_follow", "lines_stand_alone", "UTF-16 is refused as a whole"):
        "A stream with a byte order mark is read now.",
    ("test_export", "lists", "the list has what may be blocked, once each"): "A list has a URL without its user now.",
    ("test_match", "logs", "who asks for a name below it hears of the listed one"):
        "`search` shows the domain's report and verdict now, in place of a hint.",
    ("test_match", "logs", "which is another one"): "A name below a reported domain is found now, as by `match`.",
    ("api/test_operations", "every_operation", "defanged values, and addresses in a network"):
        "A link below a blocked domain has the verdict `block` now.",
}
