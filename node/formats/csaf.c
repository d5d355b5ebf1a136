#define _GNU_SOURCE /* memmem */
#include "node/formats/csaf.h"

#include "node/base/texts.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/jsonpick.h"
#include "node/formats/json/jsontree_out.h"
#include "node/formats/markings/typed_label.h"
#include "node/formats/stix/flaw.h"
#include "node/formats/table/jsonrows.h"
#include "node/formats/table/made.h"
#include "node/formats/text/date.h"

#include <stdlib.h>
#include <sys/param.h>

#define TITLE_BYTES_MAX 600
#define NOT_TO_SHARE    "00000000-0000-0000-0000-000000000000" /* the sharing group "No sharing allowed" of 2.1 */

struct csaf {
    const struct intake_options *options;
    struct buf rest; /* the input from the first unread document on */
    size_t enough;   /* `rest` is looked at again when it has this size, so that a long document is not scanned for each chunk */
    bool open;       /* an array has begun, and has not ended */
    struct intake_place place;
    struct jsontree tree;
    struct buf name, members, fix;
};

/* What all entries of a document share. */
struct advisory {
    uint32_t root;
    struct bytes publisher, id, title, url;
    enum tlp tlp;
};

static bool has(struct bytes text, const char *part) { return text.size > 0 && memmem(text.data, text.size, part, strlen(part)); }

/* Members may stand in any order, and those in front of `document` may be long. */
bool csaf_likely(struct bytes head) {
    static const char *const firsts[] = {"\"document\"", "\"$schema\"", "\"vulnerabilities\""};
    const struct bytes start = bytes_trimmed_of(head, "[{ \t\r\n");
    if (bytes_begins(start, "\"product_tree\"")) return true;
    for (size_t i = 0; i < countof(firsts); i++)
        if (bytes_begins(start, firsts[i]) && (has(head, "\"csaf_version\"") || has(head, "\"product_status\""))) return true;
    return false;
}

bool csaf_is_document(struct bytes text) {
    return text.size <= CSAF_DOCUMENT_BYTES_MAX && jsonpick_exists(text, "document.csaf_version");
}

struct csaf *csaf_new(const struct intake_options *options) {
    struct csaf *csaf = calloc(1, sizeof *csaf);
    if (!csaf) return nullptr;
    *csaf = (struct csaf){.options = options, .place.line = 1};
    if (jsontree_init(&csaf->tree) == OK) return csaf;
    csaf_free(csaf);
    return nullptr;
}

void csaf_free(struct csaf *csaf) {
    if (!csaf) return;
    jsontree_free(&csaf->tree);
    buf_free(&csaf->rest);
    buf_free(&csaf->name);
    buf_free(&csaf->members);
    buf_free(&csaf->fix);
    free(csaf);
}

static uint32_t member_of(const struct jsontree *tree, uint32_t object, const char *key) {
    return object != 0 ? jsontree_member(tree, object, bytes_of_text(key)) : 0;
}

static struct bytes string_of(const struct jsontree *tree, uint32_t object, const char *key) {
    return object != 0 ? jsontree_string(tree, object, key) : bytes_of(nullptr, 0);
}

/* 0: it is no array, or an empty one. */
static uint32_t list_of(const struct jsontree *tree, uint32_t object, const char *key) {
    const uint32_t list = member_of(tree, object, key);
    return list != 0 && jsontree_at(tree, list)->kind == JSONTREE_ARRAY && jsontree_at(tree, list)->child != 0 ? list : 0;
}

static uint64_t time_of(const struct jsontree *tree, uint32_t object, const char *key) {
    const struct bytes text = string_of(tree, object, key);
    uint64_t ms = 0;
    return text.size > 0 && date_parse(&ms, text, DATE_ORDER_UNKNOWN) == DATE_GOOD ? ms : 0;
}

static void leave_out(const struct csaf *csaf, const char *reason) {
    if (csaf->options->leave_out) csaf->options->leave_out(csaf->options->context, &csaf->place, reason, 1);
}

static void refuse(const struct csaf *csaf, const char *reason) {
    csaf->options->refuse(csaf->options->context, &csaf->place, nullptr, reason);
}

/* --- one entry of `vulnerabilities` --- */

/* A statement that products are not affected, or are still being examined, advises nothing. */
static bool advises(const struct jsontree *tree, uint32_t entry) {
    static const char *const affected[] = {"known_affected", "first_affected", "last_affected",
                                           "fixed",          "first_fixed",    "recommended"};
    const uint32_t status = member_of(tree, entry, "product_status");
    for (size_t i = 0; i < countof(affected); i++)
        if (list_of(tree, status, affected[i]) != 0) return true;
    return status == 0 && list_of(tree, entry, "flags") == 0;
}

/* Adds the remedies of one category that the text lacks. */
static void remedies_add(struct csaf *csaf, uint32_t entry, const char *category, struct flaw *flaw) {
    const struct jsontree *tree = &csaf->tree;
    struct buf *fix = &csaf->fix;
    JSONTREE_EACH (remedy, tree, list_of(tree, entry, "remediations")) {
        const struct bytes details = bytes_trimmed(string_of(tree, remedy, "details"));
        if (!bytes_equal_text(string_of(tree, remedy, "category"), category) || details.size == 0) continue;
        if (flaw->url.size == 0) flaw->url = string_of(tree, remedy, "url");
        if (fix->size > FLAW_TEXT_BYTES_MAX || (fix->size > 0 && memmem(fix->data, fix->size, details.data, details.size)))
            continue;
        if (fix->size > 0) buf_put_u8(fix, '\n');
        buf_put(fix, details);
    }
}

/* A document may have several entries for one CVE. False: none of them advises anything. */
static bool flaw_gather(struct csaf *csaf, const uint32_t *entries, size_t count, struct flaw *flaw) {
    const struct jsontree *tree = &csaf->tree;
    bool any = false;
    buf_clear(&csaf->fix);
    for (size_t i = 0; i < count; i++) {
        if (!advises(tree, entries[i])) continue;
        any = true;
        remedies_add(csaf, entries[i], "vendor_fix", flaw);
        JSONTREE_EACH (known, tree, list_of(tree, entries[i], "first_known_exploitation_dates")) {
            const uint64_t ms = time_of(tree, known, "exploitation_date");
            if (ms != 0 && (flaw->exploited_ms == 0 || ms < flaw->exploited_ms)) flaw->exploited_ms = ms;
        }
    }
    flaw->patch = csaf->fix.size > 0;
    for (size_t i = 0; !flaw->patch && i < count; i++) {
        if (!advises(tree, entries[i])) continue;
        remedies_add(csaf, entries[i], "workaround", flaw);
        remedies_add(csaf, entries[i], "mitigation", flaw);
    }
    flaw->fix = bytes_of_buf(&csaf->fix);
    return any;
}

static enum err flaw_deliver(struct csaf *csaf, const struct advisory *advisory, struct bytes cve, const uint32_t *entries,
                             size_t count) {
    const struct intake_options *options = csaf->options;
    struct flaw flaw = {.advisory = advisory->id, .advisory_url = advisory->url};
    const bool advised = flaw_gather(csaf, entries, count, &flaw);
    struct json_out json = json_out_of(&csaf->members);
    if (flaw.url.size == 0) flaw.url = advisory->url;
    buf_clear(&csaf->name);
    buf_clear(&csaf->members);
    const struct bytes parts[] = {advisory->publisher, advisory->id, cve};
    for (size_t i = 0; i < countof(parts); i++) {
        buf_put(&csaf->name, parts[i]);
        buf_put_u8(&csaf->name, '\n');
    }
    json_out_keys(&json, KEY("description", advisory->title));
    flaw_members_put(&csaf->members, cve, &flaw);
    if (csaf->name.failed || csaf->members.failed || csaf->fix.failed) return ERR_MEMORY;
    const struct made made = {.type = "vulnerability",
                              .name = bytes_of_buf(&csaf->name),
                              .members = bytes_of_buf(&csaf->members),
                              .tlp = advisory->tlp,
                              .value = {OBSERVABLE_TEXT, cve},
                              .converted = true};
    if (advised) return made_deliver(&made, options, csaf->place);
    /* An earlier revision may have said otherwise. */
    char id[ITEM_ID_BYTES_MAX + 1];
    const enum err err = made_id(id, &made, options);
    leave_out(csaf, "vulnerabilities by which no product is known to be affected");
    if (err == OK && options->withdraw) options->withdraw(options->context, &csaf->place, id);
    return err;
}

struct numbered {
    char cve[CVE_BYTES_MAX + 4];
    uint32_t entry;
};

static int number_order(const void *a, const void *b) {
    const struct numbered *one = a, *other = b;
    const int order = strcmp(one->cve, other->cve);
    return order != 0 ? order : (one->entry > other->entry) - (one->entry < other->entry);
}

static enum err entries_deliver(struct csaf *csaf, const struct advisory *advisory) {
    SCOPED struct buf all = {}, same = {};
    JSONTREE_EACH (entry, &csaf->tree, list_of(&csaf->tree, advisory->root, "vulnerabilities")) {
        struct numbered one = {.entry = entry};
        if (cve_read((uint8_t *)one.cve, string_of(&csaf->tree, entry, "cve")).size > 0)
            buf_put_raw(&all, &one, sizeof one);
        else
            leave_out(csaf, "vulnerabilities without a CVE number");
    }
    const struct numbered *list = (const void *)all.data;
    const size_t count = all.size / sizeof *list;
    enum err err = buf_result(&all);
    if (count > 1) qsort(all.data, count, sizeof *list, number_order);
    for (size_t i = 0; err == OK && i < count; i++) {
        buf_put_raw(&same, &list[i].entry, sizeof list->entry);
        if (i + 1 < count && strcmp(list[i].cve, list[i + 1].cve) == 0) continue;
        err = same.failed ? ERR_MEMORY
                          : flaw_deliver(csaf, advisory, bytes_of_text(list[i].cve), (const void *)same.data,
                                         same.size / sizeof list->entry);
        buf_clear(&same);
    }
    return err;
}

/* --- one document --- */

/* False: it has a label that is none. WHITE is the CLEAR of 2.0. */
static bool label_read(const struct jsontree *tree, uint32_t document, enum tlp *out) {
    const uint32_t distribution = member_of(tree, document, "distribution"), tlp = member_of(tree, distribution, "tlp");
    const struct bytes label = string_of(tree, tlp, "label"), text = string_of(tree, distribution, "text");
    *out = bytes_equal_text(label, "WHITE") ? TLP_CLEAR : TLP_NONE;
    if (tlp != 0 && *out == TLP_NONE && (label.size == 0 || !tlp_parse(out, label))) return false;
    if (text.size > 0) *out = tlp_stricter(*out, typed_label(text));
    if (bytes_equal_text(string_of(tree, member_of(tree, distribution, "sharing_group"), "id"), NOT_TO_SHARE)) *out = TLP_RED;
    return true;
}

/* The page for people, if the document names one beside itself. */
static struct bytes link_of(const struct jsontree *tree, uint32_t document) {
    struct bytes link = {};
    JSONTREE_EACH (reference, tree, list_of(tree, document, "references"))
        if (bytes_equal_text(string_of(tree, reference, "category"), "self") && (link.size == 0 || bytes_ends(link, ".json")))
            link = string_of(tree, reference, "url");
    return link;
}

static enum err document_read(struct csaf *csaf, struct bytes text) {
    const struct jsontree *tree = &csaf->tree;
    struct advisory advisory = {};
    struct jsonwalk_fault fault = {};
    jsontree_clear(&csaf->tree);
    const enum err err = jsontree_add(&csaf->tree, text, &advisory.root, &fault);
    if (err != OK && err != ERR_MEMORY) refuse(csaf, fault.reason);
    if (err != OK) return err == ERR_MEMORY ? err : OK;
    const uint32_t document = member_of(tree, advisory.root, "document"), tracking = member_of(tree, document, "tracking");
    const struct bytes version = string_of(tree, document, "csaf_version"), category = string_of(tree, document, "category");
    advisory.publisher = string_of(tree, member_of(tree, document, "publisher"), "namespace");
    advisory.id = string_of(tree, tracking, "id");
    advisory.title = string_of(tree, document, "title");
    advisory.url = link_of(tree, document);
    if (advisory.title.size > TITLE_BYTES_MAX)
        for (advisory.title.size = TITLE_BYTES_MAX; (advisory.title.data[advisory.title.size] & 0xc0) == 0x80;)
            advisory.title.size--;
    if (!bytes_equal_text(version, "2.0") && !bytes_equal_text(version, "2.1"))
        refuse(csaf, "this is no document of CSAF 2.0 or 2.1: see its document.csaf_version");
    else if (advisory.id.size == 0 || advisory.id.size > TITLE_BYTES_MAX)
        refuse(csaf, "this CSAF document has no usable document.tracking.id");
    else if (!label_read(tree, document, &advisory.tlp))
        refuse(csaf, "its document.distribution.tlp.label is no label of TLP");
    else if (!advisory.tlp && !csaf->options->tlp)
        refuse(csaf, "this CSAF document has no TLP label: give one");
    else if (bytes_equal_text(category, "csaf_withdrawn") || bytes_equal_text(category, "csaf_superseded"))
        leave_out(csaf, "advisories that are withdrawn or superseded");
    else if (list_of(tree, advisory.root, "vulnerabilities") == 0)
        leave_out(csaf, "advisories that name no vulnerability");
    else if (!intake_too_old(csaf->options, time_of(tree, tracking, "current_release_date"), csaf->place))
        return entries_deliver(csaf, &advisory);
    return OK;
}

/* --- the stream --- */

static struct bytes pass(struct csaf *csaf, struct bytes rest, size_t size) {
    for (size_t i = 0; i < size; i++) csaf->place.line += rest.data[i] == '\n';
    csaf->place.byte_offset += size;
    return bytes_of(rest.data + size, rest.size - size);
}

static enum err documents_read(struct csaf *csaf) {
    struct bytes rest = bytes_of_buf(&csaf->rest);
    enum err err = buf_result(&csaf->rest);
    while (err == OK && rest.size > 0) {
        const uint8_t first = rest.data[0];
        const size_t size = first == '{' ? jsonrows_object_size(rest) : 1;
        if (first == 0 || !strchr("{[], \t\r\n", first) || (size > 0 ? size : rest.size) > CSAF_DOCUMENT_BYTES_MAX) {
            refuse(csaf, first == '{' ? "a CSAF document may have 64 MiB" : "a CSAF document has to begin here");
            return ERR_SYNTAX;
        }
        if (size == 0) break;
        if (first == '[' || first == ']') csaf->open = first == '[';
        csaf->place.index += first == '{';
        if (first == '{') err = document_read(csaf, bytes_of(rest.data, size));
        rest = pass(csaf, rest, size);
    }
    if (rest.size > 0) memmove(csaf->rest.data, rest.data, rest.size);
    csaf->rest.size = rest.size;
    csaf->enough = MIN(2 * rest.size, CSAF_DOCUMENT_BYTES_MAX + 1);
    return err;
}

enum err csaf_feed(struct csaf *csaf, struct bytes chunk) {
    buf_put(&csaf->rest, chunk);
    return csaf->rest.size >= csaf->enough ? documents_read(csaf) : buf_result(&csaf->rest);
}

enum err csaf_finish(struct csaf *csaf) {
    const enum err err = documents_read(csaf);
    if (err != OK || (csaf->rest.size == 0 && !csaf->open)) return err;
    refuse(csaf, "the input ends inside a CSAF document, or inside their list");
    return ERR_TRUNCATED;
}
