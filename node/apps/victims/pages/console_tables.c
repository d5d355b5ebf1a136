/* console_tables: the forms that load a table of constituents or of routes, as doors to node/apps/victims/client/table_send.h.

   Fields of both: content (the files in base64url, without padding, a line each; one for constituents); encoding; columns
   (NAME=WORD, a line each); step ("load"; any other only compares). For constituents: removals and joins, as the comparison has
   counted them. For routes: group.

   Response: the answer that table_send.h describes. For a table of constituents with bad cells: {problems: a line each}. */
#include "node/apps/console/web/console_act.h"
#include "node/apps/victims/client/table_send.h"
#include "node/base/texts.h"
#include "node/formats/json/document.h"
#include "node/formats/json/document_map.h"
#include "node/formats/text/foreign.h"
#include "node/web/web_share.h"

#include <stdio.h>
#include <stdlib.h>
#include <sys/param.h>

#define WORD_BYTES 256
#define HEAD_BYTES 8192 /* that tell a text from other files */
#define FILES_MAX  8

struct loading {
    struct console_ask *ask;
    struct buf *out;
    struct link *link;
    struct link_end end;
    char words[COLUMN_CHOICES_MAX][WORD_BYTES];
    const char *columns[COLUMN_CHOICES_MAX];
    size_t column_count;
    struct buf files[FILES_MAX], answer;
    struct bytes texts[FILES_MAX];
    size_t count;
    struct web_sharing unpacking;
    struct route_file routes;
};

static bool engine_ask(void *context, const struct link_question *question) {
    struct loading *loading = context;
    return console_link_ask(loading->ask, loading->link, question, &loading->end, loading->out);
}

static bool refuse_as(struct loading *loading, enum err err, const char *id) {
    console_refuse_as(loading->ask, loading->out, MHD_HTTP_BAD_REQUEST, err, id);
    return false;
}

/* Archives and workbooks are opened by the confined child. */
static bool file_take(struct loading *loading, struct bytes content) {
    struct web_sharing *file = &loading->unpacking;
    SCOPED struct buf raw = {};
    if (!console_content(&raw, content)) return refuse_as(loading, ERR_FORMAT, "file.torn");
    memset(file, 0, sizeof *file);
    web_share_init(file, loading->ask->web);
    file->text = bytes_of_buf(&raw);
    file->encoding = console_text(loading->ask, "encoding");
    const struct bytes head = bytes_of(file->text.data, MIN(file->text.size, HEAD_BYTES));
    const bool good = !(foreign_binary(head) || foreign_noise(head) || file->encoding.size > 0) || web_unpack(file);
    struct buf *kept = &loading->files[loading->count];
    if (good) buf_put(kept, file->text);
    if (!good) console_refuse(loading->ask, loading->out, MHD_HTTP_BAD_REQUEST, file->end.err, file->end.why);
    loading->texts[loading->count++] = bytes_of_buf(kept);
    web_share_free(file);
    return good && (!kept->failed || refuse_as(loading, ERR_MEMORY, "file.torn"));
}

static bool form_take(struct loading *loading, size_t files_max) {
    for (struct bytes rest = console_text(loading->ask, "columns"); rest.size > 0;) {
        const struct bytes line = bytes_trimmed(fields_split(&rest, '\n'));
        const size_t at = loading->column_count;
        if (line.size == 0) continue;
        if (at == COLUMN_CHOICES_MAX || line.size >= WORD_BYTES) return refuse_as(loading, ERR_RANGE, "notify.form");
        text_cut_copy(loading->words[at], WORD_BYTES, line);
        loading->columns[loading->column_count++] = loading->words[at];
    }
    for (struct bytes rest = console_field(loading->ask, "content"); rest.size > 0;) {
        if (loading->count == files_max) return refuse_as(loading, ERR_RANGE, "notify.form");
        if (!file_take(loading, fields_split(&rest, '\n'))) return false;
    }
    return true;
}

static bool loads(const struct loading *loading) { return bytes_equal_text(console_field(loading->ask, "step"), "load"); }

/* Each begins with a comparison of nothing. That checks the user's right before a file is parsed, and clears the connection of rows
   that another has left there. */

static enum err constituents_load(struct loading *loading) {
    const struct ask_constituents_load nothing = {.verb = bytes_of_text("compare")};
    const struct ask_constituents_load ask = {bytes_of_text(loads(loading) ? "load" : "compare"),
                                              console_number(loading->ask, "removals", 0),
                                              console_number(loading->ask, "joins", 0)};
    if (!engine_ask(loading, QUESTION_OF(CONSTITUENT, ask_constituents_load, &nothing, .part = link_document)) ||
        !form_take(loading, 1))
        return ERR_CLOSED;
    struct constituent_file file = {.columns = loading->columns, .column_count = loading->column_count};
    enum err err = constituent_file_read(&file, intake_input_of(&loading->texts[0]));
    if (err == ERR_SYNTAX) document_map(&loading->answer, KEY("problems", bytes_of_buf(&file.problems)));
    if (err == OK) err = constituents_send((struct table_door){engine_ask, loading}, &file, &ask, &loading->answer);
    constituent_file_free(&file);
    return err == ERR_SYNTAX ? buf_result(&loading->answer) : err;
}

static enum err routes_load(struct loading *loading) {
    const struct ask_named nothing = {bytes_of_text("compare"), console_text(loading->ask, "group")};
    struct route_file *file = &loading->routes;
    char line[INTAKE_LINE_BYTES], why[INTAKE_LINE_BYTES + INTAKE_REASON_BYTES + 2];
    size_t at;
    if (!engine_ask(loading, QUESTION_OF(ROUTES, ask_named, &nothing, .part = link_document)) || !form_take(loading, FILES_MAX))
        return ERR_CLOSED;
    file->columns = loading->columns;
    file->column_count = loading->column_count;
    const enum err err = routes_read_all(file, loading->texts, loading->count, &at);
    if (err == OK)
        return routes_send((struct table_door){engine_ask, loading}, file, nothing.name, loads(loading), &loading->answer);
    if (err != ERR_SYNTAX) return err;
    snprintf(why, sizeof why, "%s%s%s", file->place.line ? intake_line_text(line, &file->place) : "", file->place.line ? ": " : "",
             file->problem);
    console_refuse(loading->ask, loading->out, MHD_HTTP_BAD_REQUEST, err, why);
    return ERR_CLOSED;
}

/* `load` returns ERR_CLOSED if it has refused. */
static void table_load(struct console_ask *ask, struct buf *out, enum err (*load)(struct loading *loading)) {
    struct loading *loading = calloc(1, sizeof *loading);
    if (!loading) {
        console_refuse(ask, out, MHD_HTTP_SERVICE_UNAVAILABLE, ERR_MEMORY, err_text(ERR_MEMORY));
        return;
    }
    loading->ask = ask;
    loading->out = out;
    loading->link = link_pool_take(&ask->web->links, bytes_of(ask->proof.bytes, sizeof ask->proof.bytes));
    const enum err err = load(loading);
    struct json_out json = json_out_of(out);
    struct pack_reader reader = pack_reader_of(bytes_of_buf(&loading->answer));
    if (err == OK) out->failed |= document_json(&json, &reader) != OK;
    if (err != OK && err != ERR_CLOSED) console_refuse(ask, out, console_status(err), err, err_text(err));
    console_link_give(ask, loading->link, out);
    for (size_t i = 0; i < FILES_MAX; i++) buf_free(&loading->files[i]);
    route_table_free(&loading->routes.table);
    buf_free(&loading->answer);
    free(loading);
}

void console_constituents_load(struct console_ask *ask, struct buf *out) { table_load(ask, out, constituents_load); }
void console_routes_load(struct console_ask *ask, struct buf *out) { table_load(ask, out, routes_load); }
