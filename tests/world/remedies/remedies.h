/* remedies: tries the command that an open matter offers. A matter is named by the id of its cause, such as "alert.unseen".
   tests/world/test_remedies.c explains the three outcomes. A wrong one is reported, and fails the story at its end. */
#ifndef TESTS_WORLD_REMEDIES_H
#define TESTS_WORLD_REMEDIES_H

#include "node/base/dir.h"
#include "node/control/matter.h"
#include "tests/world/helpers/members.h"
#include "tests/world/helpers/police.h"
#include "tests/world/parts.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

/* The command succeeds, and the matter is gone. */
void closes(struct world *world, size_t node, const char *cause);
/* The command prints `shown`. The matter then says that acknowledging closes it, and that is so. */
void shows(struct world *world, size_t node, const char *cause, const char *shown);
/* The command prints `shown`, and the matter stays. It or the command says `awaited`. The story then sees to that: by its end, or
   at the next call of `settled`, the matter must be gone. */
void waits(struct world *world, size_t node, const char *cause, const char *shown, const char *awaited);
void settled(struct world *world);
/* Like `waits`, where no story can bring about what is awaited, such as another release. */
void stays(struct world *world, size_t node, const char *cause, const char *shown, const char *awaited);

/* For the next command: what a person puts in place of a word such as FILE, and the exit code that it ends with. */
void remedy_fill(const char *word, const char *text);
void remedy_exits(int code);
void remedy_needs_a_stop(void);

/* --- for the test itself --- */
void remedies_end(struct world *world); /* checks what still waits, and closes the world; null: forgets a failed story */
bool remedy_tried(const char *cause);
bool remedy_kind_tried(enum matter_kind kind);

/* --- what the stories share --- */
void step(struct world *world, size_t node, const char *line, ...) __attribute__((format(printf, 3, 4))); /* and lets it arrive */
void restart(struct world *world, size_t node);
const char *node_named(const struct world *world, size_t node); /* the first digits of its id, valid for the next three calls */
const char *file_in(const struct world *world, size_t node, const char *name); /* its path, valid for the next three calls */
void file_put(const struct world *world, size_t node, const char *name, const char *text);
/* A world has no web or live process, for which the engine would read the files of tokens and clients. */
void tools_serve(struct world *world, size_t node);
/* a proposes an agreement to b. Returns its id, valid until the next call. */
const char *treaty(struct world *world, const char *title, const char *more);

/* Each story returns its world. */
typedef struct world *story(void);
story story_alerts, story_tasks, story_requests, story_preservation, story_permissions, story_corrections, story_objections,
    story_findings, story_cases, story_hits, story_police_data, story_quarantine;
story story_constituents, story_weak_labels, story_no_path, story_carriers, story_incidents, story_alarm;
story story_agreements, story_signatures, story_introductions, story_new_nodes, story_incomplete_nodes, story_preshared_keys,
    story_required_keys, story_followed_group, story_many_members, story_own_policy, story_places, story_full_lists;
story story_certificates, story_tools, story_filters, story_root_keys, story_clocks, story_backups, story_allowances, story_lists,
    story_damage, story_absent_partner, story_absent_sibling, story_older_sibling, story_theft, story_restore, story_one_way;
story story_late_correction, story_unpinned_members, story_years, story_damaged_store, story_lost_log,
    story_restored_beside_a_sibling, story_restored_unknown, story_restored_admin, story_restored_outbox, story_forked_group,
    story_retired_sender, story_stolen_rights, story_two_histories, story_two_chains, story_surge;

#endif
