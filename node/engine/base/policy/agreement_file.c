#include "node/engine/base/policy/agreement_file.h"

#include "crypto/units.h"
#include "node/engine/base/policy/ended_agreements.h"
#include "node/engine/base/policy/hit_terms.h"
#include "node/formats/yaml/yaml_table.h"
#include "node/formats/text/when.h"

#include <stdlib.h>
#include <string.h>

#define RETENTION_MS (100 * 366 * 24 * HOUR_MS)

/* The agreement parsed so far. The callbacks that read single YAML values find it in tree->context. */
struct work {
    struct agreement agreement;
    const char *names[LIMIT_AGREEMENT_PARTIES]; /* the parties' names as written in the file, in the order of agreement.parties */
    bool policy_after;                          /* once the agreement expires, the policy file alone decides what is shared */
    struct hit_terms hits;
    char hit_rows[HIT_TERMS_ROWS_MAX][AGREEMENT_LEVEL_BYTES + 1];
    agreement_file_name *resolve;
    void *context;
    struct buf *out;
    enum err err; /* result of encoding the parsed agreement into `out` */
};

static bool time_read(struct yaml_tree *tree, const struct yaml_node *node, void *time_ms) {
    return when_date_parse(time_ms, bytes_of_text(node->text), false) ||
           yaml_tree_refuse(tree, node,
                            "\"%s\" is not a time; write it in UTC: 2026-01-31T12:00:00Z, or 2026-01-31 for its midnight",
                            node->text);
}

/* Adds a party to the agreement, keeping the parties sorted by id. */
static bool party_add(struct yaml_tree *tree, const struct yaml_node *node, void *member) {
    struct work *work = tree->context;
    struct agreement *agreement = &work->agreement;
    uint8_t id[AGENCY_ID_BYTES];
    size_t at = agreement->party_count;
    (void)member;
    if (!work->resolve(work->context, node->text, id))
        return yaml_tree_refuse(tree, node, "no agency is trusted as \"%s\"; write a trusted name, an id of 64 digits, or self",
                                node->text);
    if (agreement_party(agreement, id) >= 0)
        return yaml_tree_refuse(tree, node, "\"%s\" is a party already, as %s", node->text,
                                work->names[agreement_party(agreement, id)]);
    for (; at > 0 && memcmp(agreement->parties[at - 1], id, sizeof id) > 0; at--) {
        memcpy(agreement->parties[at], agreement->parties[at - 1], sizeof id);
        work->names[at] = work->names[at - 1];
    }
    memcpy(agreement->parties[at], id, sizeof id);
    work->names[at] = node->text;
    return true;
}

static bool party_read(struct yaml_tree *tree, const struct yaml_node *node, void *member) {
    const struct work *work = tree->context;
    uint8_t *party = member;
    *party = AGREEMENT_ANY;
    if (strcmp(node->text, "any") == 0) return true;
    for (*party = 0; *party < work->agreement.party_count; ++*party)
        if (strcmp(node->text, work->names[*party]) == 0) return true;
    return yaml_tree_refuse(tree, node, "\"%s\" is not one of the parties; write a name from parties, or any", node->text);
}

static int word_compare(const void *a, const void *b) { return bytes_compare(*(const struct bytes *)a, *(const struct bytes *)b); }

static bool words_sort(struct yaml_tree *tree, const struct yaml_node *list, struct bytes *words, size_t count) {
    qsort(words, count, sizeof *words, word_compare);
    for (size_t i = 1; i < count; i++)
        if (bytes_equal(words[i - 1], words[i]))
            return yaml_tree_refuse(tree, list, "\"%s\" appears twice; remove one", (const char *)words[i].data);
    return true;
}

static bool clause_whole(struct yaml_tree *tree, const struct yaml_node *map, void *record) {
    struct agreement_clause *clause = record;
    if (clause->from == clause->to && clause->from != AGREEMENT_ANY)
        return yaml_tree_refuse(tree, yaml_tree_find(map, "to"), "from and to are the same party");
    return words_sort(tree, yaml_tree_find(map, "kinds"), clause->kinds, clause->kind_count) &&
           words_sort(tree, yaml_tree_find(map, "purposes"), clause->purposes, clause->purpose_count);
}

static YAML_TABLE(clause_table, agreement_clause, "line in a clause", clause_whole,
                  {
                      OWN("from", from, .read = party_read, .needed = "self"),
                      OWN("to", to, .read = party_read, .needed = "any"),
                      LABEL("label_max", label_max, .needed = "TLP:AMBER"),
                      TEXTS("kinds", kinds, kind_count, .least_rows = 1, .most = ITEM_TYPE_BYTES_MAX),
                      TEXTS("purposes", purposes, purpose_count, .least_rows = 1, .most = ITEM_TYPE_BYTES_MAX),
                      DURATION("retention", retention_ms, HOUR_MS, RETENTION_MS),
                      WORDS("reshare", reshare, "no", "with-permission", "yes"),
                  });

static YAML_TABLE(level_table, agreement_level, "line in an equivalence", NULL,
                  {
                      TEXT("authority", authority, .needed = "EU", .most = AGREEMENT_LEVEL_BYTES),
                      TEXT("level", level, .needed = "R-UE/EU-R", .most = AGREEMENT_LEVEL_BYTES),
                      TEXT("counts_as_authority", other_authority, .needed = "FR", .most = AGREEMENT_LEVEL_BYTES),
                      TEXT("counts_as_level", other_level, .needed = "SECRET", .most = AGREEMENT_LEVEL_BYTES),
                  });

static bool hits_add(struct yaml_tree *tree, const struct yaml_node *map, struct work *work) {
    struct agreement *agreement = &work->agreement;
    const size_t count = hit_terms_rows(work->hit_rows, work->hits);
    if (agreement->level_count + count > LIMIT_AGREEMENT_LEVELS)
        return yaml_tree_refuse(tree, yaml_tree_find(map, "hit_no_hit"), "this uses %zu of the %d equivalence slots: remove some",
                                count, LIMIT_AGREEMENT_LEVELS);
    for (size_t i = 0; i < count; i++) {
        const struct bytes name = bytes_of_text(AGREEMENT_HIT_NO_HIT), words = bytes_of_text(work->hit_rows[i]);
        agreement->levels[agreement->level_count++] = (struct agreement_level){name, words, name, words};
    }
    return true;
}

static bool agreement_whole(struct yaml_tree *tree, const struct yaml_node *map, void *record) {
    struct work *work = record;
    struct agreement *agreement = &work->agreement;
    const struct yaml_node *until = yaml_tree_find(map, "until");
    if (until && agreement->until_ms <= agreement->from_ms)
        return yaml_tree_refuse(tree, until, "it ends before it begins (without \"from\" it begins now)");
    if (!yaml_tree_find(map, "clauses") && !yaml_tree_find(map, "equivalences"))
        return yaml_tree_refuse(tree, map, "clauses is missing; without a clause nothing may be shared");
    if (work->policy_after && agreement->level_count == LIMIT_AGREEMENT_LEVELS)
        return yaml_tree_refuse(tree, yaml_tree_find(map, "on_end"),
                                "policy uses one equivalence slot: at most %d more are allowed", LIMIT_AGREEMENT_LEVELS - 1);
    const struct bytes name = bytes_of_text(AGREEMENT_ON_END), policy = bytes_of_text(AGREEMENT_ON_END_POLICY);
    if (work->policy_after) agreement->levels[agreement->level_count++] = (struct agreement_level){name, policy, name, policy};
    if (!hits_add(tree, map, work)) return false;
    work->err = agreement_encode(work->out, agreement);
    return work->err == OK || yaml_tree_refuse(tree, map, "this agreement is refused: %s", err_text(work->err));
}

static YAML_TABLE(agreement_table, work, "line in an agreement", agreement_whole,
                  {
                      TEXT("agreement", agreement.title, .needed = "TITLE", .most = LIMIT_GROUP_TEXT_BYTES),
                      OWNS("parties", agreement.parties, agreement.party_count, .read = party_add, .needed = "[self, cert.b]",
                           .least_rows = 2),
                      OWN("from", agreement.from_ms, .read = time_read),
                      OWN("until", agreement.until_ms, .read = time_read),
                      WORDS("on_end", policy_after, "closed", AGREEMENT_ON_END_POLICY),
                      TABLES("clauses", agreement.clauses, agreement.clause_count, clause_table),
                      TABLE("hit_no_hit", hits, hit_terms_table),
                      TABLES("equivalences", agreement.levels, agreement.level_count, level_table),
                  });

enum err agreement_file_read(struct buf *out, struct bytes yaml, const char *file_name,
                             const uint8_t salt[static AGREEMENT_SALT_BYTES], uint64_t now_ms, agreement_file_name *resolve,
                             void *context, char message[static AGREEMENT_FILE_TEXT_MAX]) {
    struct work *work = calloc(1, sizeof *work);
    if (!work) return ERR_MEMORY;
    work->resolve = resolve;
    work->context = context;
    work->out = out;
    memcpy(work->agreement.salt, salt, AGREEMENT_SALT_BYTES);
    work->agreement.made_ms = work->agreement.from_ms = now_ms;
    enum err err = yaml_table_parse(work, agreement_table(), yaml, file_name, message);
    if (work->err == ERR_MEMORY) err = ERR_MEMORY;
    free(work);
    return err;
}
