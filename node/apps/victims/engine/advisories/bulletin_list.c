/* Listing the bulletins (bulletins.h), with who was mailed and who has opened its page. */
#include "node/apps/victims/engine/advisories/bulletins.h"
#include "node/apps/victims/engine/constituents/links.h"
#include "node/base/fields.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/base/policy/secrecy_of.h"
#include "node/engine/base/runtime/answer.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/exchange/reply.h"

#include <stdlib.h>

#define PAGE_ROWS   2000
#define TITLE_BYTES 200

/* In the order in which a person has to look after them. */
enum fate_of_mail { MAIL_FAILED, MAIL_NONE, MAIL_WAITING, MAIL_MAILED, MAIL_FATES };

static enum fate_of_mail fate_of(const struct bulletin_told *told) {
    return told->failed ? MAIL_FAILED : told->pending ? MAIL_WAITING : told->mailed_ms ? MAIL_MAILED : MAIL_NONE;
}

/* The audience as it is typed. */
static void to_put(struct buf *out, const struct engine *engine, const struct bulletin *bulletin) {
    const struct constituents *table = constituents_of(engine);
    buf_put_text(out, bulletin->audience.kind == AUDIENCE_ONE ? "constituent:" : bulletin->row.audience);
    for (size_t i = 0; bulletin->audience.kind == AUDIENCE_ONE && i < table->count; i++)
        if (table->rows[i].serial == bulletin->audience.number) buf_put(out, table->rows[i].name);
}

static void bulletin_put(struct document_rows *rows, const struct engine *engine, const struct bulletin *bulletin,
                         const struct bulletin_text *words) {
    uint64_t fates[MAIL_FATES] = {}, count = 0, opened = 0;
    struct bytes rest = words->text, title = fields_split(&rest, '\n');
    SCOPED struct buf to = {};
    if (title.size > TITLE_BYTES)
        for (title.size = TITLE_BYTES; (title.data[title.size] & 0xc0) == 0x80;) title.size--;
    for (const struct bulletin_told *told = nullptr; (told = hashtable_each(&bulletin->told, told));) {
        count += told->contacts != 0;
        fates[fate_of(told)] += told->contacts != 0;
        opened += told->opened_ms != 0;
    }
    to_put(&to, engine, bulletin);
    document_row(rows, KEY("id", (const char *)bulletin->row.id), KEY("title", title), KEY("to", bytes_of_buf(&to)),
                 KEY("tlp", tlp_name(words->tlp)), KEY("urgent", bulletin->row.urgent), KEY("sent_ms", bulletin->row.sent_ms),
                 KEY("until_ms", bulletin->row.until_ms), KEY("counted", (bool)(bulletin->row.planned && !bulletin->row.elsewhere)),
                 KEY("constituents", count), KEY("mailed", fates[MAIL_MAILED]), KEY("failed", fates[MAIL_FAILED]),
                 KEY("waiting", fates[MAIL_WAITING]), KEY("without_contact", fates[MAIL_NONE]), KEY("opened", opened));
    rows->values.failed |= to.failed;
}

struct named_told {
    struct bytes name;
    const struct bulletin_told *told;
};

static int told_order(const void *a, const void *b) {
    const struct named_told *one = a, *other = b;
    const int order = (int)fate_of(one->told) - (int)fate_of(other->told);
    return order != 0 ? order : bytes_compare(one->name, other->name);
}

/* Returns the `from` of the following page, or 0. */
static uint64_t told_put(struct document_rows *rows, const struct engine *engine, const struct bulletin *bulletin, uint64_t from) {
    static const char *const names[] = {"failed", "none", "waiting", "mailed"};
    SCOPED struct buf all = {};
    for (const struct bulletin_told *told = nullptr; (told = hashtable_each(&bulletin->told, told));) {
        const struct constituent *row = constituent_find(engine, told->id);
        if (row) buf_put_raw(&all, &(struct named_told){row->name, told}, sizeof(struct named_told));
    }
    const struct named_told *list = (const void *)all.data;
    const size_t count = all.size / sizeof *list;
    if (count > 1) qsort(all.data, count, sizeof *list, told_order);
    for (; from < count && rows->count < PAGE_ROWS; from++)
        document_row(rows, KEY("name", list[from].name), KEY("mail", names[fate_of(list[from].told)]),
                     KEY("mailed_ms", list[from].told->mailed_ms), KEY("opened_ms", list[from].told->opened_ms));
    rows->values.failed |= all.failed;
    return from < count ? from : 0;
}

enum err bulletins_ask_list(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_bulletins *ask = frame->record;
    const bool one = ask->id.size > 0;
    struct document_rows alerts = {}, told = {};
    struct bulletin_text words = {};
    SCOPED struct buf sorted = {};
    uint64_t next = 0;
    bulletins_sorted(&sorted, engine);
    enum err err = sorted.failed ? ERR_MEMORY : constituents_allowed(client);
    for (size_t at = 0; err == OK && at < sorted.size; at += sizeof(void *)) {
        const struct bulletin *each = *(struct bulletin **)(void *)(sorted.data + at);
        if (one && !bytes_equal_text(ask->id, each->row.id)) continue;
        err = bulletin_read(&words, engine, each);
        const bool shown = err == OK && secrecy_shown(engine, &client->principal, &words.secrecy);
        if (shown) bulletin_put(&alerts, engine, each, &words);
        if (shown && one) next = told_put(&told, engine, each, ask->from);
        if (err == ERR_NOT_FOUND) err = OK;
    }
    if (err == OK && one && alerts.count == 0) err = server_refuse_as(client, ERR_NOT_FOUND, "bulletin.unknown");
    if (err == OK && alerts.count > 0) {
        ledger_access(engine, client, "constituent alerts");
        ledger_client_of(client)->look.shown += alerts.count;
    }
    if (err == OK)
        err = reply(client, frame, KEY("mailer", constituent_mailer_name(engine)), KEY("off", constituent_mails_off(engine)),
                    KEY("alerts", &alerts), KEY_IF(one, KEY("text", words.text)), KEY_IF(one, KEY("cursor", next)),
                    KEY_IF(one, KEY("constituents", &told)));
    buf_free(&alerts.values);
    buf_free(&told.values);
    return err;
}
