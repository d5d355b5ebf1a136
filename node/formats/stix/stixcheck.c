#include "node/formats/stix/stixcheck.h"

#include "node/base/hashtable.h"
#include "node/formats/text/percent.h"
#include "node/formats/json/jsonwalk.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define NAME_BYTES_MIN 3
#define NAME_BYTES_MAX 250
#define SHAPES         64 /* the number of valid object structures (jsonwalk_shape) that are cached */

/* The standard's types (sections 4 to 7) and the properties that each requires besides the common ones. "a|b": one of them;
   "a&b|c": a and b, or c. */
static const struct demand {
    const char *type;
    const char *properties[6];
} demands[] = {
    {"attack-pattern", {"name"}},
    {"campaign", {"name"}},
    {"course-of-action", {"name"}},
    {"grouping", {"context", "object_refs"}},
    {"identity", {"name"}},
    {"incident", {"name"}},
    {"indicator", {"pattern", "pattern_type", "valid_from"}},
    {"infrastructure", {"name"}},
    {"intrusion-set", {"name"}},
    {"location", {"region|country|latitude&longitude"}},
    {"malware", {"is_family"}},
    {"malware-analysis", {"product", "result|analysis_sco_refs"}},
    {"note", {"content", "object_refs"}},
    {"observed-data", {"first_observed", "last_observed", "number_observed", "objects|object_refs"}},
    {"opinion", {"opinion", "object_refs"}},
    {"report", {"name", "published", "object_refs"}},
    {"threat-actor", {"name"}},
    {"tool", {"name"}},
    {"vulnerability", {"name"}},
    {"relationship", {"relationship_type", "source_ref", "target_ref"}},
    {"sighting", {"sighting_of_ref"}},
    {"language-content", {"object_ref", "contents"}},
    {"extension-definition", {"name", "schema", "version", "extension_types", "created_by_ref"}},
    {"artifact", {"payload_bin|url&hashes"}},
    {"autonomous-system", {"number"}},
    {"directory", {"path"}},
    {"domain-name", {"value"}},
    {"email-addr", {"value"}},
    {"email-message", {"is_multipart"}},
    {"file", {"hashes|name"}},
    {"ipv4-addr", {"value"}},
    {"ipv6-addr", {"value"}},
    {"mac-addr", {"value"}},
    {"mutex", {"name"}},
    {"network-traffic", {"protocols", "src_ref|dst_ref"}},
    {"software", {"name"}},
    {"url", {"value"}},
    {"user-account", {"user_id|account_login|display_name|credential"}},
};

/* Properties that must be lists, booleans, or numbers in a range. */
static const char *const lists[] = {
    "labels",  "external_references", "object_marking_refs", "granular_markings", "object_refs",  "kill_chain_phases",
    "aliases", "protocols",           "indicator_types",     "malware_types",     "report_types", "roles",
    "sectors"};
static const char *const booleans[] = {"revoked", "is_family", "is_multipart", "defanged", "summary"};

struct stixcheck {
    struct jsonwalk *walk;
    char *reason;
    struct buf names; /* the object's property names, each between zero bytes */
    char property[NAME_BYTES_MAX + 1];
    unsigned depth;
    bool fresh; /* a JSON list or object was just opened and has no element yet */
    bool known; /* the object's type is one that the STIX standard defines */
    uint64_t valid[SHAPES];
};

static void refuse(struct stixcheck *check, const char *what) {
    if (!check->reason[0]) snprintf(check->reason, STIXCHECK_REASON_BYTES, "%.100s: %s", check->property, what);
}

static bool among(const char *const *names, size_t count, const char *name) {
    for (size_t i = 0; i < count; i++)
        if (strcmp(names[i], name) == 0) return true;
    return false;
}

#define AMONG(names, name) among(names, countof(names), name)

static void on_open(void *context, bool object) {
    struct stixcheck *check = context;
    if (check->depth == 1 && check->known && object && AMONG(lists, check->property)) refuse(check, "has to be a list");
    if (check->depth == 1 && check->known && AMONG(booleans, check->property)) refuse(check, "has to be true or false");
    check->depth++;
    check->fresh = true;
}

static void on_close(void *context, bool object) {
    struct stixcheck *check = context;
    if (check->fresh && check->depth > 1) refuse(check, object ? "holds an empty object" : "holds an empty list");
    check->depth--;
    check->fresh = false;
}

static void on_key(void *context, struct bytes key) {
    struct stixcheck *check = context;
    check->fresh = false;
    if (check->depth != 1) return;
    bool good = key.size >= NAME_BYTES_MIN && key.size <= NAME_BYTES_MAX;
    for (size_t i = 0; i < key.size; i++)
        good = good &&
               ((key.data[i] >= 'a' && key.data[i] <= 'z') || (key.data[i] >= '0' && key.data[i] <= '9') || key.data[i] == '_');
    snprintf(check->property, sizeof check->property, "%.*s", (int)(key.size < NAME_BYTES_MAX ? key.size : NAME_BYTES_MAX),
             key.size > 0 ? (const char *)key.data : "");
    if (!good && !bytes_equal_text(key, "id")) refuse(check, "is not a valid property name (3 to 250 of a-z, 0-9 and _)");
    buf_put_text(&check->names, check->property);
    buf_put_u8(&check->names, 0);
}

static void on_string(void *context, struct bytes value) {
    struct stixcheck *check = context;
    (void)value;
    check->fresh = false;
    if (check->depth == 1 && check->known && AMONG(lists, check->property)) refuse(check, "has to be a list");
    if (check->depth == 1 && check->known && AMONG(booleans, check->property)) refuse(check, "has to be true or false");
}

static void on_scalar(void *context, enum jsonwalk_scalar scalar, struct bytes number) {
    struct stixcheck *check = context;
    check->fresh = false;
    if (scalar == JSONWALK_NULL) refuse(check, "holds null; a property without a value is left out");
    if (check->depth != 1 || !check->known) return;
    if (AMONG(lists, check->property)) refuse(check, "has to be a list");
    bool boolean = scalar == JSONWALK_TRUE || scalar == JSONWALK_FALSE;
    if (AMONG(booleans, check->property) && !boolean) refuse(check, "has to be true or false");
    if (strcmp(check->property, "confidence") != 0) return;
    unsigned confidence;
    if (scalar != JSONWALK_NUMBER || !percent_read(&confidence, number)) refuse(check, "has to be a whole number from 0 to 100");
}

static const struct jsonwalk_events events = {on_open, on_close, on_key, on_string, on_scalar};

struct stixcheck *stixcheck_new(void) {
    struct stixcheck *check = calloc(1, sizeof *check);
    if (check) check->walk = jsonwalk_new(&events);
    if (check && check->walk) return check;
    free(check);
    return NULL;
}

void stixcheck_free(struct stixcheck *check) {
    if (!check) return;
    jsonwalk_free(check->walk);
    buf_free(&check->names);
    free(check);
}

/* --- required properties --- */

static bool has(const struct stixcheck *check, const char *name, size_t size) {
    for (size_t at = 0; at < check->names.size;) {
        const char *one = (const char *)check->names.data + at;
        if (strlen(one) == size && memcmp(one, name, size) == 0) return true;
        at += strlen(one) + 1;
    }
    return false;
}

static bool satisfied(const struct stixcheck *check, const char *demand) {
    bool all = true;
    for (const char *at = demand;; at++) {
        size_t size = strcspn(at, "|&");
        all = all && has(check, at, size);
        at += size;
        if (*at != '&' && all) return true;
        if (*at == 0) return false;
        if (*at == '|') all = true;
    }
}

static const struct demand *demand_of(struct bytes type) {
    for (size_t i = 0; i < countof(demands); i++)
        if (bytes_equal_text(type, demands[i].type)) return &demands[i];
    return NULL;
}

/* Returns the key for caching a valid result: a hash of the object's type and `shape`, the hash of its JSON structure. No check
   depends on an object's strings, so objects of one type and structure are equally valid. Most objects of a bundle share a few
   structures. */
static uint64_t shape_of(const struct item *item, uint64_t shape) {
    shape = fnv_add(shape, item->type);
    return shape ^ shape >> 32;
}

bool stixcheck_valid(struct stixcheck *check, const struct item *item, uint64_t shape, char reason[static STIXCHECK_REASON_BYTES]) {
    uint64_t typed = shape ? shape_of(item, shape) : 0, *valid = &check->valid[typed % SHAPES];
    struct jsonwalk_fault fault;
    reason[0] = 0;
    if (typed && *valid == typed) return true;
    const struct demand *demand = demand_of(item->type);
    check->reason = reason;
    check->depth = 0;
    check->fresh = false;
    check->known = demand != NULL;
    check->property[0] = 0;
    buf_clear(&check->names);
    if (jsonwalk_run(check->walk, item->text, check, &fault) != OK) return true; /* malformed JSON is reported elsewhere */
    /* An object without spec_version is STIX 2.0 if it has `created`. */
    bool newer = has(check, "spec_version", strlen("spec_version")) || !has(check, "created", strlen("created"));
    for (size_t i = 0; demand && newer && !reason[0] && i < 6 && demand->properties[i]; i++)
        if (!satisfied(check, demand->properties[i]))
            snprintf(reason, STIXCHECK_REASON_BYTES, "%s: is missing", demand->properties[i]);
    if (!reason[0]) *valid = typed;
    return reason[0] == 0;
}
