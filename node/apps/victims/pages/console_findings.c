/* console_findings: the file of `comity notify export`.

   Fields: format ("csv" or "intelmq"); body (of "notify rows", as JSON); reason. Response: {file, written}. */
#include "node/base/log.h"
#include "node/apps/victims/client/notify_export.h"
#include "node/apps/victims/requests.h"
#include "node/web/request_json.h"
#include "node/formats/json/document.h"
#include "node/formats/json/document_map.h"
#include "node/apps/console/web/console_act.h"

#include <stdlib.h>

#define FILE_BYTES_MAX (32u << 20)
#define ROWS_MAX       200000

struct saving {
    struct console_ask *ask;
    struct buf *out;
    struct link *link;
    struct request_json made;
    struct ask_notify_rows asked; /* points into `made` */
    struct finding_csv table;
    struct buf page, file;
    uint64_t rows;
};

static void row_learn(void *saving, struct bytes row) { notify_export_learn(&((struct saving *)saving)->table, row); }

static void row_csv(void *context, struct bytes row) {
    struct saving *saving = context;
    notify_export_csv(&saving->file, &saving->table, row);
}

static void row_intelmq(void *saving, struct bytes row) { notify_export_intelmq(&((struct saving *)saving)->file, row); }

/* False: the response is a refusal. */
static bool rows_read(struct saving *saving, document_visit *visit) {
    struct ask_notify_rows *asked = &saving->asked;
    struct link_end end;
    saving->rows = asked->after = asked->limit = 0;
    do {
        buf_clear(&saving->page);
        if (!console_reasoned_ask(saving->ask, saving->link,
                                  QUESTION_OF(NOTIFY, ask_notify_rows, asked, .part = link_document, .context = &saving->page),
                                  &end, saving->out))
            return false;
        saving->rows += document_each(bytes_of_buf(&saving->page), "rows", visit, saving);
        asked->after = document_number(bytes_of_buf(&saving->page), "next");
        if (saving->rows > ROWS_MAX || saving->file.size > FILE_BYTES_MAX) {
            console_refuse_as(saving->ask, saving->out, MHD_HTTP_CONFLICT, ERR_TOO_BIG, "notify.export-large");
            return false;
        }
    } while (asked->after != 0);
    return true;
}

static void file_put(struct saving *saving, bool csv) {
    struct json_out json = json_out_of(saving->out);
    if (csv && !rows_read(saving, row_learn)) return;
    if (csv) notify_export_header(&saving->file, &saving->table);
    if (!rows_read(saving, csv ? row_csv : row_intelmq)) return;
    SCOPED struct buf shown = {0};
    const struct buf *file = log_reveal(&shown, bytes_of_buf(&saving->file)) ? &shown : &saving->file;
    json_out_map(&json, KEY("file", bytes_of_buf(file)), KEY("written", saving->rows));
    saving->out->failed |= saving->file.failed || saving->table.failed || shown.failed;
}

void console_findings(struct console_ask *ask, struct buf *out) {
    const struct bytes format = console_field(ask, "format");
    struct saving *saving = calloc(1, sizeof *saving);
    if (!saving) {
        console_refuse(ask, out, MHD_HTTP_SERVICE_UNAVAILABLE, ERR_MEMORY, err_text(ERR_MEMORY));
        return;
    }
    saving->ask = ask;
    saving->out = out;
    const enum err err = request_json_read(&saving->made, bytes_of_text("notify rows"), console_field(ask, "body"));
    if (err != OK || !ask_notify_rows_read(&saving->asked, bytes_of_buf(&saving->made.body))) {
        console_refuse(ask, out, MHD_HTTP_BAD_REQUEST, ERR_FORMAT, err != OK ? saving->made.problem : err_text(ERR_FORMAT));
    } else if (!bytes_equal_text(format, "csv") && !bytes_equal_text(format, "intelmq")) {
        console_refuse_as(ask, out, MHD_HTTP_BAD_REQUEST, ERR_RANGE, "notify.format");
    } else {
        saving->link = link_pool_take(&ask->web->links, bytes_of(ask->proof.bytes, sizeof ask->proof.bytes));
        file_put(saving, bytes_equal_text(format, "csv"));
        console_link_give(ask, saving->link, out);
    }
    finding_csv_free(&saving->table);
    buf_free(&saving->made.body);
    buf_free(&saving->page);
    buf_free(&saving->file);
    free(saving);
}
