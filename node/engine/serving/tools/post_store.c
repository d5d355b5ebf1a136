#include "node/engine/serving/tools/post_store.h"

#include "gossip/codec/schema_table.h"
#include "node/control/requests_processes.h"
#include "node/engine/base/ledger/person_data.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/ledger/ledger.h"

#include <stdlib.h>
#include <string.h>

/* In meta, as "secret/post/UUID". */
struct kept_post {
    uint64_t asked_ms;
    struct bytes who, document; /* the user's name */
};
SCHEMA_FOR(kept_post);
LAYOUT(kept_post, U64(asked_ms), BIN8(who), REST(document));

/* Limit on the erased subjects kept for posts in progress. Beyond it, those posts report no individual objects. */
#define ERASED_BYTES_MAX (1024 * 1024)
#define AHEAD_MS         (24ull * 3600 * 1000) /* documents expire even if the clock was set back */

static struct post_store_row *row_of(struct post_store *kept, const char *id) {
    for (size_t i = 0; i < kept->count; i++)
        if (strcmp(kept->rows[i].id, id) == 0) return &kept->rows[i];
    return NULL;
}

/* Returns the row with this id, and creates it if necessary. Null: there is no room. */
static struct post_store_row *row_place(struct post_store *kept, const char *id, size_t bytes) {
    struct post_store_row *row = row_of(kept, id);
    uint64_t before = row ? row->bytes : 0;
    if (kept->bytes - before + bytes > CONTROL_KEPT_ALL_MAX || (!row && kept->count == CONTROL_KEPT_MAX)) return NULL;
    if (!kept->rows) kept->rows = calloc(CONTROL_KEPT_MAX, sizeof *kept->rows);
    if (!kept->rows) return NULL;
    if (!row) {
        row = &kept->rows[kept->count++];
        *row = (struct post_store_row){0};
        memcpy(row->id, id, strlen(id) + 1);
    }
    kept->bytes += bytes - before;
    row->bytes = (uint32_t)bytes;
    return row;
}

static bool row_load(void *context, const struct stored_row *stored) {
    struct post_store *kept = context;
    const char *id = stored->text;
    struct kept_post post;
    if (!kept_post_read(&post, stored->value) || !uuid_valid(bytes_of_text(id))) return true;
    struct post_store_row *row = row_place(kept, id, stored->value.size);
    if (row) row->asked_ms = post.asked_ms;
    return row != NULL;
}

enum err post_store_load(struct engine *engine) {
    return rows_each(engine->store, ROW_RANGE(ROW_POST_STATUS), row_load, post_store_of(engine));
}

void post_store_free(struct engine *engine) {
    free(post_store_of(engine)->rows);
    buf_free(&post_store_of(engine)->erased);
    *post_store_of(engine) = (struct post_store){0};
}

/* --- posts in progress --- */

static void row_open(struct post_store *kept, struct post_store_row *row) {
    row->open = true, row->mute = false;
    row->erased_from = kept->erased.size;
    kept->open_count++;
}

static void row_close(struct post_store *kept, struct post_store_row *row) {
    if (!row->open) return;
    row->open = false;
    if (--kept->open_count == 0) buf_clear(&kept->erased);
}

void post_store_forget(struct engine *engine, uint64_t now_ms) {
    struct post_store *kept = post_store_of(engine);
    struct store_batch *batch = NULL;
    for (size_t i = kept->count; i-- > 0;) {
        uint64_t asked_ms = kept->rows[i].asked_ms;
        if (asked_ms < now_ms + AHEAD_MS && (asked_ms > now_ms || now_ms - asked_ms < CONTROL_KEPT_MS)) continue;
        if (!batch) batch = store_batch_new(engine->store);
        rows_drop(batch, ROW_KEY(ROW_POST_STATUS, kept->rows[i].id));
        kept->bytes -= kept->rows[i].bytes;
        row_close(kept, &kept->rows[i]);
        kept->rows[i] = kept->rows[--kept->count];
    }
    if (batch) store_commit(engine->store, batch, 0);
}

/* --- erasing --- */

/* Writes a stored document without the subject's rows. ERR_NOT_FOUND: the document is unchanged. */
static enum err document_without(struct buf *out, struct bytes value, const struct post_subject *subject, uint64_t *rows) {
    struct kept_post post;
    if (!kept_post_read(&post, value)) return ERR_NOT_FOUND;
    buf_put_raw(out, value.data, value.size - post.document.size);
    *rows = post_status_without(out, post.document, subject);
    return *rows == 0 ? ERR_NOT_FOUND : buf_result(out);
}

/* Records the erased subject for the posts in progress. */
static void subject_note(struct post_store *kept, const struct post_subject *subject) {
    struct buf *erased = &kept->erased;
    size_t before = erased->size;
    if (kept->open_count == 0) return;
    (void)post_subject_write(erased, subject);
    if (!erased->failed && erased->size <= ERASED_BYTES_MAX) return;
    for (size_t i = 0; i < kept->count; i++) kept->rows[i].mute |= kept->rows[i].open;
    erased->size = before;
    erased->failed = erased->memory_failed = false;
}

/* Writes the result of a post, without the subjects erased since the post began. */
static void final_write(struct post_store *kept, const struct post_store_row *row, struct bytes document, struct buf *out) {
    struct pack_reader in = pack_reader_of(bytes_of(kept->erased.data + row->erased_from, kept->erased.size - row->erased_from));
    struct post_subject subject;
    struct post_status status;
    buf_put(out, document);
    while (in.cursor.left > 0 && schema_next(&subject, post_subject_schema(), &in)) {
        struct buf less = {0};
        if (post_status_without(&less, bytes_of_buf(out), &subject) > 0) {
            buf_free(out);
            *out = less;
        } else {
            buf_free(&less);
        }
    }
    bool muted = row->mute || pack_done(&in) != OK;
    if (!muted || !post_status_read(&status, document)) return;
    status.rows = (struct schema_list){0};
    buf_clear(out);
    post_status_write(out, &status);
}

enum err post_store_erase(struct engine *engine, struct store_batch *batch, const struct post_subject *subject, uint64_t *rows) {
    struct post_store *kept = post_store_of(engine);
    struct buf value = {0}, changed = {0};
    enum err err = OK;
    *rows = 0;
    subject_note(kept, subject);
    for (size_t i = 0; i < kept->count && err == OK; i++) {
        uint64_t gone = 0;
        const struct row_key key = ROW_KEY(ROW_POST_STATUS, kept->rows[i].id);
        buf_clear(&value), buf_clear(&changed);
        err = rows_need(engine->store, key, &value);
        if (err == OK) err = document_without(&changed, bytes_of_buf(&value), subject, &gone);
        if (err == OK) {
            rows_put(batch, key, bytes_of_buf(&changed));
            kept->bytes -= kept->rows[i].bytes - changed.size;
            kept->rows[i].bytes = (uint32_t)changed.size;
            *rows += gone;
        }
        if (err == ERR_NOT_FOUND) err = OK;
    }
    rows_scrub(batch, ROW_POST_STATUS, ROW_POST_STATUS); /* also covers documents that have already expired */
    buf_free(&value), buf_free(&changed);
    return err;
}

/* --- requests --- */

static bool text_take(char *out, size_t size, struct bytes text) {
    if (text.size == 0 || text.size >= size || memchr(text.data, 0, text.size)) return false;
    memcpy(out, text.data, text.size);
    out[text.size] = 0;
    return true;
}

static enum err number_take(struct client *client, char id[static UUID_CHARS + 1], struct bytes number) {
    bool good = uuid_valid(number) && text_take(id, UUID_CHARS + 1, number);
    return good ? OK : server_refuse_as(client, ERR_FORMAT, "question.malformed");
}

static bool document_put(struct engine *engine, const char *id, struct bytes value, uint64_t ticket) {
    struct store_batch *batch = store_batch_new(engine->store);
    rows_put(batch, ROW_KEY(ROW_POST_STATUS, id), value);
    store_commit(engine->store, batch, ticket_of(TICKET_LEDGER, ticket));
    return true;
}

enum err post_store_put(struct engine *engine, struct client *client, const struct frame *frame) {
    char id[UUID_CHARS + 1];
    struct ask_keep asked = *(const struct ask_keep *)frame->record;
    struct buf value = {0}, final = {0};
    enum err err = number_take(client, id, asked.number);
    if (err != OK) return err;
    struct post_store_row *before = row_of(post_store_of(engine), id);
    if (before && before->open) {
        final_write(post_store_of(engine), before, asked.document, &final);
        asked.document = bytes_of_buf(&final);
        row_close(post_store_of(engine), before);
    }
    (void)kept_post_write(&value, &(struct kept_post){asked.asked_ms, asked.who, asked.document});
    struct post_store_row *row = value.failed || final.failed ? NULL : row_place(post_store_of(engine), id, value.size);
    if (row && !before) row_open(post_store_of(engine), row);
    if (!row) {
        err = server_refuse_as(client, ERR_FULL, "post.too-many", WITH(most, CONTROL_KEPT_MAX));
    } else {
        row->asked_ms = asked.asked_ms;
        post_waiting_of(client)->ticket = ++ledger_of(engine)->tickets;
        server_later(client, frame->tag, NULL);
        if (!document_put(engine, id, bytes_of_buf(&value), post_waiting_of(client)->ticket))
            engine_fail(engine, "out of memory for the status of a post");
    }
    buf_free(&final);
    buf_free(&value);
    return err;
}

void post_store_stored(struct engine *engine, uint64_t ticket) {
    if (ticket_owner(ticket) != TICKET_LEDGER) return;
    for (size_t i = 0; i < CONTROL_CLIENTS_MAX; i++) {
        struct client *client = &engine->clients[i];
        if (!client->used || post_waiting_of(client)->ticket == 0 || post_waiting_of(client)->ticket > ticket_number(ticket))
            continue;
        (void)server_counts(client, client->tag, NULL, 0);
        post_waiting_of(client)->ticket = 0;
    }
}

enum err post_store_get(struct engine *engine, struct client *client, const struct frame *frame) {
    char id[UUID_CHARS + 1];
    struct ask_kept asked = *(const struct ask_kept *)frame->record;
    struct kept_post post;
    struct buf value = {0};
    enum err err = number_take(client, id, asked.number);
    if (err != OK) return err;
    if (client->principal.role == BY_TOKEN) asked.who = bytes_of_text(client->principal.name);
    bool found = false;
    if (row_of(post_store_of(engine), id)) err = rows_get(engine->store, ROW_KEY(ROW_POST_STATUS, id), &value, &found);
    if (err != OK)
        err = server_refuse_as(client, err, "post.unreadable", WITH(why, err_text(err)));
    else if (found && kept_post_read(&post, bytes_of_buf(&value)) && bytes_equal(post.who, asked.who))
        (void)server_bytes(client, FRAME_ANSWER_KEPT, frame->tag, post.document);
    else
        err = server_refuse_as(client, ERR_NOT_FOUND, "post.unknown");
    buf_free(&value);
    return err;
}

enum err post_store_person(struct person_query *query) {
    if (!query->eraser) return OK;
    struct buf values = {};
    uint64_t rows = 0;
    const struct post_subject subject = {observables_list(&values, query->asked.list, query->asked.count), query->erased_ids};
    const enum err err = values.failed ? ERR_MEMORY : post_store_erase(query->engine, query->batch, &subject, &rows);
    query->unlisted += rows;
    buf_free(&values);
    return err;
}
