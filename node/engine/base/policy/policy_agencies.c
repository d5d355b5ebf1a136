#include "node/engine/base/policy/policy_file.h"
#include "node/formats/json/document_map.h"
#include "node/engine/base/policy/hit_terms.h"
#include "node/engine/base/policy/policy_section.h"
#include "node/identity/trust_files.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* The policy file's authorities and agencies: the accepted classification levels, and the declarations about each agency. */

/* Writes an array of structs whose first member is a name: as a map keyed by name if `yaml` is set, otherwise as a JSON list. */
static void named_write(struct json_out *json, const struct yaml_table *table, const void *rows, size_t size, size_t count,
                        bool yaml) {
    if (yaml)
        json_out_object(json);
    else
        json_out_array(json);
    for (const char *name = rows; count > 0; name += size, count--) {
        if (yaml) json_out_key(json, name);
        json_out_object(json);
        if (!yaml) {
            json_out_key(json, "name");
            json_out_text(json, name);
        }
        yaml_table_write(json, table, name, yaml);
        json_out_object_end(json);
    }
    if (yaml)
        json_out_object_end(json);
    else
        json_out_array_end(json);
}

/* --- authorities --- */

/* Returns the classification levels of a built-in classification authority, lowest first, in an array that ends with null. Returns
   null for any other authority. */
static const char *const *levels_known(const char *authority) {
    static const struct {
        const char *name, *levels[6];
    } known[] = {{"EU", {"R-UE/EU-R", "C-UE/EU-C", "S-UE/EU-S", "TS-UE/EU-TS"}},
                 {"NATO", {"NU", "NR", "NC", "NS", "CTS"}},
                 {"FR", {"NON PROTEGE", "DIFFUSION RESTREINTE", "SECRET", "TRES SECRET"}},
                 {"DE", {"VS-NfD", "VS-VERTRAULICH", "GEHEIM", "STRENG GEHEIM"}},
                 {"US", {"U", "R", "C", "S", "TS"}}};
    for (size_t i = 0; i < countof(known); i++)
        if (strcmp(known[i].name, authority) == 0) return known[i].levels;
    return NULL;
}

static YAML_TABLE(level_list, policy_authority, "", NULL, {TEXTS("levels", levels, level_count, .unique = true, .least_rows = 1)});

static bool levels_read(struct yaml_tree *tree, const struct yaml_node *node, void *record) {
    struct policy_authority *authority = record;
    const char *const *levels = levels_known(authority->name);
    if ((node->kind == YAML_VALUE && strcmp(node->text, "known") == 0) != (levels != NULL))
        return yaml_tree_refuse(
            tree, node,
            "write \"known\" for EU, NATO, FR, DE and US, whose levels are built in, and for others a list, the lowest first");
    if (!levels) return yaml_field_read(tree, node, level_list()->fields, authority);
    for (; levels[authority->level_count]; authority->level_count++)
        snprintf(authority->levels[authority->level_count], POLICY_NAME_BYTES, "%s", levels[authority->level_count]);
    return true;
}

static void levels_write(struct json_out *json, const void *record, bool yaml) {
    const struct policy_authority *authority = record;
    if (yaml && levels_known(authority->name)) {
        json_out_text(json, "known");
        return;
    }
    json_out_array(json);
    for (size_t i = 0; i < authority->level_count; i++) json_out_text(json, authority->levels[i]);
    json_out_array_end(json);
}

static YAML_TABLE(authority_table, policy_authority, "setting of an authority", NULL,
                  {
                      SPREAD("levels", .read = levels_read, .write = levels_write, .any = true, .needed = "known"),
                      NAMES("caveats", caveats),
                  });

/* Reads one classification authority from the policy file: either just the list of its levels, or a map that contains that list. */
bool policy_authority_read(struct yaml_tree *tree, const struct yaml_node *node, void *record) {
    struct policy_settings *settings = record;
    struct policy_authority *authority = &settings->authorities[settings->authority_count];
    if (settings->authority_count == POLICY_AUTHORITIES_MAX)
        return yaml_tree_refuse_key(tree, node, "more than %d authorities", POLICY_AUTHORITIES_MAX);
    if (!node->key[0] || strlen(node->key) >= POLICY_NAME_BYTES)
        return yaml_tree_refuse_key(tree, node, "a name has 1 to %d bytes", POLICY_NAME_BYTES - 1);
    settings->authority_count++;
    snprintf(authority->name, sizeof authority->name, "%s", node->key);
    return node->kind == YAML_MAP ? yaml_table_read(tree, node, authority_table(), authority) : levels_read(tree, node, authority);
}

void policy_authorities_write(struct json_out *json, const void *record, bool yaml) {
    const struct policy_settings *settings = record;
    named_write(json, authority_table(), settings->authorities, sizeof *settings->authorities, settings->authority_count, yaml);
}

/* --- agencies --- */

/* Finds the agency of that name in the policy settings being parsed, or adds it to them. */
static bool agency_get(struct yaml_tree *tree, const struct yaml_node *place, const char *name, struct policy_agency **out) {
    struct policy_settings *settings = tree->context;
    for (size_t i = 0; i < settings->agency_count; i++) {
        *out = &settings->agencies[i];
        if (strcmp((*out)->name, name) == 0) return true;
    }
    if (!trust_name_valid(name))
        return yaml_tree_refuse(tree, place, "\"%s\" is not a valid agency name: use 1 to 64 of A-Z a-z 0-9 . _ -", name);
    if (settings->agency_count == POLICY_FILE_AGENCIES_MAX)
        return yaml_tree_refuse(tree, place, "more than %d agencies", POLICY_FILE_AGENCIES_MAX);
    struct policy_agency *grown = realloc(settings->agencies, (settings->agency_count + 1) * sizeof *grown);
    if (!grown) return yaml_tree_refuse(tree, place, "out of memory");
    settings->agencies = grown;
    *out = &grown[settings->agency_count++];
    **out = (struct policy_agency){0};
    snprintf((*out)->name, sizeof(*out)->name, "%s", name);
    return true;
}

/* Reads a nation code and converts it to capitals, as markings write it ("REL TO PL"). */
static bool nation_read(struct yaml_tree *tree, const struct yaml_node *node, void *member) {
    for (char *at = member; *at; at++) {
        if (*at >= 'a' && *at <= 'z') *at = (char)(*at - 'a' + 'A');
        if (!(*at >= 'A' && *at <= 'Z') && !(*at >= '0' && *at <= '9') && !strchr(" -_", *at))
            return yaml_tree_refuse(tree, node, "\"%s\" is not a nation code; write it as markings do, such as DE", node->text);
    }
    return true;
}

static bool accreditation_read(struct yaml_tree *tree, const struct yaml_node *node, void *row) {
    const struct policy_settings *settings = tree->context;
    const struct policy_authority *authority = settings->authorities, *end = authority + settings->authority_count;
    struct policy_accreditation *held = row;
    char known[YAML_LIST_BYTES] = "";
    while (authority < end && strcmp(authority->name, node->key) != 0) authority++;
    if (authority == end)
        return yaml_tree_refuse_key(tree, node, "this authority is not under \"authorities\"; accept its levels there first");
    for (size_t i = 0; i < authority->level_count; i++) {
        yaml_list_add(known, ", ", authority->levels[i]);
        if (strcmp(authority->levels[i], node->text) != 0) continue;
        memcpy(held->authority, authority->name, sizeof held->authority);
        memcpy(held->level, authority->levels[i], sizeof held->level);
        return true;
    }
    return yaml_tree_refuse(tree, node, "there is no level \"%s\"; valid values: %s", node->text, known);
}

static void accreditation_write(struct json_out *json, const void *row, bool yaml) {
    const struct policy_accreditation *held = row;
    (void)yaml;
    json_out_keys(json, KEY(held->authority, held->level));
}

const char *policy_role_problem(const char *text) {
    for (enum policy_role role = 0; role < POLICY_ROLES; role++)
        if (strcmp(text, policy_role_name(role)) == 0) return NULL;
    return "this is none of witness, victim and minor";
}

#define OF_ANY_AGENCY                                                                                                              \
    TEXT("nation", nation, .read = nation_read), FLAG("police", police, "no", "yes"),                                              \
        OWNS("accreditations", accreditations, accreditation_count, .read = accreditation_read, .each = YAML_MAP,                  \
             .write = accreditation_write),                                                                                        \
        NAMES("caveats", caveats), NAMES("purposes", purposes),                                                                    \
        NUMBER("counts_as", counts_as, 0, POLICY_SOURCES_MAX, .said_at = offsetof(record, counts_said))

YAML_TABLE(policy_own_table, policy_agency, "setting of the own agency", NULL, {OF_ANY_AGENCY});

static YAML_TABLE(agency_table, policy_agency, "setting of an agency", NULL,
                  {
                      OF_ANY_AGENCY,
                      FLAG("client", client, "no", "yes"),
                      JSON_FLAG("community", community),
                      LABEL("label_max", label_max),
                      FLAG("ml_kem", ml_kem, "no", "yes"),
                      FLAG("pre_shared_key", preshared, "no", "yes", .said_at = offsetof(record, preshared_said)),
                      NAMES("protected_persons", roles, .problem = policy_role_problem, .such = "witness",
                            .said_at = offsetof(record, roles_said)),
                      OWN("hit_no_hit", hits, .read = hit_budgets_read, .write = hit_budgets_write, .any = true),
                  });

bool policy_agency_read(struct yaml_tree *tree, const struct yaml_node *node, void *record) {
    struct policy_agency *agency;
    (void)record;
    return agency_get(tree, node, node->key, &agency) && yaml_table_read(tree, node, agency_table(), agency);
}

bool policy_client_read(struct yaml_tree *tree, const struct yaml_node *node, void *record) {
    struct policy_agency *agency;
    (void)record;
    if (!agency_get(tree, node, node->text, &agency)) return false;
    agency->client = true;
    return true;
}

void policy_agencies_write(struct json_out *json, const void *record, bool yaml) {
    const struct policy_settings *settings = record;
    named_write(json, agency_table(), settings->agencies, sizeof *settings->agencies, settings->agency_count, yaml);
}

bool policy_community_read(struct yaml_tree *tree, const struct yaml_node *node, void *record) {
    struct policy_agency *agency;
    (void)record;
    if (!yaml_tree_want(tree, node, YAML_LIST)) return false;
    for (const struct yaml_node *child = node->first; child; child = child->next) {
        if (!yaml_tree_want(tree, child, YAML_VALUE) || !agency_get(tree, child, child->text, &agency)) return false;
        agency->community = true;
    }
    return true;
}

void policy_communities_write(struct json_out *json, const void *record, bool yaml) {
    const struct policy_settings *settings = record;
    (void)yaml;
    if (!settings->green_to_communities) {
        json_out_null(json);
        return;
    }
    json_out_object(json);
    json_out_key(json, "all");
    json_out_array(json);
    for (size_t i = 0; i < settings->agency_count; i++)
        if (settings->agencies[i].community) json_out_text(json, settings->agencies[i].name);
    json_out_array_end(json);
    json_out_object_end(json);
}

/* --- introductions --- */

/* Reads a quorum of agencies, such as "2 of [cert.a, cert.b]". Inside a YAML map in braces the brackets and commas would end the
   value, so policy_file.c has rewritten it as "2 of (cert.a; cert.b)". */
static bool quorum_read(struct yaml_tree *tree, const struct yaml_node *node, void *record) {
    struct policy_introductions *out = record;
    struct policy_names *by = &out->by;
    struct policy_agency *agency;
    char names[YAML_TREE_TEXT_MAX], *rest;
    const char *of = node->text + strspn(node->text, "0123456789");
    unsigned long count = strtoul(node->text, NULL, 10);
    if (count == 0 || (strncmp(of, " of [", 5) != 0 && strncmp(of, " of (", 5) != 0))
        return yaml_tree_refuse(tree, node, "write a number and a list of agencies, as \"2 of [cert.a, cert.b]\"");
    snprintf(names, sizeof names, "%.*s", (int)strcspn(of + 5, ")]"), of + 5);
    for (const char *name = strtok_r(names, " ,;", &rest); name; name = strtok_r(NULL, " ,;", &rest)) {
        if (!agency_get(tree, node, name, &agency)) return false;
        if (policy_names_has(by, bytes_of_text(name)))
            return yaml_tree_refuse(tree, node, "\"%s\" appears twice; remove one", name);
        if (by->count == POLICY_NAMES_MAX) return yaml_tree_refuse(tree, node, "more than %d agencies", POLICY_NAMES_MAX);
        snprintf(by->names[by->count++], POLICY_NAME_BYTES, "%s", name);
    }
    out->accept = (unsigned)count;
    return count <= by->count || yaml_tree_refuse(tree, node, "%lu of %zu agencies is impossible", count, by->count);
}

static void quorum_write(struct json_out *json, const void *record, bool yaml) {
    const struct policy_introductions *introductions = record;
    SCOPED struct buf text = {0};
    (void)yaml;
    buf_put_format(&text, "%u of [", introductions->accept);
    for (size_t i = 0; i < introductions->by.count; i++) buf_put_format(&text, "%s%s", i ? ", " : "", introductions->by.names[i]);
    buf_put_text(&text, "]");
    if (introductions->accept > 0)
        json_out_string(json, bytes_of_buf(&text));
    else
        json_out_null(json);
}

YAML_TABLE(policy_introductions_table, policy_introductions, "setting of introductions", NULL,
           {
               SPREAD("accept", .read = quorum_read, .write = quorum_write, .json = "", .needed = "2 of [cert.a, cert.b]"),
               NUMBER("accept", accept, 0, POLICY_NAMES_MAX, .json_only = true),
               NAMES("by", by, .json_only = true),
               LABEL("label_max", label_max),
           });

/* --- carriers --- */

bool policy_carriers_read(struct yaml_tree *tree, const struct yaml_node *node, void *member) {
    typedef struct policy_carriers record;
    static const struct yaml_field list = NAMES("carriers", names);
    struct policy_carriers *carriers = member;
    const bool everybody = strcmp(node->text, "everybody") == 0;
    carriers->mode = node->kind == YAML_LIST ? CARRIERS_LISTED : everybody ? CARRIERS_EVERYBODY : CARRIERS_AUTO;
    if (node->kind == YAML_LIST) return yaml_field_read(tree, node, &list, carriers);
    return everybody || strcmp(node->text, "auto") == 0 ||
           yaml_tree_refuse(tree, node, "write auto, everybody, or a list of partners' names such as [a, b]; [] is nobody");
}

void policy_carriers_write(struct json_out *json, const void *member, bool yaml) {
    const struct policy_carriers *carriers = member;
    (void)yaml;
    if (carriers->mode != CARRIERS_LISTED) {
        json_out_text(json, carriers->mode == CARRIERS_AUTO ? "auto" : "everybody");
        return;
    }
    json_out_array(json);
    for (size_t i = 0; i < carriers->names.count; i++) json_out_text(json, carriers->names.names[i]);
    json_out_array_end(json);
}
