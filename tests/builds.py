"""builds: the build on which `make check` runs each test.

A test runs once, under the sanitizers, unless it is listed here. To run all tests on both builds would take twice as long and
mostly repeat work; `make check-plain` and `make SAN=1 check` do that.
"""
PLAIN, SANITIZED = "build", "build-san"

ONLY_PLAIN = {
    # Sources, texts, packages and other versions.
    "tidy/lint", "tidy/tidy",
    "e2e/test_cli", "e2e/test_conventions", "e2e/test_manual", "e2e/test_package", "e2e/test_readme", "e2e/test_service",
    "e2e/test_versions",
    # Time and memory, which the sanitizers change, and code for wide registers, which they leave out.
    "unit/node/formats/test_prescan", "unit/crypto/test_mlkem_time", "e2e/test_doors",
    # Long stories. The sanitizers see their subjects in unit tests, world tests and shorter stories.
    "e2e/test_absence", "e2e/test_clocks", "e2e/test_closed", "e2e/test_confidential", "e2e/test_conformance", "e2e/test_console",
    "e2e/test_delivery", "e2e/test_erasure", "e2e/test_full_disk", "e2e/test_groups", "e2e/test_kill", "e2e/test_ledger",
    "e2e/test_mesh",
    "e2e/test_narrowed", "e2e/test_nodes", "e2e/test_outbox", "e2e/test_owed", "e2e/test_own_terms", "e2e/test_permits",
    "e2e/test_recall",
    "e2e/test_refusals", "e2e/test_roots", "e2e/test_slow_line", "e2e/test_subscribers", "e2e/test_taxii_clients", "e2e/test_trust",
    "sim/scale", "world/test_clocks", "world/test_sisters",
    # Thousands of rounds over code that world tests run under the sanitizers.
    "unit/node/engine/test_exchange", "unit/node/engine/test_introducers", "unit/node/engine/test_matters",
    "unit/crypto/test_mlkem", "unit/node/store/test_store_faults", "unit/node/identity/test_thefts",
    "unit/node/engine/test_volume",
}

BOTH = {
    # The plain build runs more seeds, and the two builds must agree.
    "sim/sim", "sim/simfast",
    # Only the plain build has the real sandbox and the limits of memory.
    "unit/node/process/test_sandbox", "unit/node/net/test_net",
    # The results must not depend on the optimiser.
    "unit/crypto/test_golden_crypto", "unit/crypto/test_hash",
}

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


def of(test):
    """The runs of a test such as "unit/node/store/test_store": for each, the build and the arguments."""
    if test in PLAIN_STORIES:
        return [(PLAIN, ["--only"] + PLAIN_STORIES[test]), (SANITIZED, ["--without"] + PLAIN_STORIES[test])]
    return [(build, []) for build in ([PLAIN] if test in ONLY_PLAIN else [PLAIN, SANITIZED] if test in BOTH else [SANITIZED])]
