/* hook_rows: the values of a file hook, kept in memory from one write to the next.

   A file for firewalls and resolvers is written whole, because they load it whole. But the hook need not request, unseal, check and
   sort all objects each time one arrives. It keeps the values that it wrote (node/export/export_table.h) and requests only the
   objects added and withdrawn since then, as every consumer does (node/engine/serving/query/fetch.h). It reloads everything
   - when the process starts, when an operator requests it (`comity hook run`), and once an hour;
   - when the engine reports that less may be shown (a reset), or that the terms changed: policy, agencies and their names, groups,
     subscription;
   - when a date in an IEP policy or of a group changes a decision. A filter on `age` can change at any time, so it is applied to
     all objects each time an object arrives or is withdrawn;
   - when the version in the table was withdrawn and the node has another version or another agency's copy: only the engine knows
     which one now counts;
   - for objects of agencies that are no longer pinned and share one name;
   - after any error.

   An indicator that comes into force or expires between writes costs one more write at that time and no request, because the table
   holds it throughout (table.turns_ms).

   The table is never on disk: a withdrawn object leaves memory at once, and leaves the file with the next write.

   Formats that carry objects (stix, jsonl, misp, misp-feed) are requested in full each time. They consist of the authors' texts,
   which are ten times as large, and tools that need a change within seconds rarely load them; such tools read the feeds. */
#ifndef NODE_HOOK_ROWS_H
#define NODE_HOOK_ROWS_H

#include "node/export/export_table.h"
#include "node/hook/hook_state.h"

struct hook_rows {
    struct hook_work *work;
    struct export_options options; /* only the options that select values */
    struct export_table table;
    struct fetch_position at;
    uint64_t terms;
    uint64_t until_ms;  /* wall time: it counts no longer from then on; 1: nor when anything came or went; 0: for ever */
    uint64_t filled_ms; /* monotonic: when it began from the start */
    bool filled;
    bool anew;  /* found while it was brought up to date: it has to begin from the start */
    bool begun; /* terms and until_ms are of a page of this round */
};

/* Can a hook of this format keep what it wrote? */
static inline bool hook_rows_can(const struct export_format *format) { return format->row != NULL; }
void hook_rows_init(struct hook_rows *rows, struct hook_work *work);
void hook_rows_free(struct hook_rows *rows);
/* Brings it up to date; from the start when `whole`. table.changed tells whether anything came, went, came into force or ended. ERR_CLOSED: the process is to end; others with
   `why`. */
enum err hook_rows_refresh(struct hook_rows *rows, bool whole, char why[static HOOK_WHY_BYTES]) MUST_USE;
/* When it is to be brought up to date although there is no news (monotonic). */
uint64_t hook_rows_due_ms(const struct hook_rows *rows);

#endif
