#include "node/apps/hits/engine/finds.h"

#include "crypto/bisect.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/exchange/reply.h"

#include <stdlib.h>
#include <sys/param.h>

/* size of a case's id and a partner's id, with which a struct find_place begins */
#define PAIR_BYTES   (CASE_ID_BYTES + AGENCY_ID_BYTES)
#define REQUEST_TEXT "A hit/no-hit question showed that you list this subject. What can you share about it?"

/* --- the index --- */

static int place_compare(const void *one, const void *other) {
    const struct find_place *first = one, *second = other;
    const int order = memcmp(one, other, PAIR_BYTES);
    return order != 0 ? order : (first->row > second->row) - (first->row < second->row);
}

void finds_work(struct engine *engine) {
    struct finds *finds = finds_of(engine);
    const size_t before = finds->count;
    struct hit_found found;
    struct case_row row;
    size_t kept = 0;
    while (case_row_next(engine, NULL, NOTE_HIT, &finds->after, &row)) {
        if (!hit_found_read(&found, row.body)) continue;
        struct find_place *grown = array_room(finds->places, finds->count, &finds->capacity, sizeof *grown);
        if (!grown) {
            engine_fail(engine, "out of memory for the hits of hit/no-hit");
            return;
        }
        finds->places = grown;
        memcpy(grown[finds->count].case_id, row.case_id, CASE_ID_BYTES);
        memcpy(grown[finds->count].agency_id, found.agency_id, AGENCY_ID_BYTES);
        grown[finds->count++].row = finds->after;
    }
    if (finds->count == before) return;
    for (size_t i = 0; i < finds->count; i++)
        if (case_row_at(engine, finds->places[i].row, &row)) finds->places[kept++] = finds->places[i];
    finds->count = kept;
    qsort(finds->places, finds->count, sizeof *finds->places, place_compare);
}

void finds_free(struct engine *engine) {
    free(finds_of(engine)->places);
    *finds_of(engine) = (struct finds){0};
}

struct secrecy find_secrecy(struct engine *engine, const struct case_file *file, struct bytes record) {
    struct own_record own;
    struct case_row row;
    if (record.size > 0 && case_row_find(engine, file->id, CASE_ROW_RECORD, record.data, &row) && own_record_of(engine, &row, &own))
        return own_record_secrecy(engine, &own);
    return case_secrecy(file);
}

/* Reads a hit without its case; *record: the key of the own record that its value is from. */
static bool find_read(const struct engine *engine, size_t index, struct find *out, struct bytes *record) {
    struct hit_subject subject;
    struct case_row row, subject_row;
    if (!case_row_at(engine, finds_of(engine)->places[index].row, &row) || !hit_found_read(&out->found, row.body)) return false;
    if (!case_row_find(engine, row.case_id, NOTE_SUBJECT, out->found.subject, &subject_row)) return false;
    if (!hit_subject_read(&subject, subject_row.body)) return false;
    memcpy(out->key, row.key, CASE_KEY_BYTES);
    out->text = subject.text;
    *record = subject_row.about;
    return true;
}

bool finds_at(struct engine *engine, size_t index, struct find *out) {
    struct bytes record;
    if (!find_read(engine, index, out, &record) || !case_of_id(engine, finds_of(engine)->places[index].case_id, &out->file))
        return false;
    out->secrecy = find_secrecy(engine, &out->file, record);
    return true;
}

/* --- results --- */

static size_t pair_first(const struct finds *finds, const struct find_place *pair) {
    return BISECT(i, 0, finds->count, memcmp(&finds->places[i], pair, PAIR_BYTES) < 0);
}

/* Compares the partner's earlier hits with its new result. Sets *news to the points whose hits are not on record with that
   grade. */
static enum err earlier_settle(struct engine *engine, struct store_batch *batch, const struct find_place *pair,
                               const struct hit_points *points, const struct hit_result *result, uint64_t *news) {
    const struct finds *finds = finds_of(engine);
    enum err err = OK;
    *news = result->hits;
    for (size_t at = pair_first(finds, pair); at < finds->count && memcmp(&finds->places[at], pair, PAIR_BYTES) == 0; at++) {
        struct bytes record;
        struct find earlier;
        bool outdated = false;
        if (err != OK || !find_read(engine, at, &earlier, &record)) continue;
        for (size_t i = 0; i < points->real; i++) {
            const uint64_t hits = result->hits & points->points[i].of_subject;
            if (!hit_point_leads(points, i) || !bytes_equal(points->points[i].text, earlier.text)) continue;
            outdated = hits ? hit_points_grade(points, hits) != earlier.found.grade : result->outcome == HIT_ANSWERED;
            if (!outdated) *news &= ~hits;
        }
        if (outdated) err = case_row_remove(engine, batch, pair->case_id, NOTE_HIT, earlier.key);
    }
    return err;
}

enum err finds_note(struct engine *engine, struct store_batch *batch, const uint8_t case_id[static CASE_ID_BYTES],
                    const struct hit_asked *asked, const struct hit_points *points, const struct hit_result *result) {
    struct hit_found found = {.kind = asked->kind, .found_ms = engine_wall_ms(engine)};
    struct find_place pair = {0};
    uint8_t key[CASE_KEY_BYTES];
    uint64_t news;
    memcpy(pair.case_id, case_id, CASE_ID_BYTES);
    memcpy(pair.agency_id, result->agency_id, AGENCY_ID_BYTES);
    memcpy(found.agency_id, result->agency_id, AGENCY_ID_BYTES);
    memcpy(found.question, asked->id, HIT_ID_BYTES);
    finds_work(engine);
    enum err err = earlier_settle(engine, batch, &pair, points, result, &news);
    for (size_t i = 0; err == OK && i < points->real; i++) {
        const struct hit_point *point = &points->points[i];
        if (!hit_point_leads(points, i) || !(news & point->of_subject)) continue;
        found.grade = hit_points_grade(points, news & point->of_subject);
        memcpy(found.subject, point->subject_key, CASE_KEY_BYTES);
        random_bytes(&engine->random, key, sizeof key);
        err = hit_note_put(engine, batch, &(struct hit_note){case_id, key, NOTE_HIT, point->record, hit_found_schema(), &found});
        /* Two own records may have the same value, which is stored as only one hit. */
        for (size_t k = i; k < points->real; k++)
            if (!points->points[k].erased && bytes_equal(points->points[k].text, point->text)) news &= ~(1ull << k);
    }
    return err;
}

/* --- for people --- */

static void option_put(struct buf *out, const char *name, struct bytes value) {
    if (value.size == 0) return;
    buf_put_format(out, " --%s ", name);
    if (matter_word_good(value)) {
        buf_put(out, value);
        return;
    }
    buf_put_u8(out, '\'');
    for (size_t i = 0; i < value.size; i++)
        if (value.data[i] == '\'')
            buf_put_text(out, "'\\''");
        else
            buf_put_u8(out, value.data[i]);
    buf_put_u8(out, '\'');
}

static enum comparison_grade grade_of(const struct find *find) {
    struct identifier number;
    const bool national =
        find->found.kind == COMPARISON_PHONE && identifier_evident(&number, find->text) && identifier_national(&number);
    return national ? COMPARISON_NO_COUNTRY : find->found.grade;
}

void find_put(const struct engine *engine, struct document_rows *rows, const struct find *find) {
    const char *agency = AGENCY(engine, find->found.agency_id);
    const char *request_kind = find->found.kind <= COMPARISON_EMAIL ? "record-check" : "more-information";
    SCOPED struct buf command = {0};
    buf_put_text(&command, "comity request send");
    option_put(&command, "to", bytes_of_text(agency));
    option_put(&command, "kind", bytes_of_text(request_kind));
    option_put(&command, "about", find->text);
    option_put(&command, "tlp", bytes_of_text(tlp_name(find->secrecy.tlp)));
    option_put(&command, "purpose", find->file.purpose);
    option_put(&command, "legal-basis", find->file.legal_basis);
    option_put(&command, "text", bytes_of_text(REQUEST_TEXT));
    document_row(rows, KEY("agency", agency), KEY("case", find->file.name), KEY("command", bytes_of_buf(&command)),
                 KEY_TIME("found", find->found.found_ms), KEY("grade", comparison_grade_name(grade_of(find))),
                 KEY("kind", comparison_kind_name(find->found.kind)), KEY("legal_basis", find->file.legal_basis),
                 KEY("purpose", find->file.purpose), KEY_HEX("question", find->found.question, HIT_GROUP_BYTES),
                 KEY("request_kind", request_kind), KEY("text", REQUEST_TEXT), KEY("tlp", tlp_name(find->secrecy.tlp)),
                 KEY("value", find->text));
    rows->values.failed |= command.failed;
}

/* Reports the hits of one case at one partner, which begin at *at, as one matter. */
static void pair_matter(struct engine *engine, const struct matter_visitor *visitor, size_t *at) {
    const struct finds *finds = finds_of(engine);
    const struct find_place *pair = &finds->places[*at];
    struct matter matter = {.once = true};
    enum comparison_grade best = COMPARISON_NAME_AND_YEAR;
    char name[CASE_NAME_BYTES_MAX + 3], ids[2][9];
    uint64_t count = 0;
    for (; *at < finds->count && memcmp(&finds->places[*at], pair, PAIR_BYTES) == 0; ++*at) {
        struct find find;
        if (!finds_at(engine, *at, &find) || find.file.state != CASE_OPEN || !matter_count(visitor, &matter, find.secrecy, 1))
            continue;
        count++;
        best = MIN(best, find.found.grade);
        matter.since_ms = MAX(matter.since_ms, find.found.found_ms);
        case_name_quoted(name, find.file.name);
        matter_subject(&matter, ABOUT_HITS, find.file.name, 0);
    }
    if (count == 0) return;
    hex_encode(ids[0], bytes_of(pair->case_id, 4));
    hex_encode(ids[1], bytes_of(pair->agency_id, 4));
    memcpy(matter.agency_id, pair->agency_id, AGENCY_ID_BYTES);
    /* A further hit changes the id, so that an acknowledgement does not hide it. */
    if (count == 1)
        matter_id(&matter, MATTER_HIT, "%s-%s", ids[0], ids[1]);
    else
        matter_id(&matter, MATTER_HIT, "%s-%s-%llu", ids[0], ids[1], (unsigned long long)count);
    matter_cause(&matter, best == COMPARISON_NAME_AND_YEAR ? "hit.perhaps" : "hit.found",
                 "%s has a case on %llu subject%s of case %s too%s", engine_agency_name(engine, pair->agency_id),
                 (unsigned long long)count, count == 1 ? "" : "s", name,
                 best == COMPARISON_NAME_AND_YEAR ? ", unless it is chance: only name and year of birth agree" : "");
    matter_command(&matter, "comity hit found %s", name);
    visitor->visit(visitor->context, &matter);
}

void finds_matters(struct engine *engine, const struct matter_visitor *visitor) {
    finds_work(engine);
    for (size_t at = 0; at < finds_of(engine)->count;) pair_matter(engine, visitor, &at);
}
