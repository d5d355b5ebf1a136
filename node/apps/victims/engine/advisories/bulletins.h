/* bulletins: the team's own words to its constituents. A bulletin is an alert that stays in the agency, so it is recalled, erased
   and copied to siblings like any object (formats/affected/advice_objects.h). Its *audience* is a rule, which is evaluated whenever
   a constituent opens its page: a host that the next scan finds brings the text with it.

   The mail goes once. The node that mails *plans* it when its hook first asks: it notes each constituent of the audience in a row,
   which then has the fate of the mail and the first visit. The agency's nodes share which bulletins are mailed, so one that takes
   over repeats none of those, and makes up for the others.

   This file: the table of the stored bulletins, without their words. bulletin_send.c writes one, and bulletin_list.c lists them. */
#ifndef NODE_BULLETINS_H
#define NODE_BULLETINS_H

#include "node/apps/victims/engine/advisories/exposure.h"
#include "node/apps/victims/requests.h"
#include "node/engine/base/policy/constituents.h"

#define BULLETINS_MAX  1000
#define AUDIENCE_BYTES (CONSTITUENT_NAME_BYTES_MAX + 16)

struct readership {
    enum { AUDIENCE_ALL, AUDIENCE_SECTOR, AUDIENCE_ONE, AUDIENCE_AFFECTED } kind;
    uint64_t number; /* the constituent_id of the sector; the constituent's serial, which a later one of its name does not have */
    struct problem_name problem;
};
/* Reads the stored form: "sector:all", "sector:NAME", "serial:HEX" or "affected:PROBLEM". */
bool readership_read(struct readership *out, struct bytes text) MUST_USE;
/* `tally`: of an AUDIENCE_AFFECTED, which is mailed only to those whose hosts are open. */
bool readership_mails(const struct readership *audience, const struct host_tally *tally, const struct constituent *row);
/* Mail is not encrypted, and whom it reaches tells who is affected. So only some bulletins' words go into it. */
static inline bool bulletin_mails_text(const struct readership *audience, enum tlp tlp) {
    return tlp <= TLP_GREEN && audience->kind <= AUDIENCE_SECTOR;
}

struct bulletin_row {
    char id[ITEM_ID_BYTES_MAX + 1], audience[AUDIENCE_BYTES];
    uint64_t sent_ms, until_ms;
    bool urgent;
    bool planned;
    bool elsewhere; /* another node has mailed it, and has the rows */
};
SCHEMA_FOR(bulletin_row);

struct bulletin_told {
    uint64_t id;              /* the constituent's */
    uint64_t contacts;        /* a keyed hash of its contacts when the mail was planned; 0: it was not in the audience then */
    uint64_t pending, failed; /* a bit for each contact that has not had the mail; whose last one was refused */
    uint64_t mailed_ms, opened_ms;
    uint64_t pass; /* the hook's run that has tried it last; not stored */
};

struct bulletin {
    uint64_t key; /* a keyed hash of its id */
    struct bulletin_row row;
    struct readership audience;
    struct hashtable told;
    size_t pending, failed; /* how many of those rows have such bits */
    struct buf fresh;       /* the ids of the constituents that no run has tried yet */
    bool announced;         /* the hook has been told to run */
};

struct bulletins {
    struct hashtable table;
    uint64_t sweep_ms; /* monotonic time of a look for those that have ended; 0: none is due */
    uint64_t counting; /* the key of the bulletin whose audience `tally` counts */
    struct host_tally tally;
};
MODULE_STATE(bulletins);

enum err bulletins_load(struct engine *engine);
void bulletins_free(struct engine *engine);
void bulletins_work(struct engine *engine);
void bulletins_arrived(struct engine *engine, struct store_batch *batch, const struct arrived *object);
void bulletins_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *object);

struct bulletin *bulletin_find(const struct engine *engine, struct bytes id); /* null: there is none */
/* Appends a pointer to each, the newest first. */
void bulletins_sorted(struct buf *out, const struct engine *engine);

struct bulletin_text {
    struct bytes text; /* in `room` */
    enum tlp tlp;
    uint64_t modified_ms;
    struct secrecy secrecy;
    uint8_t room[BULLETIN_TEXT_BYTES_MAX + 1];
};
/* Its current version. ERR_NOT_FOUND: it has ended. Views end. */
enum err bulletin_read(struct bulletin_text *out, struct engine *engine, const struct bulletin *bulletin);

/* Visits the bulletins for a constituent's page, the newest first, and if it `opens` them, notes that. */
typedef void bulletin_visit(void *context, const struct bulletin *bulletin, const struct bulletin_text *words);
enum err bulletins_show(struct engine *engine, const struct constituent *row, bool opens, bulletin_visit *visit, void *context);

/* --- for the node that mails --- */

/* Does a bounded piece of planning. *more: call it again. */
enum err bulletins_plan(struct engine *engine, bool *more);
/* Takes the next constituent that no run has tried, of an urgent bulletin first. Null: there is none. */
struct bulletin *bulletins_fresh(struct engine *engine, uint64_t *constituent);
void bulletin_told_set(struct store_batch *batch, struct bulletin *bulletin, struct bulletin_told *told, struct bulletin_told now);
/* A corrected contact gets the mail only if none has had it. `row` is null if the constituent was removed. */
void bulletin_told_follow(struct engine *engine, struct bulletin *bulletin, struct bulletin_told *told,
                          const struct constituent *row);
/* Call at the end of a run. */
void bulletins_mailed(struct engine *engine);

#endif
