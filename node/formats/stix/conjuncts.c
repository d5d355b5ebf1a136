#include "node/formats/stix/conjuncts.h"

#include "node/base/texts.h"
#include "node/formats/text/fold.h"

static unsigned kinds_of_type(struct bytes type) {
    static const char *const types[OBSERVABLE_KIND_COUNT] = {[OBSERVABLE_IPV4] = "ipv4-addr",
                                                             [OBSERVABLE_IPV6] = "ipv6-addr",
                                                             [OBSERVABLE_DOMAIN] = "domain-name",
                                                             [OBSERVABLE_EMAIL] = "email-addr"};
    for (unsigned kind = 0; kind < OBSERVABLE_KIND_COUNT; kind++)
        if (types[kind] && bytes_equal_text(type, types[kind])) return 1u << kind;
    return 0;
}

/* "x_misp_fullpath" */
static bool names_place(struct bytes property) {
    char words[64];
    (void)fold(words, sizeof words, property, true);
    return strstr(words, "path") || strstr(words, "directory") || strstr(words, "folder");
}

/* Does the comparison only describe a file? A custom property does, unless it says where the file must be, as a name with a folder
   in it does too. */
static bool describes(const struct pattern_comparison *comparison) {
    static const char *const details[] = {"name",  "name_enc", "mime_type", "magic_number_hex", "ctime",      "mtime",
                                          "atime", "created",  "modified",  "accessed",         "extensions", NULL};
    const struct pattern_path *path = &comparison->path;
    const struct bytes property = path->steps[0].name, value = comparison->value;
    if (path->step_count == 1 && bytes_equal_text(property, "size")) return true;
    if (!bytes_equal_text(path->object, "file")) return false;
    if (bytes_equal_text(property, "name") && value.size > 0 &&
        (memchr(value.data, '/', value.size) || memchr(value.data, '\\', value.size)))
        return false;
    if (bytes_begins(property, "x_") && !names_place(property)) return true;
    for (const char *const *detail = details; *detail; detail++)
        if (bytes_equal_text(property, *detail)) return true;
    return false;
}

static struct conjunct conjunct_of(const struct pattern_comparison *comparison) {
    const struct pattern_path *path = &comparison->path;
    const enum pattern_operator relation = comparison->relation;
    struct conjunct conjunct = {CONJUNCT_OTHER, path->object, path->steps[0].name, 0, false};
    if (comparison->negated || (relation != PATTERN_EQUAL && relation != PATTERN_IN && relation != PATTERN_ISSUBSET))
        return conjunct;
    if (describes(comparison)) conjunct.what = CONJUNCT_DETAIL;
    if (conjunct.what == CONJUNCT_DETAIL || path->step_count != 2 || comparison->literal != PATTERN_STRING) return conjunct;
    conjunct.kinds = 1u << pattern_kind(comparison);
    if (bytes_equal_text(conjunct.reference, "hashes")) {
        conjunct.what = CONJUNCT_HASH;
    } else if (bytes_equal_text(path->steps[1].name, "value")) {
        conjunct.what = CONJUNCT_VALUE;
    } else if (bytes_equal_text(path->steps[1].name, "type")) {
        conjunct.what = CONJUNCT_TYPE;
        conjunct.kinds = kinds_of_type(comparison->value);
    }
    return conjunct;
}

static bool same_place(const struct conjunct *a, const struct conjunct *b) {
    return bytes_equal(a->object, b->object) && bytes_equal(a->reference, b->reference);
}

/* True if the comparison `extra`, joined to `value` by AND, adds no real condition: it gives only the type of the same reference,
   or a detail or another hash of the same file. False for two hashes of one algorithm, which would contradict each other. */
static bool restates(const struct conjunct *extra, const struct conjunct *value) {
    if (value->what == CONJUNCT_VALUE)
        return extra->what == CONJUNCT_TYPE && same_place(extra, value) && (value->kinds & ~extra->kinds) == 0;
    if (value->what != CONJUNCT_HASH || !bytes_equal(extra->object, value->object)) return false;
    return extra->what == CONJUNCT_DETAIL ||
           (extra->what == CONJUNCT_HASH && (extra->kinds & value->kinds & ~(1u << OBSERVABLE_TEXT)) == 0);
}

/* Replaces the top two operands on the stack by their AND (if `both`) or their OR. */
static void reduce(struct conjuncts *conjuncts, bool both) {
    if (conjuncts->count < 2) return;
    const struct conjunct right = conjuncts->stack[--conjuncts->count];
    struct conjunct *left = &conjuncts->stack[conjuncts->count - 1];
    const unsigned kinds = left->kinds | right.kinds;
    if (!both) {
        conjuncts->narrowed |= left->joined || right.joined;
        if (left->what != right.what || !same_place(left, &right)) left->what = CONJUNCT_OTHER;
        left->kinds = kinds;
        return;
    }
    if (left->what == CONJUNCT_DETAIL && right.what == CONJUNCT_DETAIL && bytes_equal(left->object, right.object))
        left->joined = true;
    else if (restates(left, &right))
        *left = right;
    else if (!restates(&right, left))
        conjuncts->narrowed = true;
    if (left->what == CONJUNCT_HASH) left->kinds = kinds;
}

void conjuncts_compare(struct conjuncts *conjuncts, const struct pattern_comparison *comparison) {
    conjuncts->narrowed |= conjuncts->count == CONJUNCTS_MAX || comparison->negated || comparison->relation == PATTERN_NOT_EQUAL;
    if (conjuncts->narrowed) return;
    conjuncts->stack[conjuncts->count++] = conjunct_of(comparison);
    if (conjuncts->in_set) reduce(conjuncts, false);
    conjuncts->in_set = comparison->relation == PATTERN_IN;
}

void conjuncts_join(struct conjuncts *conjuncts, const struct pattern_join *join) {
    if (conjuncts->narrowed) return;
    switch (join->joint) {
    case PATTERN_SET:
        conjuncts->in_set = false;
        conjuncts->narrowed = join->comparison->negated || (join->count == 0 && conjuncts->count == CONJUNCTS_MAX);
        if (join->count == 0 && !conjuncts->narrowed)
            conjuncts->stack[conjuncts->count++] = (struct conjunct){.what = CONJUNCT_OTHER};
        break;
    case PATTERN_AND: reduce(conjuncts, true); break;
    case PATTERN_OR: reduce(conjuncts, false); break;
    case PATTERN_OBSERVATION:
        conjuncts->narrowed = conjuncts->count > 0 && conjuncts->stack[conjuncts->count - 1].joined;
        conjuncts->count = 0;
        break;
    case PATTERN_ALL:
    case PATTERN_FOLLOWEDBY: conjuncts->narrowed = true; break;
    case PATTERN_REPEATS: conjuncts->narrowed = !bytes_equal_text(join->from, "1"); break;
    case PATTERN_ANY:
    case PATTERN_WITHIN:
    case PATTERN_BETWEEN: break;
    }
}
