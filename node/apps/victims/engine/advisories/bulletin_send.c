/* Writing a bulletin (bulletins.h). It stays in the agency, but its readers do not, so its words are judged as if they left. */
#define _GNU_SOURCE /* memmem */
#include "node/apps/victims/engine/advisories/bulletins.h"
#include "node/apps/victims/engine/constituents/links.h"
#include "node/base/fields.h"
#include "node/base/texts.h"
#include "node/engine/base/policy/secrecy_of.h"
#include "node/engine/base/runtime/answer.h"
#include "node/engine/base/runtime/commonplace.h"
#include "node/engine/sharing/exchange/draft.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/engine/sharing/publish/notified_hosts.h"
#include "node/engine/sharing/publish/sender.h"
#include "node/engine/sharing/publish/stricter.h"
#include "node/formats/affected/advice_objects.h"
#include "node/formats/markings/typed_label.h"
#include "node/formats/stix/about.h"
#include "node/formats/stix/named.h"
#include "node/formats/text/fold.h"
#include "node/formats/values/observable.h"
#include "node/formats/values/url_form.h"
#include "node/neverblock/shipped.h"
#include "node/store/keys.h"

#include <ctype.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/param.h>

struct writing {
    struct engine *engine;
    struct client *client;
    struct bulletin_row row;
    struct readership audience;
    const struct constituent *only; /* of AUDIENCE_ONE */
    struct draft_terms terms;
    uint64_t modified_ms;
    struct buf text, object, encoded;
    struct arena arena;
    struct item probe; /* its values are the hosts of `only` that the text names */
    struct item item;
    struct publication publication;
    struct stricter_answer answer;
    enum err err;
};

static void writing_free(struct writing *writing) {
    if (!writing) return;
    publisher_drop(writing->engine, &writing->publication);
    buf_free(&writing->text);
    buf_free(&writing->object);
    buf_free(&writing->encoded);
    arena_free(&writing->arena);
    free(writing);
}

/* --- the request --- */

/* Lines end with a line feed, whichever editor has saved the text. A first line with only the alert's label is no title, and page
   and mail show the label anyway. */
static enum err text_take(struct writing *writing, struct bytes text) {
    if (bytes_begins(text, "\xef\xbb\xbf")) text = bytes_of(text.data + 3, text.size - 3);
    text = bytes_trimmed_of(text, " \t\r\n");
    struct bytes rest = text;
    if (bytes_equal_text(bytes_trimmed_of(fields_split(&rest, '\n'), " \t\r[]"), tlp_name(writing->terms.tlp)))
        text = bytes_trimmed_of(rest, " \t\r\n");
    bool good = text.size > 0;
    for (size_t i = 0; good && i < text.size; i++) {
        const uint8_t byte = text.data[i] == '\r' ? '\n' : text.data[i];
        if (text.data[i] != '\r' || text.data[i + 1] != '\n') buf_put_u8(&writing->text, byte);
        good = (byte >= ' ' || byte == '\n' || byte == '\t') && byte != 0x7f && writing->text.size <= BULLETIN_TEXT_BYTES_MAX;
    }
    return good ? buf_result(&writing->text)
                : server_refuse_as(writing->client, ERR_RANGE, "bulletin.text", WITH(most, BULLETIN_TEXT_BYTES_MAX));
}

/* No scan would ever find "all", two problems, or a mistyped CVE number. A right one is in upper case. */
static bool is_one_problem(struct bytes typed) {
    const struct problem_name name = problem_name_of(typed);
    const bool number = text_begins(name.text, "cve") && (isdigit(name.text[3]) || name.text[3] == '-');
    return !number && strcmp(name.text, "all") != 0 && !memchr(typed.data, ',', typed.size);
}

static enum err audience_take(struct writing *writing, struct bytes to) {
    const struct constituents *table = constituents_of(writing->engine);
    char *stored = writing->row.audience;
    enum err err = OK;
    if (bytes_begins(to, "constituent:")) {
        const size_t start = strlen("constituent:");
        const struct constituent *row =
            constituent_asked(writing->engine, writing->client, bytes_of(to.data + start, to.size - start), &err);
        if (!row) return err;
        snprintf(stored, AUDIENCE_BYTES, "serial:%016" PRIx64, row->serial);
    } else if (bytes_begins(to, "affected:") &&
               !is_one_problem(bytes_of(to.data + strlen("affected:"), to.size - strlen("affected:")))) {
        return server_refuse_as(writing->client, ERR_FORMAT, "bulletin.problem");
    } else if (to.size < AUDIENCE_BYTES && !bytes_begins(to, "serial:")) {
        text_cut_copy(stored, AUDIENCE_BYTES, to);
    }
    if (!readership_read(&writing->audience, bytes_of_text(stored)))
        return server_refuse_as(writing->client, ERR_FORMAT, "bulletin.audience");
    if (writing->audience.kind == AUDIENCE_AFFECTED)
        snprintf(stored, AUDIENCE_BYTES, "affected:%s", writing->audience.problem.text);
    bool any = writing->audience.kind == AUDIENCE_AFFECTED && table->count > 0;
    for (size_t i = 0; !any && i < table->count; i++) any = readership_mails(&writing->audience, nullptr, &table->rows[i]);
    return any ? OK : server_refuse_as(writing->client, ERR_DENIED, "bulletin.nobody", WITH(to, to));
}

static enum err new_take(struct writing *writing, const struct ask_bulletin *ask) {
    struct engine *engine = writing->engine;
    const uint64_t now_ms = writing->modified_ms = engine_wall_ms(engine);
    writing->row = (struct bulletin_row){.id = ALERT_TYPE "--",
                                         .sent_ms = now_ms,
                                         .until_ms = ask->until_ms != 0 ? ask->until_ms : now_ms + BULLETIN_USUAL_MS,
                                         .urgent = ask->urgent};
    writing->terms.tlp = ask->tlp;
    draft_uuid(engine, bytes_of(nullptr, 0), bytes_of(nullptr, 0), writing->row.id + strlen(writing->row.id));
    if (writing->row.until_ms <= now_ms || writing->row.until_ms > now_ms + NOTIFY_LONGEST_MS)
        return server_refuse_as(writing->client, ERR_RANGE, "bulletin.end");
    if (bulletins_of(engine)->table.count >= BULLETINS_MAX)
        return server_refuse_as(writing->client, ERR_LIMIT, "bulletin.full", WITH(most, BULLETINS_MAX));
    return audience_take(writing, ask->to);
}

static enum err correction_take(struct writing *writing, const struct ask_bulletin *ask) {
    const struct bulletin *held = bulletin_find(writing->engine, ask->corrects);
    struct bulletin_text words;
    const enum err err = held ? bulletin_read(&words, writing->engine, held) : ERR_NOT_FOUND;
    if (err != OK && err != ERR_NOT_FOUND) return err;
    if (err != OK || !secrecy_shown(writing->engine, &writing->client->principal, &words.secrecy))
        return server_refuse_as(writing->client, ERR_NOT_FOUND, "bulletin.unknown");
    if (ask->to.size > 0 || ask->until_ms != 0 || ask->urgent || (ask->tlp != TLP_NONE && ask->tlp != words.tlp))
        return server_refuse_as(writing->client, ERR_DENIED, "bulletin.corrects");
    writing->row = held->row;
    writing->audience = held->audience;
    writing->terms.tlp = words.tlp;
    writing->modified_ms = MAX(engine_wall_ms(writing->engine), words.modified_ms + 1);
    return OK;
}

/* --- the judge --- */

static bool is_reported(struct writing *writing, struct observable value) {
    struct notified_host host = {};
    struct object_view view;
    for (int received = 0; received < 2 && writing->err == OK; received++) {
        writing->err = notified_host_find(writing->engine, value, received, &host);
        if (writing->err == OK && host.cursor != 0 && object_view_at(writing->engine, &view, host.cursor) == OK &&
            sender_reads(writing->engine, &writing->publication.user, &view))
            return true;
    }
    return false;
}

struct seeking {
    struct writing *writing;
    bool found;
};

static bool part_read(struct writing *writing, uint64_t cursor, struct object_view *view) {
    return cursor != 0 && object_view_at(writing->engine, view, cursor) == OK &&
           sender_reads(writing->engine, &writing->publication.user, view);
}

static bool posting_seek(void *context, struct posting posting) {
    struct seeking *seeking = context;
    struct object_view view;
    seeking->found = part_read(seeking->writing, posting.part->cursor, &view);
    return !seeking->found;
}

/* Beside an account, the name is the site where it logs in. */
static bool part_is_about(struct writing *writing, uint64_t cursor, struct observable host) {
    struct finding_reader reader = {};
    struct object_view view;
    struct finding row;
    bool found = false;
    if (writing->err != OK || !part_read(writing, cursor, &view)) return false;
    writing->err = finding_reader_open(&reader, &view.item);
    for (size_t i = 0; writing->err == OK && !found && i < reader.count; i++)
        found = finding_reader_row(&reader, i, &row) &&
                (host.kind == OBSERVABLE_DOMAIN ? row.account.size == 0 && bytes_equal(row.name, host.value)
                                                : bytes_equal(row.address, host.value));
    finding_reader_free(&reader);
    return found;
}

/* Is a finding about the host? A row's other cells name the attacker's servers, of which an alert may warn. */
static bool is_victim(struct writing *writing, struct observable host) {
    struct seeking seeking = {writing, false};
    struct notified_host parts;
    if (host.kind == OBSERVABLE_DOMAIN && shipped_service(host.value)) return false;
    writing->err =
        postings_each(writing->engine, ROW_FINDINGS_BY, finding_term_host(writing->engine, host), 0, posting_seek, &seeking);
    for (int received = 0; received < 2 && writing->err == OK && !seeking.found; received++) {
        writing->err = notified_host_find(writing->engine, host, received, &parts);
        seeking.found = part_is_about(writing, parts.cursor, host) || part_is_about(writing, parts.earlier, host);
    }
    return seeking.found;
}

/* Does the text end like "Update to " or "versions 9.1.2.3 and "? */
static bool leads_to_version(struct bytes front) {
    char folded[400];
    const size_t size = MIN(front.size, sizeof folded / 2);
    bool between = false;
    if (!fold(folded, sizeof folded, bytes_of(front.data + front.size - size, size), false)) return false;
    for (char *word; folded[0]; between = true) {
        char *blank = strrchr(folded, ' ');
        word = blank ? blank + 1 : folded;
        if (fold_find("version versions versionen firmware release releases build builds", word)) return true;
        if (fold_find("update upgrade", word)) return between;
        if (!blank || (word[strspn(word, "0123456789")] != 0 && !fold_find("and or to before through und oder auf vor bis", word)))
            break;
        *blank = 0;
    }
    return false;
}

/* Many products number their versions like addresses. */
static bool is_version(struct writing *writing, struct observable address) {
    const struct bytes prose = bytes_of_buf(&writing->text);
    SCOPED struct buf number = {};
    observable_text(&number, address);
    const uint8_t *first =
        address.kind == OBSERVABLE_IPV4 && number.size > 0 ? memmem(prose.data, prose.size, number.data, number.size) : nullptr;
    return first && leads_to_version(bytes_of(prose.data, (size_t)(first - prose.data)));
}

/* A constituent's address is a victim's. Its name may be the advice's site, and its address a version, unless a finding has it. A
   host that a finding is about is a victim's too, whoever owns it. */
static void value_look(void *context, struct observable value) {
    struct writing *writing = context;
    struct url_comparable url;
    const struct observable site = value.kind == OBSERVABLE_URL && url_comparable(&url, value.value) ? url.site : value;
    const bool named = site.kind == OBSERVABLE_DOMAIN;
    if (writing->err != OK || (!named && site.kind != OBSERVABLE_IPV4 && site.kind != OBSERVABLE_IPV6)) return;
    const struct constituent *owner = constituent_of_host(writing->engine, named ? &(struct route_host){.domain = site.value}
                                                                                 : &(struct route_host){.address = site.value});
    struct item *probe = &writing->probe;
    if (owner && owner == writing->only && probe->observable_count < ITEM_OBSERVABLES_MAX) {
        const struct bytes copy = arena_copy(&writing->arena, value.value);
        if (copy.size > 0) probe->observables[probe->observable_count++] = (struct observable){value.kind, copy};
    }
    if (!owner ? !is_victim(writing, site)
               : owner == writing->only || ((named || is_version(writing, site)) && !is_reported(writing, site)))
        return;
    SCOPED struct buf host = {};
    observable_text(&host, site);
    writing->err = owner ? server_refuse_as(writing->client, ERR_DENIED, "bulletin.host", WITH(host, bytes_of_buf(&host)),
                                            WITH(name, owner->name))
                         : server_refuse_as(writing->client, ERR_DENIED, "bulletin.reported", WITH(host, bytes_of_buf(&host)));
}

static enum err words_judge(struct writing *writing) {
    static const uint8_t anybody[AGENCY_ID_BYTES];
    const struct constituents *table = constituents_of(writing->engine);
    struct naming naming = {.visit = value_look, .context = writing};
    struct stricter_answer *answer = &writing->answer;
    for (size_t i = 0; writing->audience.kind == AUDIENCE_ONE && i < table->count; i++)
        if (table->rows[i].serial == writing->audience.number) writing->only = &table->rows[i];
    named_in_prose(&naming, bytes_of_buf(&writing->text));
    const enum err err = naming_end(&naming);
    if (err != OK || writing->err != OK) return err != OK ? err : writing->err;
    if (writing->probe.observable_count > 1) item_sort_observables(&writing->probe);
    writing->probe.type = bytes_of_text(STRICTER_WORDS_TYPE);
    writing->probe.tlp = writing->terms.tlp;
    const struct stricter_question question = {.user = &writing->publication.user,
                                               .item = &writing->probe,
                                               .readers = bytes_of(anybody, sizeof anybody),
                                               .more_readers = true,
                                               .words = bytes_of_buf(&writing->text),
                                               .affected = true};
    stricter_judge(writing->engine, &question, answer);
    if (answer->err == ERR_BUSY) return server_refuse_as(writing->client, ERR_BUSY, "node.starting");
    if (answer->err != ERR_DENIED) return answer->err;
    return server_refuse_as(writing->client, ERR_DENIED, "comment.policy", WITH(reason, answer->reason), WITH(rule, answer->rule));
}

static enum err object_make(struct writing *writing) {
    const struct bulletin_row *row = &writing->row;
    struct json_out json = json_out_of(&writing->object);
    const enum tlp marked = typed_label(bytes_of_buf(&writing->text));
    if (marked > writing->terms.tlp)
        return server_refuse_as(writing->client, ERR_DENIED, "bulletin.marked", WITH(label, tlp_name(marked)));
    json_out_map(&json, KEY("type", ALERT_TYPE), KEY("spec_version", "2.1"), KEY("id", (const char *)row->id),
                 KEY_MOMENT("created", row->sent_ms), KEY_MOMENT("modified", writing->modified_ms), KEY("alert_kind", "warning"),
                 KEY_MOMENT("valid_until", row->until_ms), KEY_IF(row->urgent, KEY("urgent", (bool)true)),
                 KEY(ABOUT_PERSON_KEY, (bool)false), KEY(BULLETIN_AUDIENCE_KEY, (const char *)row->audience),
                 KEY("description", bytes_of_buf(&writing->text)));
    if (writing->object.failed) return ERR_MEMORY;
    return draft_make(writing->engine, writing->client, INTAKE_STIX, bytes_of_buf(&writing->object), &writing->terms,
                      &writing->encoded, &writing->item);
}

/* All checks. Free *out in any case. */
static enum err writing_open(struct writing **out, struct engine *engine, struct client *client, const struct ask_bulletin *ask) {
    struct writing *writing = *out = calloc(1, sizeof *writing);
    if (!writing) return ERR_MEMORY;
    writing->engine = engine;
    writing->client = client;
    enum err err = constituents_allowed(client);
    if (err == OK) err = ask->corrects.size > 0 ? correction_take(writing, ask) : new_take(writing, ask);
    if (err != OK) return err;
    if (writing->terms.tlp == TLP_NONE || writing->terms.tlp > TLP_AMBER)
        return server_refuse_as(client, ERR_DENIED, "bulletin.label");
    if ((client->principal.role & BY_ENTITLED) && writing->terms.tlp > client->principal.write_max)
        return server_refuse_as(client, ERR_DENIED, "notify.label");
    if (strcmp(constituent_mails_off(engine), "page") == 0) return server_refuse_as(client, ERR_DENIED, "constituent.no-page");
    err = text_take(writing, ask->text);
    if (err == OK) err = sender_of_client(&writing->publication.user, client, ask->own_source);
    writing->publication.user.notifies = true;
    if (err == OK) err = words_judge(writing);
    return err == OK ? object_make(writing) : err;
}

#define COMMON_KEYS(writing)                                                                                                       \
    KEY("mail", bulletin_mails_text(&(writing)->audience, (writing)->terms.tlp) ? "text" : "link"),                                \
        KEY("off", constituent_mails_off((writing)->engine)), KEY("tlp", tlp_name((writing)->terms.tlp)),                          \
        KEY("until_ms", (writing)->row.until_ms)

/* --- who would get it --- */

static enum err audience_tell(const struct writing *writing, uint64_t tag, const struct host_tally *tally) {
    const struct constituents *table = constituents_of(writing->engine);
    struct buf document = {};
    uint64_t count = 0, without = 0;
    for (size_t i = 0; i < table->count; i++) {
        const bool gets = readership_mails(&writing->audience, tally, &table->rows[i]);
        count += gets;
        without += gets && table->rows[i].contact.size == 0;
    }
    document_map(&document, KEY("constituents", count), KEY("without_contact", without), COMMON_KEYS(writing));
    return server_document(writing->client, tag, &document);
}

static enum err affected_tell(struct engine *engine, struct client *client, struct bytes body, const struct host_tally *tally) {
    struct ask_bulletin ask;
    struct writing *writing = nullptr;
    enum err err = ask_bulletin_read(&ask, body) ? writing_open(&writing, engine, client, &ask) : ERR_FORMAT;
    if (err == OK) err = audience_tell(writing, client->tag, tally);
    writing_free(writing);
    return err;
}

enum err bulletin_ask_audience(struct engine *engine, struct client *client, const struct frame *frame) {
    struct writing *writing;
    enum err err = writing_open(&writing, engine, client, frame->record);
    if (err == OK)
        err = writing->audience.kind == AUDIENCE_AFFECTED
                  ? exposure_later(engine, client, frame, bytes_of_text(writing->audience.problem.text), affected_tell)
                  : audience_tell(writing, frame->tag, nullptr);
    writing_free(writing);
    return err;
}

enum err bulletin_ask_send(struct engine *engine, struct client *client, const struct frame *frame) {
    struct writing *writing;
    struct buf document = {};
    enum err err = writing_open(&writing, engine, client, frame->record);
    if (err == OK) err = draft_audience(engine, &writing->publication, &writing->terms, bytes_of(nullptr, 0));
    if (err == OK) err = draft_add(engine, client, &writing->publication, bytes_of_buf(&writing->encoded), 0);
    if (err == OK) err = draft_commit(engine, client, &writing->publication);
    if (err == OK) document_map(&document, KEY("id", (const char *)writing->row.id), COMMON_KEYS(writing));
    writing_free(writing);
    return err == OK ? draft_answer(engine, client, frame->tag, &document) : err;
}
