#include "crypto/units.h"
#include "node/engine/base/policy/permission_row.h"
#include "node/base/moment.h"
#include "node/engine/base/policy/policy_file.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/exchange/exchange.h"
#include "node/engine/sharing/inquiries/inquiry_row.h"
#include "node/engine/sharing/passing/passing.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/engine/sharing/exchange/sharing_matters.h"
#include "node/engine/sharing/inquiries/unsent.h"
#include "node/engine/sharing/passing/permission_use.h"
#include "node/engine/sharing/passing/permission_wholes.h"
#include "node/engine/base/policy/suspended.h"

#include <string.h>
#include <sys/param.h>

/* --- permissions --- */

/* True if other requests about the object wait too, which a grant that names only the object would also answer. */
static bool others_wait(const struct engine *engine, const struct permission_row *row) {
    struct permission_row other;
    size_t count = 0;
    for (size_t i = 0; (i = dialogue_next(engine, &dialogue_permissions, i, NULL, 0, &other)) != SIZE_MAX && count < 2; i++)
        count +=
            other.head.of_us && other.head.state == PERMISSION_ASKED && bytes_equal(other.permit.object_id, row->permit.object_id);
    return count > 1;
}

/* Writes the command that grants this request and no other, with the handling codes without which it would permit nothing. */
static void grant_command(const struct engine *engine, struct matter *matter, const struct permission_whole *whole,
                          unsigned codes) {
    const struct permission_row *row = whole->row;
    const struct bytes id = whole->id;
    char hex[2][2 * AGENCY_ID_BYTES + 1];
    const char *asker = reply_agency(engine, row->head.other, hex[0]), *reader = reply_agency(engine, row->permit.reader, hex[1]);
    SCOPED struct buf command = {0};
    buf_put_format(&command, "comity permission grant %.*s", (int)id.size, (const char *)id.data);
    if (whole->objects.count > 1) buf_put_text(&command, " --whole");
    if (whole->objects.count > 1 || others_wait(engine, row)) buf_put_format(&command, " --for %s --to %s", asker, reader);
    if (codes) buf_put_format(&command, " --codes %s", permission_codes_text(codes));
    if (matter_word_good(id) && !command.failed && command.size < MATTER_COMMAND_BYTES)
        matter_command(matter, "%.*s", (int)command.size, (const char *)command.data);
    else
        matter_command(matter, "comity permission list");
}

struct telling {
    struct engine *engine;
    const struct matter_visitor *visitor;
};

static bool permission_waits(void *context, const struct permission_row *row) {
    const struct telling *telling = context;
    return row->head.of_us && dialogue_open(&dialogue_permissions, row, telling->visitor->now_ms) &&
           matter_sees(telling->visitor, dialogue_permissions.secrecy(telling->engine, row)) &&
           !permission_request_useless(telling->engine, row);
}

static void permission_tell(void *context, const struct permission_whole *whole) {
    const struct telling *telling = context;
    struct engine *engine = telling->engine;
    const struct permission_row *row = whole->row;
    struct matter matter = {.source = whole->secrecy, .since_ms = row->head.at_ms};
    struct pack_reader ids = pack_reader_of(whole->objects.values);
    unsigned codes = 0;
    for (uint32_t i = 0; i < whole->objects.count; i++) codes |= permission_codes_needed(engine, pack_read_str(&ids));
    memcpy(matter.agency_id, row->head.other, AGENCY_ID_BYTES);
    matter_id(&matter, MATTER_PERMISSION, "%llu", (unsigned long long)whole->number);
    const char *reader = engine_agency(engine, row->permit.reader) ? engine_agency_name(engine, row->permit.reader)
                                                                   : "an agency that is not trusted here";
    const char *asker = engine_agency_name(engine, row->head.other), *colon = row->permit.reason.size > 0 ? ": " : "";
    const char *reason = row->permit.reason.size > 0 ? (const char *)row->permit.reason.data : "";
    if (whole->count > 1)
        matter_cause(&matter, "permission.whole",
                     "%s asks whether it may pass a report of this agency, %llu objects in all, on to %s%s%.*s", asker,
                     (unsigned long long)whole->count, reader, colon, (int)row->permit.reason.size, reason);
    else
        matter_cause(&matter, codes ? "permission.coded" : "permission.asked",
                     "%s asks whether it may pass an object of this agency%s%s on to %s%s%.*s", asker,
                     codes ? " with the handling code " : "", permission_codes_text(codes), reader, colon,
                     (int)row->permit.reason.size, reason);
    grant_command(engine, &matter, whole, codes);
    matter_subject(&matter, ABOUT_PERMISSION, whole->id, CAN(GRANT) | CAN(DENY));
    telling->visitor->visit(telling->visitor->context, &matter);
}

/* --- requests --- */

/* Reports an open matter for a request for information: either this agency has yet to answer another agency's request, or it should
   remind an agency whose answer is late. */
static void request_tell(struct engine *engine, const struct matter_visitor *visitor, uint64_t number,
                         const struct inquiry_row *row) {
    const struct inquiry *inquiry = &row->inquiry;
    const char *other = engine_agency_name(engine, row->head.other);
    struct bytes about = inquiry->about_text;
    struct matter matter = {
        .source = dialogue_inquiries.secrecy(engine, row), .since_ms = inquiry->asked_ms, .deadline_ms = inquiry_row_due_ms(row)};
    char id[2 * INQUIRY_ID_BYTES + 1];
    memcpy(matter.agency_id, row->head.other, AGENCY_ID_BYTES);
    hex_encode(id, bytes_of(inquiry->id, INQUIRY_ID_BYTES));
    matter_id(&matter, MATTER_REQUEST, "%llu", (unsigned long long)number);
    const char *standing = partner_shunned(engine, row->head.other);
    if (row->head.of_us && standing) {
        matter.deadline_ms = 0;
        matter_cause(&matter, "request.shunned", "%s, which is %s, asks for information: it is owed no answer", other, standing);
        matter_command(&matter, "comity request list");
        matter_subject(&matter, ABOUT_REQUEST, bytes_of_text(id), 0);
    } else if (row->head.of_us) {
        matter.urgent = inquiry->urgency != INQUIRY_NORMAL;
        matter_text(&matter, inquiry->text);
        matter_cause(&matter, about.size > 0 ? "request.about" : "request.asked", "%s asks for information (%s)%s%.*s", other,
                     inquiry_kind_name(inquiry->kind), about.size > 0 ? " about " : "", (int)about.size,
                     about.size > 0 ? (const char *)about.data : "");
        matter_value(&matter, "%s", inquiry_urgency_name(inquiry->urgency));
        matter_command(&matter, "comity request answer %s FILE --tlp %s", id, tlp_name(inquiry_row_tlp(row)));
        if (inquiry->kind == INQUIRY_KIND_PRESERVATION) matter_command(&matter, "comity request preserve %s", id);
        matter_subject(&matter, ABOUT_REQUEST, bytes_of_text(id),
                       CAN(REFUSE) | (inquiry->kind == INQUIRY_KIND_PRESERVATION ? CAN(PRESERVE) : CAN(ANSWER)));
    } else {
        matter_cause(&matter, row->head.state > INQUIRY_SENT ? "request.unanswered" : "request.unreceived",
                     "%s has not %s this agency's request for information in time", other,
                     row->head.state > INQUIRY_SENT ? "answered" : "received");
        matter_command(&matter, "comity request show %s", id);
        matter_subject(&matter, ABOUT_REQUEST, bytes_of_text(id), CAN(CANCEL));
    }
    visitor->visit(visitor->context, &matter);
}

static struct matter request_matter(struct engine *engine, const struct inquiry_row *row, const char *what,
                                    char id[static 2 * INQUIRY_ID_BYTES + 1]) {
    const uint64_t due_ms = inquiry_row_due_ms(row);
    struct matter matter = {.source = dialogue_inquiries.secrecy(engine, row), .since_ms = row->head.at_ms, .deadline_ms = due_ms};
    memcpy(matter.agency_id, row->head.other, AGENCY_ID_BYTES);
    hex_encode(id, bytes_of(row->inquiry.id, INQUIRY_ID_BYTES));
    /* A new deadline gives a new id, so that an earlier acknowledgement does not hide it. */
    matter_id(&matter, MATTER_REQUEST, "%.12s-%s-%llx", id, what, (unsigned long long)((due_ms + row->wished_ms) / 1000));
    matter_command(&matter, "comity request show %s", id);
    matter_subject(&matter, ABOUT_REQUEST, bytes_of_text(id), 0);
    return matter;
}

/* While data are preserved: the asker is reminded of the end, and the other side of a wish for more time. */
static void preserved_tell(struct engine *engine, const struct matter_visitor *visitor, const struct inquiry_row *row) {
    const uint64_t due_ms = inquiry_row_due_ms(row), day_ms = 24 * HOUR_MS;
    const char *other = engine_agency_name(engine, row->head.other);
    char id[2 * INQUIRY_ID_BYTES + 1], day[MOMENT_TEXT_BYTES];
    struct matter matter = request_matter(engine, row, "period", id);
    moment_text(day, row->head.of_us ? row->wished_ms : due_ms);
    if (row->head.of_us) {
        if (row->wished_ms <= due_ms) return;
        matter_cause(&matter, "request.preserve.longer", "%s asks to go on preserving data until %.10s", other, day);
        matter_command(&matter, "comity request extend %s --by %llud --reason 'as requested'", id,
                       (unsigned long long)MIN((row->wished_ms - due_ms + day_ms - 1) / day_ms, 366));
        matter.acts = CAN(EXTEND);
    } else {
        if (due_ms > visitor->now_ms + policy_preservation_of(&engine->policy)->reminder_days * 24 * HOUR_MS) return;
        if (inquiry_production_follows(engine, row->inquiry.id, false)) return;
        matter_cause(&matter, "request.preserve.ends",
                     "%s preserves data only until %.10s: ask for them (--kind production --follows), ask for more time (`comity "
                     "request extend`), or cancel the request",
                     other, day);
        matter.acts = CAN(EXTEND) | CAN(CANCEL);
    }
    visitor->visit(visitor->context, &matter);
}

static void cut_short_tell(struct engine *engine, const struct matter_visitor *visitor, const struct inquiry_row *row) {
    const uint64_t kept_ms = row->until_ms != 0 ? inquiry_retention_ms(row->marks) : 0;
    char id[2 * INQUIRY_ID_BYTES + 1], day[MOMENT_TEXT_BYTES];
    if (kept_ms == 0 || kept_ms >= row->until_ms) return;
    struct matter matter = request_matter(engine, row, "kept", id);
    matter.deadline_ms = kept_ms;
    moment_text(day, kept_ms);
    matter_cause(
        &matter, "request.cut-short",
        "a request between this agency and %s will be erased on %.10s, before its extended deadline: its retention has not "
        "moved, so it takes a new request",
        engine_agency_name(engine, row->head.other), day);
    visitor->visit(visitor->context, &matter);
}

void exchange_matters(struct engine *engine, const struct matter_visitor *visitor) {
    const struct dialogue *inquiries = &dialogue_inquiries;
    struct telling telling = {engine, visitor};
    struct inquiry_row row;
    ended_agreements_matters(engine, visitor);
    if (permission_wholes_each(engine, &(struct permission_wholes){permission_waits, permission_tell, &telling}) != OK)
        engine_fail(engine, "out of memory for the requests for permission");
    for (size_t i = 0; (i = dialogue_next(engine, inquiries, i, NULL, 0, &row)) != SIZE_MAX; i++) {
        (void)unsent_apply(engine, &row);
        if (!dialogue_open(inquiries, &row, visitor->now_ms)) continue;
        if (inquiry_row_preserved(&row))
            preserved_tell(engine, visitor, &row);
        else if (row.head.of_us || dialogue_overdue(inquiries, &row, visitor->now_ms))
            request_tell(engine, visitor, dialogue_records(engine, inquiries)->rows[i].number, &row);
        cut_short_tell(engine, visitor, &row);
    }
}
