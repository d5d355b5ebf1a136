#include "node/apps/console/engine/dossiers/value_facts.h"

#include "node/apps/console/requests.h"
#include "node/control/requests_wholes.h"
#include "node/engine/base/ledger/ledger_shown.h"
#include "node/engine/holdings/own_records/case_keys.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/apps/victims/engine/notify/host_index.h"
#include "node/apps/victims/engine/notify/host_survey.h"
#include "node/engine/holdings/objects/register.h"
#include "node/engine/base/policy/constituents.h"
#include "node/engine/base/policy/secrecy_of.h"
#include "node/engine/serving/query/tags_ask.h"
#include "node/engine/base/runtime/answer.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/stix/title.h"
#include "node/formats/values/observable.h"
#include "node/formats/values/url_form.h"

#include <stdlib.h>

#define SURVEY_TURNS 4 /* for the rows of one host */

struct asking {
    struct engine *engine;
    struct client *client;
    struct value_facts *facts;
    struct observable value;
    size_t most;
    struct finding_sight sight;
    struct finding_reader reader;
    struct object_view view;
};

static bool may(const struct principal *principal, unsigned right) {
    return principal->role == BY_LOGIN || (principal->rights & right) != 0;
}

static bool has_room(struct asking *asking, const struct value_rows *list) {
    asking->facts->cut |= list->rows.count >= asking->most;
    return list->rows.count < asking->most;
}

/* --- findings --- */

static bool is_value(const struct asking *asking, struct observable value) {
    return value.kind == asking->value.kind && bytes_equal(value.value, asking->value.value);
}

/* asking->view is the row's part. */
static void finding_put(struct asking *asking, const struct finding_head *head, const struct finding *row,
                        const struct problem_name *problem, enum host_state state) {
    char id[REGISTER_ID_CHARS + 1];
    if (!has_room(asking, &asking->facts->findings)) return;
    ledger_shown(asking->engine, asking->client, asking->view.cursor);
    register_id_text(id, head->notification);
    document_row(&asking->facts->findings.rows, KEY("agency", AGENCY(asking->engine, asking->view.author)),
                 KEY("notification", (const char *)id), KEY_IF(finding_problem_port(row), KEY("port", row->port)),
                 KEY("problem", (const char *)problem->text), KEY("seen_ms", row->seen_ms), KEY("state", host_state_name(state)),
                 KEY("tlp", tlp_name(asking->view.item.tlp)), KEY("to", AGENCY(asking->engine, head->to)),
                 KEY("type", row->type->name));
}

static enum err pair_put(struct asking *asking, const struct surveyed *pair) {
    struct problem_name problem;
    struct finding_head head;
    struct finding row;
    enum err err = surveyed_read(pair, &asking->sight, &asking->reader, &row, &problem);
    if (err == OK) err = object_view_at(asking->engine, &asking->view, pair->cursor);
    if (err == OK && is_value(asking, finding_host(&row)) && finding_head_pick(&head, &asking->view.item))
        finding_put(asking, &head, &row, &problem, pair->state);
    return err == ERR_NOT_FOUND ? OK : err;
}

static int latest_first(const void *a, const void *b) {
    const struct surveyed *x = a, *y = b;
    return x->seen_ms != y->seen_ms ? (x->seen_ms < y->seen_ms) - (x->seen_ms > y->seen_ms) : (x->key > y->key) - (x->key < y->key);
}

/* The index has the findings that were sent to this agency under their hosts. */
static enum err host_find(struct asking *asking) {
    struct host_survey survey = {0};
    enum err err = OK;
    host_survey_of_host(&survey, asking->engine, asking->value);
    for (size_t turn = 0; err == OK && !survey.passed && turn < SURVEY_TURNS; turn++)
        err = host_survey_turn(&survey, &asking->sight);
    asking->facts->cut |= !survey.passed || !finding_index_complete(asking->engine);
    const size_t count = survey.passed ? survey.count : 0;
    if (count > 1) qsort(survey.pairs, count, sizeof *survey.pairs, latest_first);
    for (size_t i = 0; err == OK && i < count && has_room(asking, &asking->facts->findings); i++)
        err = pair_put(asking, &survey.pairs[i]);
    host_survey_free(&survey);
    return err;
}

static void row_put(struct asking *asking, const struct finding *row, struct row_mark mark) {
    struct problem_name problems[ROW_PROBLEMS_MAX];
    struct host_history history = {0};
    struct host_claim claim = {0};
    host_history_add(&history, row->seen_ms, asking->view.head.arrived_ms, mark);
    host_claim_add(&claim, mark);
    const enum host_state state = host_state_of(&history, &claim, engine_wall_ms(asking->engine));
    for (size_t i = 0, count = finding_problems(problems, row); i < count; i++)
        finding_put(asking, &asking->reader.head, row, &problems[i], state);
}

/* Adds the part's rows that host_find has not: those that went to a member, and those that name the value beside their host. */
static enum err part_find(struct asking *asking, uint64_t cursor) {
    struct observable values[FINDING_VALUES_MAX];
    struct finding row;
    const struct indexed_part *part = cursor != 0 ? finding_index_part(asking->engine, cursor) : NULL;
    if (!part || object_view_at(asking->engine, &asking->view, cursor) != OK || !finding_sight_part(&asking->sight, &asking->view))
        return OK;
    const enum err err = finding_reader_open(&asking->reader, &asking->view.item);
    for (size_t at = 0; err == OK && at < asking->reader.count; at++) {
        if (!finding_reader_row(&asking->reader, at, &row) || (part->ours && is_value(asking, finding_host(&row)))) continue;
        for (size_t i = finding_values(values, &row); i-- > 0;)
            if (is_value(asking, values[i])) row_put(asking, &row, indexed_mark(part, at));
    }
    return err == ERR_FORMAT ? OK : err;
}

static enum err findings_find(struct asking *asking) {
    struct engine *engine = asking->engine;
    if (finding_index_of(engine)->count == 0) return OK;
    enum err err = finding_sight_open(&asking->sight, engine, asking->client, true);
    if (err == OK) err = finding_index_settle(engine);
    if (err == OK) err = host_find(asking);
    for (int received = 0; err == OK && received < 2; received++) {
        struct notified_host parts = {0};
        const uint32_t before = asking->facts->findings.rows.count;
        err = notified_host_find(engine, asking->value, received, &parts);
        if (err == OK) err = part_find(asking, parts.cursor);
        if (err == OK && asking->facts->findings.rows.count == before) err = part_find(asking, parts.earlier);
    }
    return err;
}

/* --- the constituent, and cases --- */

static void constituent_put(struct asking *asking) {
    struct observable value = asking->value;
    struct route_host host = {0};
    struct url_comparable url;
    if (value.kind == OBSERVABLE_URL && url_comparable(&url, value.value)) value = url.site;
    const struct bytes bytes = value.value;
    if ((value.kind == OBSERVABLE_IPV4 || value.kind == OBSERVABLE_IPV6) && bytes.data[bytes.size - 1] == 8 * (bytes.size - 1))
        host.address = bytes;
    if (value.kind == OBSERVABLE_DOMAIN) host.domain = bytes;
    for (size_t at = 0; value.kind == OBSERVABLE_EMAIL && at < bytes.size; at++)
        if (bytes.data[at] == '@') host.domain = bytes_of(bytes.data + at + 1, bytes.size - at - 1);
    const struct constituent *row = host.address.size + host.domain.size > 0 ? constituent_of_host(asking->engine, &host) : NULL;
    if (!row) return;
    SCOPED struct buf contact = {0};
    constituent_contact_text(&contact, row->contact);
    document_row(&asking->facts->constituents.rows, KEY("contact", bytes_of_buf(&contact)), KEY("name", row->name),
                 KEY("sector", row->sector));
    asking->facts->constituents.rows.values.failed |= contact.failed;
}

static void cases_find(struct asking *asking, struct bytes text) {
    struct engine *engine = asking->engine;
    struct case_sought sought;
    struct own_record record;
    struct case_row row;
    if (case_rows_of(engine)->live == 0) return;
    struct case_search search = {.sought = &sought};
    bool more = case_sought_of(&sought, text);
    for (uint64_t after = 0; more && case_search_next(engine, &search, &after, &row);) {
        if (!own_record_of(engine, &row, &record) || case_sought_in(&sought, &record.item) != SUBJECT_EXACT) continue;
        const struct secrecy secrecy = own_record_secrecy(engine, &record);
        if (secrecy_shown(engine, &asking->client->principal, &secrecy) && (more = has_room(asking, &asking->facts->cases)))
            document_row(&asking->facts->cases.rows, KEY("case", record.file.name), KEY("id", record.item.id),
                         KEY("title", TITLE_OF(&record.item)), KEY("tlp", tlp_name(record.item.tlp)));
    }
    case_sought_free(&sought);
}

/* --- all of it --- */

enum err value_facts_find(struct value_facts *out, struct engine *engine, struct client *client, struct bytes text,
                          struct observable value, size_t most) {
    const struct principal *principal = &client->principal;
    /* A user or token gives no reason for a look-up, and so gets nothing that needs one. */
    const bool reasoned = principal->role == BY_LOGIN || !engine->policy.reason_for_looking;
    out->findings.allowed = principal->role != BY_API || may(principal, RIGHT_FINDINGS);
    out->constituents.allowed = may(principal, RIGHT_CONSTITUENTS) && constituents_shown(principal);
    out->cases.allowed = may(principal, RIGHT_RECORDS) && reasoned;
    out->tags.allowed = may(principal, RIGHT_TAGS) && reasoned;
    if (value.kind == 0 || !(out->findings.allowed || out->constituents.allowed || out->cases.allowed || out->tags.allowed))
        return OK;
    struct asking asking = {.engine = engine, .client = client, .facts = out, .value = value, .most = most};
    enum err err = out->findings.allowed ? findings_find(&asking) : OK;
    finding_reader_free(&asking.reader);
    if (out->constituents.allowed) constituent_put(&asking);
    if (out->cases.allowed) cases_find(&asking, text);
    if (err == OK && out->tags.allowed) err = tags_of_value(&out->tags.rows, engine, client, value);
    return err;
}

size_t value_facts_shown(const struct value_facts *facts) {
    return (size_t)facts->findings.rows.count + facts->cases.rows.count + facts->tags.rows.count;
}

void value_facts_free(struct value_facts *facts) {
    buf_free(&facts->findings.rows.values);
    buf_free(&facts->constituents.rows.values);
    buf_free(&facts->cases.rows.values);
    buf_free(&facts->tags.rows.values);
}

enum err value_facts_ask(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct bytes text = ((const struct ask_known_value *)frame->record)->text;
    struct observable values[OBSERVABLE_CANDIDATES_MAX] = {{0}};
    struct value_facts facts = {0};
    struct arena arena = {0};
    (void)observable_guess(values, text, &arena);
    enum err err = value_facts_find(&facts, engine, client, text, values[0], VALUE_FACTS_MOST);
    if (value_facts_shown(&facts) > 0) {
        ledger_access(engine, client, "search");
        ledger_access_asked(engine, client, (uint8_t)values[0].kind, values[0].value);
        ledger_client_of(client)->look.shown += value_facts_shown(&facts);
    }
    if (err == OK) err = reply(client, frame, VALUE_FACTS_KEYS(&facts));
    value_facts_free(&facts);
    arena_free(&arena);
    return err;
}
