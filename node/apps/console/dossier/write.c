/* Writes a dossier as JSON and as text. */
#include "node/base/log.h"
#include "node/base/moment.h"
#include "node/control/verdict_told.h"
#include "node/apps/console/dossier/dossier.h"
#include "node/formats/json/document_map.h"
#include "node/formats/stix/title.h"
#include "node/formats/stix/value_kind.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#define SOURCES_MAX 16

static const struct {
    const char *name, *heading;
} sections[DOSSIER_SECTIONS] = {{"subject", ""},
                                {"actor", "Actors"},
                                {"campaign", "Campaigns"},
                                {"malware", "Malware and tools"},
                                {"technique", "Techniques"},
                                {"value", "Indicators"},
                                {"file", "Files"},
                                {"object", "Objects of the event"},
                                {"other", "Other objects"},
                                {"remark", "Notes, opinions and sightings"},
                                {"report", "Reports"},
                                {"mention", "Mentioned in"},
                                {"relationship", "Relationships"},
                                {"", ""}};

const char *dossier_section_name(enum dossier_section section) { return sections[section].name; }

/* The entries of one part, summed up. */
struct part {
    struct dossier_entry sum;
    struct bytes sources[SOURCES_MAX];
    size_t size, source_count;
};

static struct part part_at(const struct dossier *dossier, size_t at) {
    struct part part = {.sum = dossier->entries[at], .size = dossier_part_size(dossier, at)};
    part.sum.seen = part.sum.false_positive = 0;
    for (const struct dossier_entry *entry = dossier->entries + at; entry < dossier->entries + at + part.size; entry++) {
        size_t known = 0;
        while (known < part.source_count && !bytes_equal(part.sources[known], entry->author)) known++;
        if (known == part.source_count && known < SOURCES_MAX) part.sources[part.source_count++] = entry->author;
        if (entry->tlp > part.sum.tlp) part.sum.tlp = entry->tlp;
        if (part.sum.verdict == VERDICT_UNREPORTED) part.sum.verdict = entry->verdict;
        if (part.sum.section == DOSSIER_VALUE && part.sum.value.size > 0 && !bytes_equal(entry->title, part.sum.title))
            part.sum.title = part.sum.value; /* they differ in the port */
        part.sum.in_object |= entry->in_object;
        if (part.sum.tactics.size == 0) part.sum.tactics = entry->tactics;
        part.sum.seen += entry->seen;
        part.sum.false_positive += entry->false_positive;
    }
    return part;
}

/* --- JSON --- */

#define TEXT_KEY(entry, member) KEY_IF((entry)->member.size > 0, KEY(#member, (entry)->member))

static void sources_json(struct json_out *json, const struct part *part) {
    json_out_key(json, "sources");
    json_out_array(json);
    for (size_t i = 0; i < part->source_count; i++) json_out_string(json, part->sources[i]);
    json_out_array_end(json);
}

static void head_json(struct json_out *json, const struct dossier_entry *head) {
    json_out_object(json);
    json_out_keys(json, KEY("id", head->id), KEY("type", head->type), KEY("title", head->title), KEY("author", head->author),
                  KEY("own", head->own), KEY("tlp", tlp_name(head->tlp)), KEY_TIME("modified", head->modified_ms),
                  KEY("revoked", head->revoked), KEY("text", head->text), TEXT_KEY(head, value));
    json_out_key(json, "stored");
    json_out_raw(json, head->json.size > 0 ? head->json : bytes_of_text("{\"object\":{}}"));
    json_out_object_end(json);
}

/* Writes one merged part of a dossier as JSON. Its member `text` is the text of the part's first source. */
static void part_json(struct json_out *json, const struct part *part) {
    const struct dossier_entry *sum = &part->sum;
    json_out_object(json);
    if (sum->section == DOSSIER_RELATIONSHIP)
        json_out_keys(json, KEY("from", sum->from), KEY("verb", sum->title), KEY("to", sum->to), TEXT_KEY(sum, text));
    else
        json_out_keys(json, KEY("section", dossier_section_name(sum->section)), TEXT_KEY(sum, id), KEY("type", sum->type),
                      KEY("title", sum->title), KEY("tlp", tlp_name(sum->tlp)), TEXT_KEY(sum, value),
                      KEY_IF(sum->kind[0], KEY("kind", sum->kind)), VALUE_KIND_KEY(sum->value_kind), TEXT_KEY(sum, code),
                      TEXT_KEY(sum, tactics), TEXT_KEY(sum, template), KEY_IF(sum->in_object, KEY("in_object", sum->in_object)),
                      KEY_IF(sum->section != DOSSIER_HEAD, TEXT_KEY(sum, text)), KEY_IF(sum->revoked, KEY("revoked", sum->revoked)),
                      KEY_IF(sum->section >= DOSSIER_REMARK, KEY_TIME("modified", sum->modified_ms)),
                      KEY_IF(sum->seen > 0, KEY("seen", sum->seen)),
                      KEY_IF(sum->false_positive > 0, KEY("false_positive", sum->false_positive)));
    verdict_json(json, sum->verdict);
    sources_json(json, part);
    json_out_object_end(json);
}

void dossier_json(struct buf *out, const struct dossier *dossier) {
    struct json_out json = json_out_of(out);
    size_t at = 0;
    json_out_object(&json);
    json_out_keys(&json, KEY("title", dossier->title), KEY("type", dossier->entries->type), KEY("id", dossier->entries->id),
                  KEY("cut", dossier->cut), KEY("missing", dossier->missing));
    json_out_key(&json, "heads");
    json_out_array(&json);
    for (size_t i = 0; i < dossier_part_size(dossier, 0); i++) head_json(&json, &dossier->entries[i]);
    json_out_array_end(&json);
    for (int relationships = 0; relationships < 2; relationships++) {
        json_out_key(&json, relationships ? "relationships" : "parts");
        json_out_array(&json);
        while (at < dossier->count && (relationships || dossier->entries[at].section != DOSSIER_RELATIONSHIP)) {
            const struct part part = part_at(dossier, at);
            part_json(&json, &part);
            at += part.size;
        }
        json_out_array_end(&json);
    }
    json_out_object_end(&json);
}

/* --- text --- */

static void safe_put(struct buf *out, struct bytes text) {
    const size_t room = 6 * text.size + 8;
    if (buf_reserve(out, room)) out->size += log_escape((char *)out->data + out->size, room, text);
}

static void title_put(struct buf *out, const struct dossier_entry *entry) {
    const struct bytes before = entry->section == DOSSIER_TECHNIQUE ? entry->code : entry->template;
    if (before.size > 0) {
        safe_put(out, before);
        buf_put_u8(out, ' ');
    }
    safe_put(out, entry->title.size > 0 ? entry->title : bytes_of_text(title_of_type(&(struct title){""}, entry->type)));
}

static void lines_put(struct buf *out, struct bytes text, const char *indent) {
    for (size_t at = 0, size; at < text.size; at += size + 1) {
        const uint8_t *end = memchr(text.data + at, '\n', text.size - at);
        size = end ? (size_t)(end - text.data) - at : text.size - at;
        const size_t shown = size - (size > 0 && text.data[at + size - 1] == '\r');
        if (shown > 0) buf_put_text(out, indent);
        safe_put(out, bytes_of(text.data + at, shown));
        buf_put_u8(out, '\n');
    }
}

static void head_text(struct buf *out, const struct dossier_entry *head) {
    char moment[MOMENT_TEXT_BYTES];
    moment_text(moment, head->modified_ms);
    buf_put_u8(out, '\n');
    safe_put(out, head->author);
    buf_put_format(out, ", %.10s, %s%s: ", moment, tlp_name(head->tlp), head->revoked ? ", revoked" : "");
    safe_put(out, head->id);
    buf_put_u8(out, '\n');
    lines_put(out, head->text, "  ");
}

/* Writes one merged part of a dossier as text. `firsts` has the index of each part's first entry, to name the ends of a
   relationship. */
static void part_text(struct buf *out, const struct part *part, const struct dossier *dossier, const size_t *firsts) {
    const struct dossier_entry *sum = &part->sum;
    buf_put_text(out, "  ");
    if (sum->section == DOSSIER_RELATIONSHIP) {
        title_put(out, &dossier->entries[firsts[sum->from]]);
        buf_put_u8(out, ' ');
        safe_put(out, sum->title);
        buf_put_u8(out, ' ');
    }
    title_put(out, sum->section == DOSSIER_RELATIONSHIP ? &dossier->entries[firsts[sum->to]] : sum);
    if (sum->verdict != VERDICT_UNREPORTED) buf_put_format(out, ": %s", verdict_word_text(verdict_word_of(sum->verdict)));
    if (sum->revoked) buf_put_text(out, ", revoked");
    if (sum->seen > 0) buf_put_format(out, ", seen %" PRIu64, sum->seen);
    if (sum->false_positive > 0) buf_put_format(out, ", false positive %" PRIu64, sum->false_positive);
    for (size_t i = 0; i < part->source_count; i++) {
        buf_put_text(out, i == 0 ? "  (" : ", ");
        safe_put(out, part->sources[i]);
    }
    buf_put_text(out, ")\n");
    if (sum->section == DOSSIER_REMARK) lines_put(out, sum->text, "    ");
}

void dossier_text(struct buf *out, const struct dossier *dossier) {
    size_t *firsts = calloc(dossier->count, sizeof *firsts), at = 0;
    out->failed |= !firsts;
    safe_put(out, dossier->title);
    buf_put_text(out, dossier->title.size > 0 ? "  (" : "(");
    safe_put(out, dossier->entries->type);
    buf_put_text(out, ")\n");
    for (; at < dossier_part_size(dossier, 0); at++) head_text(out, &dossier->entries[at]);
    while (firsts && at < dossier->count) {
        const struct part part = part_at(dossier, at);
        firsts[part.sum.part] = at;
        if (part.sum.section != dossier->entries[at - 1].section) buf_put_format(out, "\n%s\n", sections[part.sum.section].heading);
        part_text(out, &part, dossier, firsts);
        at += part.size;
    }
    if (dossier->missing > 0)
        buf_put_format(out, "\nIt refers to %" PRIu64 " more object%s, which this node does not have or may not show.\n",
                       dossier->missing, dossier->missing == 1 ? "" : "s");
    if (dossier->cut) buf_put_text(out, "\nThis dossier is too large to be shown whole: some parts are left out.\n");
    free(firsts);
}
