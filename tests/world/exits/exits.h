/* exits: every way by which data leaves a node, against every way in which data ends or is restricted (test_exits.c).

   Agencies a to f are a community, and b's node is the one under test. For each ending, one world is set up in which all exits show
   their subjects. Then the ending happens to every subject that it can happen to, and all exits are asked again. */
#ifndef TESTS_WORLD_EXITS_H
#define TESTS_WORLD_EXITS_H

#include "gossip/policy/policy_facts.h"
#include "tests/world/helpers/askers.h"
#include "tests/world/helpers/diode.h"

/* The subjects. */
#define PARTNERS    "partners-find.example" /* an indicator of c for b */
#define PARTNERS_ID "indicator--4e8a1c62-95d3-4b07-8f2e-000000000001"
#define OURS        "our-find.example" /* an indicator of b for all, before d, e and f were members */
#define OURS_ID     "indicator--4e8a1c62-95d3-4b07-8f2e-000000000002"
#define RECORD      "case-record.example" /* in b's case "wren", which is listed for f */
#define RECORD_ID   "indicator--4e8a1c62-95d3-4b07-8f2e-000000000004"
#define PROFILE     "duty@c.example" /* in c's profile */
#define AFFECTED    "203.0.113.9"    /* in a finding of c for b */
#define LIST        "outside-list"   /* which b fetches */

enum { F = E + 1 };

enum ending { RECALL, ERASURE, EXPIRY, LABEL, EXPULSION, QUARANTINE, RIGHT, THEFT, ENDINGS };

struct scene {
    struct world *world;
    enum ending ending;
    bool ended;
    size_t sibling;                     /* another node of b */
    size_t our_writer, partners_writer; /* the nodes of b and c that make the subjects; a thief has them in THEFT */
    char notification[20];
    struct diode diode;
    struct asker user, token, api, constituent; /* they stay connected through the ending */
};

/* --- endings.c --- */
struct ending_row {
    const char *name, *meaning;
    void (*happen)(struct scene *scene);
};
extern const struct ending_row endings[];
void scene_open(struct scene *scene, enum ending ending);
void scene_end(struct scene *scene);
void scene_close(struct scene *scene);

/* --- probes.c: does the exit give out its subject now? --- */
typedef bool probe(struct scene *scene);
probe copy_sent, passed_on, local_shows, search_shows, feed_shows, stix_shows, csv_shows, blocklist_shows, taxii_shows, live_shows,
    console_shows, hook_shows, api_shows, inner_node_blocks, metrics_show, backup_holds, evidence_shows, ledger_export_shows,
    ledger_lists, letter_shows, record_hits, profile_shown, sibling_holds, list_fetched, finding_shown, finding_in_console,
    finding_at_constituent, finding_at_tools;

/* --- discussion.c --- */
void discussion_make(struct scene *scene, uint64_t kept_ms);
void discussion_end(struct scene *scene);
probe passed_comment_shown;

#endif
