#include "crypto/units.h"
#include "node/engine/base/policy/policy_file.h"
#include "node/formats/json/document_map.h"

#include "node/base/dir.h"
#include "node/engine/base/policy/policy_section.h"
#include "node/assess/score.h"
#include "node/formats/values/stixid.h"
#include "node/formats/text/uuid.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* --- output channels (exits) and labels: which objects may leave, and under which conditions --- */

static bool pap_read(struct yaml_tree *tree, const struct yaml_node *node, void *member) {
    return pap_parse(member, bytes_of_text(node->text)) ||
           yaml_tree_refuse(tree, node, "\"%s\" is not a PAP label; write PAP:CLEAR, PAP:GREEN, PAP:AMBER or PAP:RED", node->text);
}

static void pap_write(struct json_out *json, const void *member, bool yaml) {
    (void)yaml;
    json_out_text(json, pap_name(*(const enum pap *)member));
}

static const bool no = false;
static YAML_TABLE(exit_table, policy_exit_limits, "setting of an exit", NULL,
                  {
                      FLAG("open", closed, "yes", "no"),
                      LABEL("label_max", label_max),
                      OWN("pap_max", pap_max, .read = pap_read, .write = pap_write),
                      FLAG("world", world, "no", "yes"),
                      FLAG("own_records", own_records, "no", "yes", .said_at = offsetof(record, own_records_said), .defaults = &no),
                  });

/* Reads the limits of one output channel: "open", "closed", or a map of settings. */
static bool exit_read(struct yaml_tree *tree, const struct yaml_node *node, void *member) {
    struct policy_exit_limits *limits = member;
    if (node->kind != YAML_VALUE) {
        const bool read = yaml_table_read(tree, node, exit_table(), limits);
        limits->own_records_said = read && yaml_tree_find(node, "own_records");
        return read;
    }
    limits->closed = strcmp(node->text, "closed") == 0;
    return limits->closed || strcmp(node->text, "open") == 0 ||
           yaml_tree_refuse(tree, node, "write \"open\" or \"closed\", or a section of open, label_max, pap_max and world");
}

static void exit_write(struct json_out *json, const void *member, bool yaml) {
    json_out_object(json);
    yaml_table_write(json, exit_table(), member, yaml);
    json_out_object_end(json);
}

static bool exits_whole(struct yaml_tree *tree, const struct yaml_node *map, void *record) {
    const struct policy_settings *settings = record;
    for (enum policy_exit exit = POLICY_PUBLISH; exit < POLICY_EXIT_END; exit++)
        if (settings->exits[exit].own_records && exit != POLICY_CONSOLE && exit != POLICY_HOOK && exit != POLICY_TAXII)
            return yaml_tree_refuse(
                tree, yaml_tree_find(yaml_tree_find(map, policy_exit_name(exit)), "own_records"),
                "only the exits console, hook and taxii (for the API) can be opened for own records; the command line always has "
                "them, and `comity case export` writes them to a file");
    return settings->exits[POLICY_BLOCKING].pap_max <= PAP_GREEN ||
           yaml_tree_refuse(tree, yaml_tree_find(yaml_tree_find(map, "export-blocking"), "pap_max"),
                            "PAP:AMBER or PAP:RED data is never exported to blocking rules; write PAP:GREEN or PAP:CLEAR");
}

static const struct policy_exit_limits oneway_defaults = {.closed = true, .label_max = TLP_AMBER_STRICT, .pap_max = PAP_RED};

#define EXIT(key, exit, ...) OWN(key, exits[exit], .read = exit_read, .write = exit_write, .any = true, __VA_ARGS__)
static YAML_TABLE(exits_table, policy_settings, "exit", exits_whole,
                  {
                      EXIT("publish", POLICY_PUBLISH),
                      EXIT("reshare", POLICY_RESHARE),
                      EXIT("local", POLICY_LOCAL),
                      EXIT("search", POLICY_SEARCH),
                      EXIT("feed", POLICY_FEED),
                      EXIT("export-stix", POLICY_STIX),
                      EXIT("export-list", POLICY_LIST),
                      EXIT("export-blocking", POLICY_BLOCKING),
                      EXIT("taxii", POLICY_TAXII),
                      EXIT("live", POLICY_LIVE),
                      EXIT("hook", POLICY_HOOK),
                      EXIT("console", POLICY_CONSOLE),
                      EXIT("oneway", POLICY_ONEWAY, .said_at = offsetof(record, exits[POLICY_ONEWAY].said),
                           .defaults = &oneway_defaults),
                  });

static YAML_TABLE(label_table, policy_label, "setting of a label", NULL,
                  {
                      FLAG("recipients", named, "any", "named", .json = "named"),
                      FLAG("agreement", agreement, "not-needed", "needed", .json = "agreement_needed"),
                      FLAG("ml_kem", ml_kem, "no", "yes"),
                      DURATION("retention_max", retention_max_ms, 1000, 36500 * DAY_MS, .json = "retention_max_ms"),
                  });

static bool labels_whole(struct yaml_tree *tree, const struct yaml_node *map, void *record) {
    const struct policy_settings *settings = record;
    return settings->labels[TLP_RED].named || yaml_tree_refuse(tree, yaml_tree_find(yaml_tree_find(map, "TLP:RED"), "recipients"),
                                                               "TLP:RED goes to named recipients only, whatever is written here");
}

static YAML_TABLE(labels_table, policy_settings, "label", labels_whole,
                  {
                      TABLE("TLP:CLEAR", labels[TLP_CLEAR], label_table),
                      TABLE("TLP:GREEN", labels[TLP_GREEN], label_table),
                      TABLE("TLP:AMBER", labels[TLP_AMBER], label_table),
                      TABLE("TLP:AMBER+STRICT", labels[TLP_AMBER_STRICT], label_table),
                      TABLE("TLP:RED", labels[TLP_RED], label_table),
                  });

/* --- score (deploy/manual/SEARCH.md) and source_errors: how many false reports put a whole source into quarantine --- */

static const struct policy_errors errors_defaults = {.reports = 20, .percent = 25, .sources = 3, .days = 7};

const struct policy_errors *policy_errors_of(const struct policy_settings *settings) {
    return settings->errors.given ? &settings->errors : &errors_defaults;
}

/* Some kinds of observables, such as IPv4 and IPv6, share one setting in the policy file. Copies it to each of these kinds. */
static bool kinds_spread(unsigned days[static OBSERVABLE_KIND_COUNT]) {
    days[OBSERVABLE_IPV6] = days[OBSERVABLE_IPV4];
    days[OBSERVABLE_SHA1] = days[OBSERVABLE_SHA256] = days[OBSERVABLE_SHA512] = days[OBSERVABLE_MD5];
    return true;
}

static bool half_life_whole(struct yaml_tree *tree, const struct yaml_node *map, void *record) {
    (void)tree;
    (void)map;
    return kinds_spread(((struct policy_score *)record)->half_life_days);
}

static bool stale_whole(struct yaml_tree *tree, const struct yaml_node *map, void *record) {
    (void)tree;
    (void)map;
    return kinds_spread(((struct policy_stale *)record)->days);
}

/* NOLINTBEGIN(bugprone-macro-parentheses): the argument is the name of a member */
#define DAYS(key, member) DURATION(key, member, 1000, 36500 * DAY_MS, .unit = DAY_MS)
#define DAYS_BY_KIND(days)                                                                                                         \
    DAYS("address", days[OBSERVABLE_IPV4]), DAYS("domain", days[OBSERVABLE_DOMAIN]), DAYS("url", days[OBSERVABLE_URL]),            \
        DAYS("email", days[OBSERVABLE_EMAIL]), DAYS("hash", days[OBSERVABLE_MD5]), DAYS("other", days[OBSERVABLE_TEXT])
/* NOLINTEND(bugprone-macro-parentheses) */
static YAML_TABLE(half_life_table, policy_score, "kind of value", half_life_whole, {DAYS_BY_KIND(half_life_days)});
static YAML_TABLE(stale_table, policy_stale, "kind of value", stale_whole, {DAYS_BY_KIND(days)});

static YAML_TABLE(score_table, policy_score, "parameter of the score", NULL,
                  {
                      PART("half_life", half_life_table, .json = "half_life_days"),
                      NUMBER("confidence", unsaid, 0, 100),
                      NUMBER("seen", seen, 0, 100),
                      NUMBER("false_positive", false_positive, 0, 100),
                  });

static YAML_TABLE(errors_table, policy_errors, "bound for false reports", NULL,
                  {
                      NUMBER("reports", reports, 0, 1000000),
                      NUMBER("percent", percent, 0, 100),
                      NUMBER("sources", sources, 1, POLICY_SOURCES_MAX),
                      DURATION("within", days, 1000, 30 * DAY_MS, .unit = DAY_MS, .json = "within_days"),
                  });

/* --- preservation: deploy/manual/LAW.md has the sources of the defaults --- */

static const struct policy_preservation preservation_defaults = {.period_days = 60, .reminder_days = 14, .production_days = 10};

const struct policy_preservation *policy_preservation_of(const struct policy_settings *settings) {
    return settings->preservation.given ? &settings->preservation : &preservation_defaults;
}

static YAML_TABLE(preservation_table, policy_preservation, "period of preservation", NULL,
                  {
                      DURATION("period", period_days, 1000, 366 * DAY_MS, .unit = DAY_MS, .json = "period_days"),
                      DURATION("reminder", reminder_days, 1000, 366 * DAY_MS, .unit = DAY_MS, .json = "reminder_days"),
                      DURATION("production", production_days, 1000, 366 * DAY_MS, .unit = DAY_MS, .json = "production_days"),
                  });

/* --- never_block: which MISP warninglists keep values out of blocklists (read by node/neverblock/collect.h) --- */

static const char *folder_problem(const char *text) {
    return *text == '/' ? NULL : "write the absolute path of the folder that has a folder for each list";
}

static bool list_add(struct yaml_tree *tree, const struct yaml_node *node, struct policy_warninglists *out, bool refuses) {
    if (!yaml_tree_want(tree, node, YAML_VALUE)) return false;
    if (!node->text[0] || node->text[0] == '.' || strchr(node->text, '/') || strlen(node->text) >= POLICY_WARNINGLIST_NAME_BYTES)
        return yaml_tree_refuse(tree, node, "\"%s\" is not a warninglist name; write its folder's name, such as microsoft",
                                node->text);
    for (size_t i = 0; i < out->count; i++)
        if (strcmp(out->lists[i].name, node->text) == 0)
            return yaml_tree_refuse(tree, node, "\"%s\" appears twice; remove one", node->text);
    if (out->count == POLICY_WARNINGLISTS_MAX)
        return yaml_tree_refuse(tree, node, "more than %d warninglists", POLICY_WARNINGLISTS_MAX);
    struct policy_warninglist *list = &out->lists[out->count++];
    snprintf(list->name, sizeof list->name, "%s", node->text);
    list->refuses = refuses;
    return true;
}

static bool lists_read(struct yaml_tree *tree, const struct yaml_node *node, struct policy_warninglists *out, bool refuses) {
    if (!yaml_tree_want(tree, node, YAML_LIST)) return false;
    for (const struct yaml_node *child = node->first; child; child = child->next)
        if (!list_add(tree, child, out, refuses)) return false;
    return true;
}

static bool refuse_read(struct yaml_tree *tree, const struct yaml_node *node, void *record) {
    return lists_read(tree, node, record, true);
}

/* Reads the warninglists whose values are only flagged for review, not refused. "all" is allowed here, but not among the lists that
   refuse values, because some lists contain known attackers. */
static bool flag_read(struct yaml_tree *tree, const struct yaml_node *node, void *record) {
    struct policy_warninglists *lists = record;
    lists->all = node->kind == YAML_VALUE && strcmp(node->text, "all") == 0;
    return lists->all || lists_read(tree, node, lists, false);
}

static void lists_write(struct json_out *json, const struct policy_warninglists *lists, bool refuses) {
    json_out_array(json);
    for (size_t i = 0; i < lists->count; i++)
        if (lists->lists[i].refuses == refuses) json_out_text(json, lists->lists[i].name);
    json_out_array_end(json);
}

static void refuse_write(struct json_out *json, const void *record, bool yaml) {
    (void)yaml;
    lists_write(json, record, true);
}

static void flag_write(struct json_out *json, const void *record, bool yaml) {
    const struct policy_warninglists *lists = record;
    if (yaml && lists->all)
        json_out_text(json, "all");
    else
        lists_write(json, lists, false);
}

static bool never_block_whole(struct yaml_tree *tree, const struct yaml_node *map, void *record) {
    const struct policy_warninglists *lists = record;
    return lists->folder[0] || (lists->count == 0 && !lists->all) ||
           yaml_tree_refuse(tree, map, "warninglists is missing; write the folder of the lists");
}

static YAML_TABLE(never_block_table, policy_warninglists, "setting of the never-block list", never_block_whole,
                  {
                      TEXT("warninglists", folder, .problem = folder_problem, .such = "/usr/share/misp-warninglists/lists"),
                      SPREAD("refuse", .read = refuse_read, .write = refuse_write, .any = true),
                      SPREAD("flag", .read = flag_read, .write = flag_write, .any = true),
                      JSON_FLAG("flag_all", all),
                  });

/* --- the policy file as a whole --- */

static const char *identity_problem(const char *text) {
    return bytes_equal_text(stixid_type(bytes_of_text(text)), "identity")
               ? NULL
               : "this is not the id of a STIX identity or MISP organisation";
}

/* Reads one entry of the policy setting `own_sources`: the name of a token or identity, and where it finds its values by itself,
   such as "our DNS sinkhole". It may then publish values that this node also holds under a stricter label. */
/* An entry of a map from names to texts. */
static bool pair_read(struct yaml_tree *tree, const struct yaml_node *node, struct policy_names *names, struct policy_names *texts,
                      const char *what) {
    if (names->count == POLICY_NAMES_MAX) return yaml_tree_refuse_key(tree, node, "more than %d %s", POLICY_NAMES_MAX, what);
    if (strlen(node->key) >= POLICY_NAME_BYTES)
        return yaml_tree_refuse_key(tree, node, "a name has at most %d bytes", POLICY_NAME_BYTES - 1);
    snprintf(names->names[names->count++], POLICY_NAME_BYTES, "%s", node->key);
    snprintf(texts->names[texts->count++], POLICY_NAME_BYTES, "%s", node->text);
    return yaml_text_good(tree, node, POLICY_NAME_BYTES - 1);
}

static void pairs_write(struct json_out *json, const struct policy_names *names, const struct policy_names *texts) {
    json_out_object(json);
    for (size_t i = 0; i < names->count; i++) json_out_keys(json, KEY(names->names[i], texts->names[i]));
    json_out_object_end(json);
}

static bool source_read(struct yaml_tree *tree, const struct yaml_node *node, void *record) {
    struct policy_settings *settings = record;
    return pair_read(tree, node, &settings->own_sources, &settings->own_source_texts, "sources");
}

static void sources_write(struct json_out *json, const void *record, bool yaml) {
    const struct policy_settings *settings = record;
    (void)yaml;
    pairs_write(json, &settings->own_sources, &settings->own_source_texts);
}

static bool sharing_read(struct yaml_tree *tree, const struct yaml_node *node, void *record) {
    struct policy_settings *settings = record;
    if (!uuid_valid(bytes_of_text(node->key)))
        return yaml_tree_refuse_key(tree, node, "give the sharing group's UUID: its name or number may mean another one elsewhere");
    return pair_read(tree, node, &settings->sharing_groups, &settings->sharing_names, "sharing groups");
}

static void sharing_write(struct json_out *json, const void *record, bool yaml) {
    const struct policy_settings *settings = record;
    (void)yaml;
    pairs_write(json, &settings->sharing_groups, &settings->sharing_names);
}

/* If the file has a list of purposes, every purpose declared for an agency must be in that list. */
static bool purposes_known(struct yaml_tree *tree, const struct yaml_node *root, const struct policy_settings *settings) {
    for (size_t i = 0; settings->purposes.count > 0 && i <= settings->agency_count; i++) {
        const struct policy_agency *agency = i < settings->agency_count ? &settings->agencies[i] : &settings->own;
        for (size_t j = 0; j < agency->purposes.count; j++)
            if (!policy_names_has(&settings->purposes, bytes_of_text(agency->purposes.names[j])))
                return yaml_tree_refuse_key(tree, yaml_tree_find(root, "purposes"), "\"%s\", for which %s works, is not among them",
                                            agency->purposes.names[j], agency->name[0] ? agency->name : "the own agency");
    }
    return true;
}

static bool settings_whole(struct yaml_tree *tree, const struct yaml_node *root, void *record) {
    struct policy_settings *settings = record;
    settings->green_to_communities = yaml_tree_find(root, "communities") != NULL;
    for (size_t i = 0; i < settings->two_persons.count; i++) {
        const char *act = settings->two_persons.names[i];
        if (strcmp(act, "sign") != 0 && strcmp(act, "close") != 0 && strcmp(act, "erase") != 0)
            return yaml_tree_refuse(tree, yaml_tree_find(root, "two_persons"),
                                    "\"%s\" is not an action that can need a second person; write a list of sign, close and erase",
                                    act);
    }
    return purposes_known(tree, root, settings);
}

/* The sections of the policy file. They are read in this order, whatever their order in the file, because agencies' accreditations
   refer to the classification levels that `authorities` defines. */
YAML_TABLE(
    policy_table, policy_settings, "section", settings_whole,
    {
        VERSION_1,
        SPREAD("authorities", .read = policy_authority_read, .each = YAML_MAP, .any = true, .write = policy_authorities_write),
        TABLE("own", own, policy_own_table),
        SPREAD("agencies", .read = policy_agency_read, .each = YAML_MAP, .any = true, .write = policy_agencies_write),
        SPREAD("communities", .read = policy_community_read, .each = YAML_MAP, .any = true, .write = policy_communities_write,
               .json = ""),
        JSON_FLAG("green_to_communities", green_to_communities),
        SPREAD("clients", .read = policy_client_read, .each = YAML_LIST),
        PART("exits", exits_table),
        PART("labels", labels_table),
        NAMES("purposes", purposes),
        NAMES("legal_bases", legal_bases),
        NUMBER("min_sources", min_sources, 1, POLICY_SOURCES_MAX),
        FLAG("confirm_new_nodes", confirm_nodes, "no", "yes"),
        TABLE("introductions", introductions, policy_introductions_table),
        OWN("carriers", carriers, .read = policy_carriers_read, .write = policy_carriers_write, .any = true,
            .said_at = offsetof(record, carriers.said)),
        NAMES("tell_sightings", tell_sightings),
        NAMES("trust_rules", trust_rules, .said_at = offsetof(record, trust_rules_said)),
        NAMES("two_persons", two_persons),
        FLAG("reason_for_looking", reason_for_looking, "no", "yes"),
        NAMES("protected_persons", protected_roles, .problem = policy_role_problem, .such = "witness",
              .said_at = offsetof(record, protected_said)),
        TABLE("preservation", preservation, preservation_table, .said_at = offsetof(record, preservation.given),
              .defaults = &preservation_defaults),
        NAMES("catalogues", catalogues, .problem = identity_problem, .such = POLICY_MITRE),
        NAMES("own_identities", own_identities, .problem = identity_problem, .such = POLICY_MITRE),
        SPREAD("own_sources", .read = source_read, .each = YAML_MAP, .write = sources_write),
        SPREAD("misp_sharing_groups", .read = sharing_read, .each = YAML_MAP, .write = sharing_write),
        TABLE("never_block", warninglists, never_block_table),
        TABLE("score", score, score_table, .said_at = offsetof(record, score.given), .defaults = &score_defaults),
        TABLE("source_errors", errors, errors_table, .said_at = offsetof(record, errors.given), .defaults = &errors_defaults),
        TABLE("stale_after", stale, stale_table, .said_at = offsetof(record, stale.given), .json = "stale_after_days"),
    });

/* Rewrites the list in "{accept: 2 of [a, b]}" as "(a; b)" before parsing, because inside braces YAML ends a plain value at a
   bracket or comma. Only single characters are replaced, so line and column numbers stay correct. `text` is zero-terminated. */
static void quorum_mask(char *text) {
    while ((text = strstr(text, "accept: ")) != NULL) {
        text += strlen("accept: ");
        char *list = text + strspn(text, "0123456789"), *end = list + strcspn(list, "]\n");
        if (strncmp(list, " of [", 5) != 0 || *end != ']') continue;
        for (char *at = list; at < end; at++)
            if (*at == ',') *at = ';';
        list[4] = '(';
        *end = ')';
    }
}

enum err policy_file_parse(struct policy_settings *out, struct bytes yaml, const char *file_name,
                           char message[static POLICY_FILE_ERROR_MAX]) {
    SCOPED struct buf text = {0};
    policy_settings_default(out);
    buf_put(&text, yaml);
    buf_put_u8(&text, 0);
    snprintf(message, POLICY_FILE_ERROR_MAX, "%s", err_text(ERR_MEMORY));
    if (!text.failed) quorum_mask((char *)text.data);
    enum err err =
        text.failed ? ERR_MEMORY : yaml_table_parse(out, policy_table(), bytes_of(text.data, yaml.size), file_name, message);
    if (err == OK) return OK;
    policy_file_free(out);
    policy_settings_default(out);
    return err;
}

void policy_file_free(struct policy_settings *settings) {
    free(settings->agencies);
    settings->agencies = NULL;
    settings->agency_count = 0;
}

enum err policy_file_read(struct policy_settings *out, const char *path, char message[static POLICY_FILE_ERROR_MAX]) {
    SCOPED struct buf yaml = {0};
    message[0] = 0;
    policy_settings_default(out);
    enum err err = dir_read_given(&yaml, path, YAML_TREE_BYTES_MAX);
    if (err == OK)
        err = policy_file_parse(out, bytes_of_buf(&yaml), path, message);
    else
        snprintf(message, POLICY_FILE_ERROR_MAX, "%s: %s", path, err_text(err));
    return err;
}

enum err policy_file_read_dir(struct policy_settings *out, const char *dir, bool *found,
                              char message[static POLICY_FILE_ERROR_MAX]) {
    char path[DIR_PATH_MAX];
    *found = false;
    policy_settings_default(out);
    enum err err = dir_path(path, dir, DIR_POLICY);
    if (err == OK) err = policy_file_read(out, path, message);
    *found = err != ERR_NOT_FOUND;
    return *found ? err : OK;
}
