"""builds: which tests `make check` runs, and on which builds `make check-all` runs each test.

`make check` runs the unit and world tests, the simulator's gate and the main stories, on the plain build. `make check-all` adds the
slow ones, and runs every test under the sanitizers unless it is listed here for the plain build. A new test needs no line here.
"""
import zlib

PLAIN, SANITIZED = "build", "build-san"

# The stories of `make check`: the promises of README.md and its session. They need neither root nor a foreign judge.
MAIN_STORIES = {
    "e2e/test_cli", "e2e/test_closed", "e2e/test_confidential", "e2e/test_delivery", "e2e/test_erasure",
    "e2e/test_outbox", "e2e/test_readme", "e2e/test_recall", "e2e/test_refusals", "e2e/test_taxii_clients", "e2e/test_trust",
}

# These compute for more than eight seconds each, so they wait for `make check-all`. Shorter tests have their subjects too.
SLOW = {
    "unit/node/store/test_erasure", "unit/node/store/test_store_faults", "world/test_clocks", "world/test_comparison",
    "world/test_community", "world/siblings/test_memory", "world/test_publications", "world/siblings/test_restored",
    "world/siblings/test_agency_state", "world/test_years", "world/community/test_year", "world/test_markers",
    "world/apps/hits/test_asking", "world/community/test_large_roster", "world/apps/casework/test_incidents",
    "world/acts/test_acts",
}

ONLY_PLAIN = {
    # Sources, texts, packages and other versions.
    "tidy/clang", "tidy/core", "tidy/lint", "tidy/scripts", "tidy/tidy", "e2e/test_checks", "e2e/test_cli", "e2e/test_conventions",
    "e2e/test_manual", "e2e/test_package", "e2e/test_readme", "e2e/test_service", "e2e/operating/test_systems", "e2e/test_guide",
    "e2e/test_tutorials", "e2e/test_versions", "e2e/test_stored", "e2e/clusters/test_sink_package", "e2e/released/test_old_stories",
    "e2e/backups/test_lost_disk", "e2e/apps/oneway/test_diode", "e2e/operating/test_nat", "e2e/api/test_automate",
    "e2e/operating/test_month",
    # A hook, or a fetch that reads a workbook, starts the program in a sandbox, in which LeakSanitizer cannot end.
    "e2e/tools/test_webhook", "e2e/apps/console/test_every_door",
    # Time and memory, which the sanitizers change, and code for wide registers, which they leave out.
    "unit/node/formats/test_prescan", "unit/crypto/test_mlkem_time", "e2e/test_doors",
    # Long stories. The sanitizers see their subjects in unit tests, world tests and shorter stories.
    "e2e/test_absence", "e2e/test_clocks", "e2e/test_closed", "e2e/test_confidential", "e2e/test_conformance",
    "e2e/apps/console/test_console", "e2e/apps/console/test_reading", "e2e/apps/console/test_acting",
    "e2e/apps/console/test_police", "e2e/apps/console/test_privacy", "e2e/apps/console/test_help", "e2e/apps/console/test_words",
    "e2e/apps/discussions/test_comments", "e2e/apps/discussions/test_discussion", "e2e/apps/console/test_second_tries",
    "e2e/apps/console/test_reports", "e2e/apps/console/test_wholes", "e2e/apps/console/test_tags", "e2e/apps/casework/test_cases",
    "e2e/apps/casework/test_casework", "e2e/apps/console/test_fraud", "e2e/apps/console/test_jobs", "e2e/apps/console/test_lists",
    "e2e/apps/victims/test_findings", "e2e/apps/console/test_languages", "e2e/test_delivery", "e2e/test_full_disk",
    "e2e/test_groups", "e2e/test_kill", "e2e/test_ledger", "e2e/test_mesh", "e2e/test_narrowed", "e2e/test_nodes",
    "e2e/test_outbox", "e2e/test_owed", "e2e/test_own_terms", "e2e/test_permits", "e2e/test_refusals", "e2e/test_roots",
    "e2e/test_slow_line", "e2e/test_subscribers", "e2e/test_taxii_clients", "e2e/apps/console/test_agency_pages", "sim/scale",
    "world/test_clocks", "world/test_histories", "world/siblings/test_agency_state", "world/test_years",
    "world/community/test_year",
    # Real engines, which take long to start. unit/node/sink/ runs the sink's own logic under the sanitizers.
    "e2e/clusters/test_jetstream", "e2e/clusters/test_opensearch", "e2e/tools/test_run",
    # Thousands of rounds over code that world tests run under the sanitizers.
    "unit/node/engine/test_exchange", "unit/node/engine/test_introducers", "unit/node/engine/test_matters",
    "unit/crypto/test_mlkem", "unit/node/store/test_store_faults", "unit/node/identity/test_thefts",
    "unit/node/engine/test_volume",
}

# On both builds, as the tests of `make check` are: the plain build runs more seeds, and the two builds must agree.
BOTH = {"sim/sim"}

# These stories run on the plain build, and the others of their file under the sanitizers. They measure memory, try the sandbox, or
# are long.
PLAIN_STORIES = {
    "e2e/test_backup": ["under_load", "outbox_recalled", "by_hand"],
    "e2e/test_bad_input": ["large_file", "large_string"],
    "e2e/test_export": ["versions"],
    "e2e/test_hook_files": ["versions", "shown_once", "by_the_clock", "by_age"],
    "e2e/test_hooks": ["confined", "restored", "reloaded"],
    "e2e/test_hostile": ["floods", "addresses"],
    "e2e/test_integrity": ["flipped_on_the_link"],
    "e2e/test_links": ["another_address", "a_hundred_days", "two_copies"],
    "e2e/test_live": ["credit", "again"],
    "e2e/test_operation": ["consumers", "health", "overdue", "restored"],
    "e2e/test_taxii": ["labels", "looking", "groups", "kept", "rare"],
}

# These run as so many processes, with `--shard K/N`. The shares of the sanitized runs get their shards in turn, so that no share
# has a long test whole. `make check` runs the last shard alone.
SHARDS = {"world/test_histories": 12, "world/test_markers": 4, "world/acts/test_acts": 4}

# Every share of the sanitized runs (SAN_SHARE=K/N, which .ci/run sets) has the fuzzers' corpus and the unit tests, for they read
# foreign bytes; but not those of the engine, which start a node for each case.
ALWAYS_SANITIZED = ("fuzz/", "unit/")
NO_PARSERS = ("unit/node/engine/",)

# Endurance tests run at a tenth of their size. COMITY_LONG=1 gives them these variables; stories look at COMITY_LONG themselves.
WHOLE = {
    "unit/crypto/test_mlkem": {"COMITY_VECTORS": "1"},
    "unit/node/engine/test_introducers": {"COMITY_SEEDS": "1000"},
    "unit/node/identity/test_thefts": {"COMITY_SEEDS": "10000"},
    "world/siblings/test_shared_group_seeds": {"WORLD_SEEDS": "1:40"},
    "world/apps/oneway/test_oneway": {"ONEWAY_SEEDS": "1:40"},
    "world/test_recalls": {"COMITY_RECALLS": "150"},
    "world/test_seeds": {"WORLD_SEEDS": "1:60"},
    "world/siblings/test_switch": {"COMITY_KILL_MINUTES": "10"},
}

NAMED = MAIN_STORIES | SLOW | ONLY_PLAIN | BOTH | set(PLAIN_STORIES) | set(WHOLE) | set(SHARDS)


def quick(test):
    """Does `make check` run a test such as "unit/node/store/test_store"?"""
    return test not in SLOW and (test.startswith(("unit/", "world/")) or test == "sim/simfast" or test in MAIN_STORIES)


def in_share(test, shard, share):
    """Does this share (K, N) of the sanitized runs have this shard of the test, counted from 0? The N shares together have all."""
    always = test.startswith(ALWAYS_SANITIZED) and not test.startswith(NO_PARSERS)
    return always or (zlib.crc32(test.encode()) + shard) % share[1] == share[0] - 1


def of(test, shard, share):
    """The runs of a shard in `make check-all`: for each, the build and the arguments. Outside the share, on the plain build."""
    if not in_share(test, shard, share):
        return [(PLAIN, [])]
    runs = []
    if quick(test) or test in ONLY_PLAIN | BOTH:
        runs.append((PLAIN, []))
    elif test in PLAIN_STORIES:
        runs.append((PLAIN, ["--only"] + PLAIN_STORIES[test]))
    if test not in ONLY_PLAIN:
        runs.append((SANITIZED, ["--without"] + PLAIN_STORIES[test] if test in PLAIN_STORIES else []))
    return runs


def shards(test, everything):
    """The arguments of each process of a run."""
    count = SHARDS.get(test)
    if not count:
        return [[]]
    return [["--shard", "%d/%d" % (number, count)] for number in range(1 if everything else count, count + 1)]
