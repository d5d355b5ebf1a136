#include "node/engine/holdings/blocking/neverblock_edition.h"

#include "node/base/dir.h"
#include "node/engine/holdings/blocking/neverblock.h"
#include "node/engine/holdings/blocking/verdicts.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/neverblock/collect.h"
#include "node/neverblock/front_ends.h"
#include "node/neverblock/lists_edit.h"

#include <stdio.h>
#include <string.h>

#define TURN_CLAIMS 4096
#define WAITS       ", so it waits for you. If it is right: `comity fetch now %.64s --recall-missing`"

/* --- the file of all fetched lists --- */

static bool is_other(void *name, const struct lists_about *list, enum lists_match match, struct observable value) {
    (void)match;
    (void)value;
    return strcmp(list->name, name) != 0;
}

/* `edition`: null to remove the list. */
static enum err fetched_write(struct engine *engine, const struct lists *before, const char *name, const struct lists *edition) {
    struct lists_writer writer = {0};
    struct lists *joined = NULL;
    SCOPED struct buf all = {0};
    lists_copy(&writer, before, is_other, (void *)(uintptr_t)name);
    enum err err = lists_write_end(&writer);
    if (edition) { /* it has to fit beside all other lists */
        struct lists_writer others = {0};
        lists_copy(&others, neverblock_of(engine)->lists, is_other, (void *)(uintptr_t)name);
        if (err == OK) err = lists_write_end(&others);
        all = others.out;
        lists_append(&all, lists_compact(edition));
        lists_append(&writer.out, lists_compact(edition));
        if (err == OK) err = all.failed || writer.out.failed ? ERR_TOO_BIG : lists_read(&joined, bytes_of_buf(&all));
    }
    if (err == OK && !(before && bytes_equal(lists_compact(before), bytes_of_buf(&writer.out))))
        err = dir_write(engine->settings.dir, COLLECT_FETCHED, bytes_of_buf(&writer.out), 0600);
    lists_free(joined);
    buf_free(&writer.out);
    neverblock_fresh(engine);
    return err;
}

enum err neverblock_fetched_remove(struct engine *engine, const char *name) {
    struct lists *before;
    enum err err = neverblock_file_read(&before, engine, COLLECT_FETCHED);
    if (err == OK) err = fetched_write(engine, before, name, NULL);
    lists_free(before);
    return err == ERR_NOT_FOUND ? OK : err;
}

/* --- an edition --- */

void neverblock_edition_drop(struct engine *engine) {
    struct neverblock_edition *edition = neverblock_edition_of(engine);
    lists_free(edition->offered);
    hashtable_free(&edition->lifted);
    claims_free(&edition->claims);
    *edition = (struct neverblock_edition){0};
}

static void entry_take(void *writer, const struct lists_about *list, enum lists_match match, struct observable value) {
    (void)list;
    if (match == LISTS_EXACT || match == LISTS_BELOW || match == LISTS_TREE)
        lists_write_entry(writer, match == LISTS_TREE ? match : LISTS_EXACT, value);
}

bool neverblock_edition_begin(struct engine *engine, const char *name, bool certain, char error[static FETCHER_ERROR_BYTES]) {
    struct lists_about about = {.refuses = true};
    struct lists_writer writer = {0};
    struct lists *given;
    neverblock_edition_drop(engine);
    neverblock_edition_of(engine)->certain = certain;
    snprintf(about.name, sizeof about.name, "%s", name);
    enum err err = neverblock_file_read(&given, engine, COLLECT_OFFERED);
    (void)!dir_remove(engine->settings.dir, COLLECT_OFFERED);
    const struct lists_about *front_ends = front_ends_find(given);
    if (front_ends && strcmp(name, FRONT_ENDS) == 0) memcpy(about.date, front_ends->date, sizeof about.date);
    lists_write_list(&writer, &about);
    if (err == OK) lists_each(given, entry_take, &writer);
    if (err == OK) err = lists_write_end(&writer);
    if (err == OK) err = lists_read(&neverblock_edition_of(engine)->offered, bytes_of_buf(&writer.out));
    if (err != OK) snprintf(error, FETCHER_ERROR_BYTES, "the list cannot be read: %s", err_text(err));
    lists_free(given);
    buf_free(&writer.out);
    return err == OK;
}

static void claim_count(struct verdict_reader *reader, struct neverblock_edition *edition) {
    const struct item *item = &edition->claims.view.item;
    uint8_t reasons[ITEM_OBSERVABLES_MAX];
    bool any = false;
    for (size_t i = 0; i < item->observable_count; i++)
        any |= lists_judge(edition->offered, item->observables[i]).word == LISTS_STOPPED;
    if (!any || !claims_stands(&edition->claims, reader->engine)) return;
    if (!verdict_weigh(reader, &edition->claims.view, &edition->claims.claim, reasons)) return;
    for (size_t i = 0; i < item->observable_count; i++)
        if (reasons[i] == VERDICT_REPORTED && lists_judge(edition->offered, item->observables[i]).word == LISTS_STOPPED)
            edition->failed |= hashtable_note(&edition->lifted, claim_key(reader->engine, item->observables[i])) == ERR_MEMORY;
}

static enum err lifts_count(struct engine *engine, struct neverblock_edition *edition) {
    struct claims *claims = &edition->claims;
    struct verdict_reader reader;
    size_t count = 0;
    verdict_reader_at(&reader, engine, POLICY_LOCAL, ~0u, NULL);
    const enum err err = claims_after(claims, engine, edition->at);
    for (; count < TURN_CLAIMS && claims_next(claims); count++) claim_count(&reader, edition);
    edition->at = count < TURN_CLAIMS ? claims->last : claims->view.cursor;
    return edition->failed ? ERR_MEMORY : err;
}

static uint32_t entries_of(const struct lists *lists, const char *name) {
    for (size_t i = 0; i < lists_count(lists); i++)
        if (strcmp(lists_about(lists, i)->name, name) == 0) return lists_about(lists, i)->entries;
    return 0;
}

static enum err edition_decide(struct engine *engine, const struct neverblock_edition *edition, char *error) {
    const struct lists_about *about = lists_about(edition->offered, 0);
    struct lists *before;
    (void)neverblock_file_read(&before, engine, COLLECT_FETCHED); /* what a damaged file had comes with the next editions */
    /* A dated edition of the front ends replaces the installed lists, so it is measured against what is in force. */
    const struct lists *replaced = lists_date_ms(about) != 0 ? neverblock_of(engine)->lists : nullptr;
    const struct lists *last = replaced ? replaced : before;
    const uint64_t breadth = lists_breadth(last, about->name) + lists_breadth(replaced, FRONT_ENDS_PLATFORMS);
    const uint32_t entries = entries_of(last, about->name) + entries_of(replaced, FRONT_ENDS_PLATFORMS);
    if (edition->certain)
        error[0] = 0;
    else if (edition->lifted.count > NEVERBLOCK_LIFTS_MAX)
        snprintf(error, FETCHER_ERROR_BYTES, "this edition would lift more than %d blocks" WAITS, NEVERBLOCK_LIFTS_MAX,
                 about->name);
    else if (lists_breadth(edition->offered, NULL) >= breadth + LISTS_VAST)
        snprintf(error, FETCHER_ERROR_BYTES, "this edition would protect a large part of the internet" WAITS, about->name);
    else if (about->entries == 0 || about->entries < entries / 2)
        snprintf(error, FETCHER_ERROR_BYTES, "this edition has few or no names and addresses left" WAITS, about->name);
    const enum err err = error[0] ? OK : fetched_write(engine, before, about->name, edition->offered);
    lists_free(before);
    return err;
}

bool neverblock_edition_turn(struct engine *engine, char error[static FETCHER_ERROR_BYTES]) {
    struct neverblock_edition *edition = neverblock_edition_of(engine);
    const bool counts = !edition->certain && edition->lifted.count <= NEVERBLOCK_LIFTS_MAX && edition->at < claims_end(engine);
    const enum err err = counts ? lifts_count(engine, edition) : edition_decide(engine, edition, error);
    if (err == OK && counts) return false;
    if (err != OK) snprintf(error, FETCHER_ERROR_BYTES, "the list cannot be put into force: %s", err_text(err));
    neverblock_edition_drop(engine);
    return true;
}
