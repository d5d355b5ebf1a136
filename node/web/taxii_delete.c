/* taxii_delete: DELETE of an object, or of some of its versions (TAXII 2.1, 5.7). Versions that this node published are recalled
   from every reader.

   A DELETE recalls only versions that a GET of the same collection shows to the same token. An unsupported filter is refused,
   because ignoring it would delete more than the client meant. */
#include "node/control/protocol.h"
#include "node/web/taxii_media.h"
#include "node/web/taxii_versions.h"
#include "node/web/web_state.h"
#include "node/control/requests_objects.h"
#include "node/control/requests_publish.h"
#include "node/engine/holdings/objects/recall_text.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

struct deletion {
    struct taxii_filter wanted, scan;
    struct taxii_copy copies[CONTROL_RECALL_COPIES_MAX];
    size_t count;
    uint64_t cursors[CONTROL_RECALL_COPIES_MAX];
    size_t cursor_count;
    enum err err;
    char why[300];
};

static enum MHD_Result on_argument(void *context, enum MHD_ValueKind kind, const char *key, const char *value) {
    struct deletion *deletion = context;
    (void)kind;
    deletion->err = taxii_filter_add_delete(&deletion->wanted, key, value, deletion->why);
    return deletion->err == OK ? MHD_YES : MHD_NO;
}

static bool on_copy(void *context, const struct web_record *record) {
    struct deletion *deletion = context;
    if (deletion->count == CONTROL_RECALL_COPIES_MAX) return false;
    struct taxii_copy *copy = &deletion->copies[deletion->count++];
    *copy = (struct taxii_copy){.cursor = record->cursor, .modified_us = web_facts_version_us(&record->facts)};
    snprintf(copy->author, sizeof copy->author, "%.*s", (int)record->author.size, (const char *)record->author.data);
    return true;
}

/* Finds all stored copies of the object with this id that the TAXII collection shows, asking the engine page by page. */
static enum err copies_find(struct web_request *request, const char *id, const struct web_collection *collection,
                            struct deletion *deletion) {
    struct taxii_filter *scan = &deletion->scan;
    struct told_page_end end = {.more = true};
    taxii_filter_init(scan);
    scan->chosen_later = true;
    scan->specs = deletion->wanted.specs;
    scan->user = &request->user;
    scan->id_count = 1;
    snprintf(scan->ids[0], sizeof scan->ids[0], "%s", id);
    enum err err = taxii_collection_scope(request, collection, &scan->scope);
    while (err == OK && end.more && deletion->count < CONTROL_RECALL_COPIES_MAX) {
        err = web_page(request->web, scan, collection->labels, on_copy, deletion, &end);
        scan->position = end.after;
    }
    return err;
}

/* Selects the stored copies to recall: all copies of each version that the DELETE names, because the next GET would show a version
   if one copy remained. */
static void copies_choose(struct deletion *deletion) {
    taxii_versions_choose(deletion->copies, deletion->count, &deletion->wanted, false);
    for (size_t i = 0; i < deletion->count; i++) {
        const struct taxii_copy *copy = &deletion->copies[i];
        bool matches = copy->chosen;
        for (size_t k = 0; k < deletion->count && !matches; k++) {
            const struct taxii_copy *other = &deletion->copies[k];
            matches = other->chosen && other->modified_us == copy->modified_us && strcmp(other->author, copy->author) == 0;
        }
        if (matches) deletion->cursors[deletion->cursor_count++] = copy->cursor;
    }
}

/* Recalls the chosen items. ERR_DENIED: they belong to another agency; deletion->why has the message. */
static enum err recall(struct web_request *request, const char *id, struct deletion *deletion) {
    SCOPED struct buf ids = {0}, cursors = {0};
    struct link_end end = {0};
    pack_write_str(&ids, asked_text(id));
    for (size_t i = 0; i < deletion->cursor_count; i++) pack_write_uint(&cursors, deletion->cursors[i]);
    const struct ask_recall ask = {.cause = RECALL_BY_AUTHOR | CONTROL_RECALL_SINGLE,
                                   .reason = bytes_of_text("DELETE"),
                                   .ids = {1, bytes_of_buf(&ids)},
                                   .cursors = {(uint32_t)deletion->cursor_count, bytes_of_buf(&cursors)}};
    const struct link_question *question = QUESTION_OF(RECALL, ask_recall, &ask, .part = link_document);
    enum err err = ids.failed || cursors.failed ? ERR_MEMORY : web_ask(request->web, &request->user.proof, question, &end, NULL);
    if (end.why[0]) snprintf(deletion->why, sizeof deletion->why, "%.280s", end.why);
    return err;
}

static enum MHD_Result erase(struct web_request *request, const char *id, const struct web_collection *collection,
                             struct deletion *deletion) {
    snprintf(deletion->why, sizeof deletion->why, "The node does not answer at this moment");
    enum err err = copies_find(request, id, collection, deletion);
    copies_choose(deletion);
    if (err == OK && deletion->cursor_count == 0)
        return web_error(request, MHD_HTTP_NOT_FOUND, "There is no such object, or no such version of it, in this collection");
    if (err == OK) err = recall(request, id, deletion);
    if (err != OK)
        return web_error(request, err == ERR_DENIED ? MHD_HTTP_FORBIDDEN : MHD_HTTP_SERVICE_UNAVAILABLE, "%s", deletion->why);
    struct web_answer answer = {.status = MHD_HTTP_OK, .type = TAXII_MEDIA};
    return web_answer(request, &answer);
}

enum MHD_Result taxii_delete(struct web_request *request, const struct web_collection *collection, const char *id) {
    if (!request->user.token.write) return web_error(request, MHD_HTTP_FORBIDDEN, "This token may not write");
    if (!request->user.token.read)
        return web_error(request, MHD_HTTP_FORBIDDEN, "This token may not read: deleting needs --read and --write");
    if (!collection->writes)
        return web_error(request, MHD_HTTP_FORBIDDEN, "This token may not write to this collection: nothing is deleted from it");
    struct deletion *deletion = calloc(1, sizeof *deletion);
    if (!deletion) return MHD_NO;
    taxii_filter_init(&deletion->wanted);
    MHD_get_connection_values(request->connection, MHD_GET_ARGUMENT_KIND, on_argument, deletion);
    if (deletion->wanted.versions == 0 && deletion->wanted.moment_count == 0) deletion->wanted.all_versions = true;
    enum MHD_Result result = deletion->err != OK
                                 ? web_error(request, MHD_HTTP_BAD_REQUEST, "%s; nothing was deleted", deletion->why)
                                 : erase(request, id, collection, deletion);
    free(deletion);
    return result;
}
