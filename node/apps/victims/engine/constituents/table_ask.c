/* Listing constituents, and changing one. */
#include "crypto/bisect.h"
#include "node/apps/victims/engine/constituents/links.h"
#include "node/apps/victims/requests.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/engine/base/runtime/answer.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/json/document.h"

#include <stdlib.h>
#include <strings.h>

#define PAGE_BYTES (512 * 1024)

static void row_put(struct buf *out, struct engine *engine, const struct constituent *row) {
    const struct constituent_post *post = constituent_post_find(engine, row->id);
    SCOPED struct buf networks = {0}, asns = {0}, domains = {0}, contact = {0};
    char id[CONSTITUENT_ID_BYTES];
    constituent_id_text(id, row->id);
    constituent_claims_text(&networks, row->claims, ROUTE_IPV4, ROUTE_IPV6);
    constituent_claims_text(&asns, row->claims, ROUTE_AS, ROUTE_AS);
    constituent_claims_text(&domains, row->claims, ROUTE_DOMAIN, ROUTE_DOMAIN);
    constituent_contact_text(&contact, row->contact);
    document_map(out, KEY("id", id), KEY("name", row->name), KEY("sector", row->sector), KEY("contact", bytes_of_buf(&contact)),
                 KEY("language", row->language), KEY("networks", bytes_of_buf(&networks)), KEY("asns", bytes_of_buf(&asns)),
                 KEY("domains", bytes_of_buf(&domains)), KEY("mailed_ms", post ? post->mailed_ms : 0),
                 KEY("mail_failed", (bool)(post && post->failed)));
    out->failed |= networks.failed || asns.failed || domains.failed || contact.failed;
}

/* --- listing --- */

static bool contains(struct bytes text, struct bytes words) {
    for (size_t at = 0; at + words.size <= text.size; at++)
        if (strncasecmp((const char *)text.data + at, (const char *)words.data, words.size) == 0) return true;
    return false;
}

static const struct constituent *owner_of(const struct constituents *table, struct bytes text) {
    struct arena arena = {0};
    struct route_scope scope;
    const struct route_entry *entry = route_scope_read(&scope, text, &arena) ? route_table_at(&table->claims, &scope).entry : NULL;
    arena_free(&arena);
    return entry ? &table->rows[entry->member] : NULL;
}

static int name_order(const void *a, const void *b) {
    const struct bytes one = ((const struct constituent *)a)->name, other = ((const struct constituent *)b)->name;
    const int order = strncasecmp((const char *)one.data, (const char *)other.data, one.size < other.size ? one.size : other.size);
    return order != 0 ? order : (one.size > other.size) - (one.size < other.size);
}

enum err constituents_ask_list(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_constituents *ask = frame->record;
    const struct constituents *table = constituents_of(engine);
    const struct bytes words = ask->search;
    enum err err = constituents_allowed(client);
    const struct constituent *only = ask->name.size > 0 ? constituent_asked(engine, client, ask->name, &err) : NULL;
    if (err != OK) return err;
    const struct constituent *owner = words.size > 0 && table->count > 0 ? owner_of(table, words) : NULL;
    struct constituent *found = calloc(table->count + 1, sizeof *found);
    struct document_rows rows = {0};
    uint64_t count = 0, at = ask->from;
    if (!found) return ERR_MEMORY;
    for (size_t i = 0; i < table->count; i++) {
        const struct constituent row = table->rows[i];
        const bool fits = words.size == 0 || (owner && row.id == owner->id) || contains(row.name, words) ||
                          contains(row.sector, words) || contains(row.contact, words);
        if (only ? row.id == only->id : fits) found[count++] = row;
    }
    qsort(found, count, sizeof *found, name_order);
    for (; at < count && rows.count < (ask->limit != 0 ? ask->limit : CONSTITUENTS_PAGE_MAX) && rows.values.size < PAGE_BYTES;
         at++) {
        row_put(&rows.values, engine, &found[at]);
        rows.count++;
    }
    err = reply(client, frame, KEY("constituents", &rows), KEY("cursor", at < count ? at : 0), KEY("total", count),
                KEY("mailer", constituent_mailer_name(engine)), KEY("off", constituent_mails_off(engine)));
    buf_free(&rows.values);
    free(found);
    return err;
}

/* --- changing --- */

static enum err row_fits(const struct constituents *table, struct client *client, const struct constituent *row) {
    const struct route_table *claims = &table->claims;
    struct route_table own = {};
    if (table->count >= CONSTITUENTS_MAX && !constituents_row(table, row->id))
        return server_refuse_as(client, ERR_LIMIT, "constituent.full", WITH(most, CONSTITUENTS_MAX));
    enum err err = route_table_add_lines(&own, row->claims, 0);
    for (size_t k = 0; err == OK && k < own.count; k++) {
        const struct route_scope *scope = &own.entries[k].scope;
        size_t at = BISECT(i, 0, claims->count, route_scope_compare(&claims->entries[i].scope, scope) < 0);
        for (; err == OK && at < claims->count && route_scope_compare(&claims->entries[at].scope, scope) == 0; at++) {
            const struct constituent *other = &table->rows[claims->entries[at].member];
            if (other->id != row->id) err = constituents_refuse_equal(client, other, row, scope);
        }
    }
    route_table_free(&own);
    return err;
}

enum err constituents_ask_set(struct engine *engine, struct client *client, const struct frame *frame) {
    struct ask_constituent ask = *(const struct ask_constituent *)frame->record;
    struct arena arena = {0};
    struct buf document = {0};
    struct constituent row = {0};
    enum err err = constituents_allowed(client);
    const struct constituent *held = bytes_equal_text(ask.verb, "edit") ? constituent_asked(engine, client, ask.name, &err) : NULL;
    if (held) ask.name = held->name;
    if (err == OK) err = constituent_of_ask(&row, client, &ask, ask.name, &arena);
    if (err == OK && !held && constituent_find(engine, row.id))
        err = server_refuse_as(client, ERR_EXISTS, "constituent.exists", WITH(name, row.name));
    if (err == OK) err = row_fits(constituents_of(engine), client, &row);
    if (err == OK) err = constituent_change(engine, client, row.id, &row);
    SCOPED struct buf more = {};
    document_map(&more, KEY("off", constituent_mails_off(engine)));
    if (err == OK) row_put(&document, engine, &row);
    if (err == OK) document.failed |= document_merge(&document, bytes_of_buf(&more)) != OK;
    arena_free(&arena);
    return err == OK ? server_document(client, frame->tag, &document) : err;
}

enum err constituents_ask_end(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_named *ask = frame->record;
    struct buf document = {0};
    enum err err;
    const struct constituent *held = constituent_asked(engine, client, ask->name, &err);
    if (!held) return err;
    struct constituent row = *held;
    row.unlinked++;
    document_map(&document, KEY("name", row.name));
    err = constituent_change(engine, client, row.id, bytes_equal_text(ask->verb, "remove") ? NULL : &row);
    if (err == OK) return server_document(client, frame->tag, &document);
    buf_free(&document);
    return err;
}
