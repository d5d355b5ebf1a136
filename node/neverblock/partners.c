#include "node/neverblock/partners.h"

#include "gossip/codec/schema_table.h"
#include "node/formats/values/observable.h"

#include <stdio.h>
#include <stdlib.h>

#define HOST_BYTES 256

/* Strips scheme, brackets and port from "tcp://[2001:db8::1]:7447" or "192.0.2.1:50312". */
static bool host_of(char out[static HOST_BYTES], const char *endpoint) {
    const char *scheme = strstr(endpoint, "://"), *host = scheme ? scheme + 3 : endpoint, *end = host + strlen(host);
    const char *first = strchr(host, ':'), *last = strrchr(host, ':');
    if (*host == '[') {
        end = strchr(host++, ']');
        if (!end) return false;
    } else if (first && first == last) {
        end = first;
    }
    if (end == host || end - host >= HOST_BYTES) return false;
    memcpy(out, host, (size_t)(end - host));
    out[end - host] = 0;
    return true;
}

struct observable partners_value(const struct partners *partners, size_t index) {
    const struct partner_row *row = &partners->rows[index];
    return (struct observable){(enum observable_kind)row->kind, bytes_of(row->value, row->size)};
}

static bool row_add(struct partners *partners, struct observable value, uint64_t seen_ms) {
    if (!partners->rows) partners->rows = calloc(PARTNERS_MAX, sizeof *partners->rows);
    if (!partners->rows || partners->count == PARTNERS_MAX || value.value.size > PARTNERS_VALUE_BYTES) return false;
    struct partner_row *row = &partners->rows[partners->count++];
    *row = (struct partner_row){.seen_ms = seen_ms, .kind = (uint8_t)value.kind, .size = (uint8_t)value.value.size};
    memcpy(row->value, value.value.data, value.value.size);
    partners->changed = true;
    return true;
}

bool partners_note(struct partners *partners, const char *endpoint, uint64_t now_ms) {
    char host[HOST_BYTES];
    struct arena arena = {0};
    struct observable value;
    const char *reason;
    bool fresh = false;
    if (!host_of(host, endpoint) || (!strchr(host, '.') && !strchr(host, ':'))) return false;
    if (observable_of_list(&value, bytes_of_text(host), &arena, &reason) == OK &&
        (value.kind == OBSERVABLE_DOMAIN || value.kind == OBSERVABLE_IPV4 || value.kind == OBSERVABLE_IPV6)) {
        size_t at = 0;
        while (at < partners->count &&
               (partners->rows[at].kind != value.kind || !bytes_equal(partners_value(partners, at).value, value.value)))
            at++;
        if (at < partners->count)
            partners->rows[at].seen_ms = now_ms;
        else
            fresh = row_add(partners, value, now_ms);
    }
    arena_free(&arena);
    return fresh;
}

void partners_expire(struct partners *partners, uint64_t now_ms, void (*gone)(void *context, struct observable value),
                     void *context) {
    size_t kept = 0;
    for (size_t i = 0; i < partners->count; i++) {
        if (partners->rows[i].seen_ms + PARTNERS_KEPT_MS > now_ms) {
            partners->rows[kept++] = partners->rows[i];
            continue;
        }
        if (gone) gone(context, partners_value(partners, i));
        partners->changed = true;
    }
    partners->count = kept;
}

enum err partners_finish(struct partners *partners) {
    struct lists_writer writer = {0};
    struct lists *made = NULL;
    if (!partners->changed) return OK;
    lists_write_list(&writer, &(struct lists_about){.name = PARTNERS_LIST, .refuses = true});
    for (size_t i = 0; i < partners->count; i++) lists_write_entry(&writer, LISTS_EXACT, partners_value(partners, i));
    enum err err = lists_write_end(&writer);
    if (err == OK) err = lists_read(&made, bytes_of_buf(&writer.out));
    buf_free(&writer.out);
    if (err != OK) return err;
    lists_free(partners->lists);
    partners->lists = made;
    partners->changed = false;
    return OK;
}

void partners_free(struct partners *partners) {
    lists_free(partners->lists);
    free(partners->rows);
    *partners = (struct partners){0};
}

/* The stored form of one partner's host, with the time when it was last linked. These records are stored one after another. */
struct partner_kept {
    uint64_t seen_ms;
    struct observable value;
};
SCHEMA_FOR(partner_kept);
LAYOUT(partner_kept, U64(seen_ms), U8(value.kind), BIN8(value.value));

void partners_write(struct buf *out, const struct partners *partners) {
    for (size_t i = 0; i < partners->count; i++)
        (void)partner_kept_write(out, &(struct partner_kept){partners->rows[i].seen_ms, partners_value(partners, i)});
}

enum err partners_read(struct partners *out, struct bytes value) {
    struct pack_reader in = pack_reader_of(value);
    struct partner_kept row;
    while (in.cursor.left > 0) {
        if (!schema_next(&row, partner_kept_schema(), &in) || !observable_valid(row.value)) return ERR_CORRUPT;
        if (!row_add(out, row.value, row.seen_ms)) return ERR_LIMIT;
    }
    return OK;
}
