#include "node/hook/settings/hook_file.h"

#include "node/access/gets.h"
#include "node/base/outfile.h"
#include "crypto/units.h"
#include "node/formats/filter/filter.h"
#include "node/formats/values/observable.h"
#include "node/formats/yaml/yaml_table.h"

#include <stdlib.h>
#include <string.h>

/* --- checks of individual settings --- */

static bool inside(const char *path, const char *folder) {
    size_t size = strlen(folder);
    while (size > 1 && folder[size - 1] == '/') size--;
    if (size == 1 && folder[0] == '/') return true;
    return strncmp(path, folder, size) == 0 && (path[size] == 0 || path[size] == '/');
}

/* The path must be absolute and normalised. It must not be, contain or lie inside the node's directory, which has the keys. */
static bool path_good(struct yaml_tree *tree, const struct yaml_node *node) {
    const char *path = node->text, *dir = ((const struct hook_file *)tree->context)->dir;
    bool detour = strstr(path, "/../") || strstr(path, "/./") || strstr(path, "//");
    size_t size = strlen(path);
    if (path[0] != '/' || size < 2 || size > HOOK_PATH_BYTES_MAX || detour || (size >= 3 && strcmp(path + size - 3, "/..") == 0) ||
        path[size - 1] == '/')
        return yaml_tree_refuse(
            tree, node, "\"%s\" is not an absolute path; write it from the root, without \"..\", \"//\" or a slash at its end",
            path);
    return !dir || (!inside(path, dir) && !inside(dir, path)) ||
           yaml_tree_refuse(tree, node, "\"%s\" leads to the node's own directory %s, where its keys are; take another folder",
                            path, dir);
}

static bool path_read(struct yaml_tree *tree, const struct yaml_node *node, void *member) {
    (void)member;
    return path_good(tree, node);
}

/* Reads one argument of a hook's command, or a path. The string is stored without const because exec takes non-const strings. */
static bool word_read(struct yaml_tree *tree, const struct yaml_node *node, void *row) {
    memcpy(row, &node->text, sizeof node->text);
    return yaml_text_good(tree, node, YAML_TREE_TEXT_MAX);
}

static bool path_word_read(struct yaml_tree *tree, const struct yaml_node *node, void *row) {
    return word_read(tree, node, row) && path_good(tree, node);
}

static bool format_read(struct yaml_tree *tree, const struct yaml_node *node, void *member) {
    const struct export_format **format = member;
    char known[YAML_LIST_BYTES] = "";
    *format = export_format_find(node->text);
    if (*format) return true;
    for (size_t i = 0; export_formats[i]; i++) yaml_list_add(known, ", ", export_formats[i]->name);
    return yaml_tree_refuse(tree, node, "\"%s\" is unknown; valid values: %s", node->text, known);
}

static const char *zone_problem(const char *text) {
    return export_zone_valid(text) ? NULL : "invalid zone name; write it without a final dot";
}

static bool kind_read(struct yaml_tree *tree, const struct yaml_node *node, void *member) {
    return filter_kinds_read(member, bytes_of_text(node->text)) ||
           yaml_tree_refuse(tree, node, "\"%s\" is unknown; valid values: " FILTER_KINDS, node->text);
}

static bool gets_read(struct yaml_tree *tree, const struct yaml_node *node, void *member) {
    const unsigned kind = gets_named(bytes_of_text(node->text));
    *(unsigned *)member |= kind;
    return kind != 0 || yaml_tree_refuse(tree, node, "\"%s\" is unknown; valid values: " GETS_WORDS, node->text);
}

static bool mode_read(struct yaml_tree *tree, const struct yaml_node *node, void *member) {
    char *end = NULL;
    if (strcmp(node->text, "any") == 0) {
        *(unsigned *)member |= OUTFILE_ANY_MODE; /* beside the default, for a folder that has modes after all */
        return true;
    }
    size_t size = strlen(node->text);
    unsigned long mode = size == 3 || size == 4 ? strtoul(node->text, &end, 8) : 0;
    *(unsigned *)member = (unsigned)mode;
    return (end && *end == 0 && mode <= 0777 && (mode & 0600) == 0600 && (mode & 0113) == 0) ||
           yaml_tree_refuse(tree, node, "\"%s\" is not an allowed file mode; write 0600, 0640, 0644 or 0660, or any", node->text);
}

static bool filter_read(struct yaml_tree *tree, const struct yaml_node *node, void *member) {
    struct filter *filter = NULL;
    struct filter_problem problem;
    (void)member;
    if (strlen(node->text) > FILTER_BYTES_MAX) return yaml_tree_refuse(tree, node, "it is longer than %d bytes", FILTER_BYTES_MAX);
    enum err err = filter_parse(&filter, bytes_of_text(node->text), &problem);
    filter_free(filter);
    return err == OK ||
           yaml_tree_refuse(tree, node, "at its column %u: %s", problem.column, err == ERR_MEMORY ? err_text(err) : problem.text);
}

static bool matters_read(struct yaml_tree *tree, const struct yaml_node *node, void *record) {
    struct hook *hook = record;
    hook->urgent = strcmp(node->text, "urgent") == 0;
    hook->no_objects |= hook->urgent;
    hook->matters = hook->urgent || strcmp(node->text, "yes") == 0;
    return hook->matters || strcmp(node->text, "no") == 0 ||
           yaml_tree_refuse(tree, node, "\"%s\" is neither urgent nor yes nor no; write one of them", node->text);
}

static bool news_read(struct yaml_tree *tree, const struct yaml_node *node, void *record) {
    struct hook *hook = record;
    const bool only = strcmp(node->text, "only") == 0;
    hook->no_objects |= only;
    hook->news = only || strcmp(node->text, "yes") == 0;
    return hook->news || strcmp(node->text, "no") == 0 ||
           yaml_tree_refuse(tree, node, "\"%s\" is neither only nor yes nor no; write one of them", node->text);
}

/* --- a hook --- */

/* Checks the rules that span several keys of a hook. */
static bool hook_whole(struct yaml_tree *tree, const struct yaml_node *map, void *record) {
    struct hook *hook = record;
    const struct yaml_node *command = yaml_tree_find(map, hook->file ? "reload" : "command");
    for (int each = TLP_CLEAR; each <= (int)hook->label_max; each++) hook->labels |= 1u << each;
    if (command && !path_good(tree, command->first)) return false;
    if (!hook->file) return true;
    if ((hook->mode & 0777) == 0) hook->mode |= outfile_mode(hook->label_max);
    if (hook->zone && strcmp(hook->format->name, "rpz") != 0)
        return yaml_tree_refuse_key(tree, map, "zone: only rpz has a zone, %s has none", hook->format->name);
    if (hook->for_source && hook->format != &export_misp && hook->format != &export_misp_feed)
        return yaml_tree_refuse_key(tree, map, "for-source: it is for misp and misp-feed, not for %s", hook->format->name);
    if (hook->kinds && !hook->format->row && !hook->format->values)
        return yaml_tree_refuse_key(tree, map, "kinds: %s carries objects, not values", hook->format->name);
    bool callee = hook->runs.count || hook->reads.count || hook->writes.count || hook->network || yaml_tree_find(map, "time-limit");
    return command || !callee ||
           yaml_tree_refuse_key(tree, map,
                                "nothing is called, so runs, reads, writes, network and time-limit have no meaning: add reload, or "
                                "leave them out");
}

#define GETS OWN("gets", gets, .read = gets_read, .each = YAML_LIST)
#define OF_A_PROGRAM                                                                                                               \
    OWNS_ENDED("runs", runs.words, runs.count, .read = path_word_read, .least_rows = 1),                                           \
        OWNS_ENDED("reads", reads.words, reads.count, .read = path_word_read, .least_rows = 1),                                    \
        OWNS_ENDED("writes", writes.words, writes.count, .read = path_word_read, .least_rows = 1),                                 \
        FLAG("network", network, "no", "yes"), DURATION("time-limit", limit_ms, SECOND_MS, DAY_MS)
#define OF_EVERY_HOOK                                                                                                              \
    LABEL("max-label", label_max, .most = TLP_AMBER_STRICT, .needed = "TLP:GREEN"), OF_A_PROGRAM, GETS,                            \
        TEXT("subscription", subscription), TEXT("filter", filter, .read = filter_read)

static YAML_TABLE(command_table, hook, "line in a hook that calls a command", hook_whole,
                  {
                      OWNS_ENDED("command", command.words, command.count, .read = word_read, .least_rows = 1),
                      NUMBER("batch", batch, 1, HOOK_BATCH_MAX),
                      DURATION("wait", wait_ms, 0, DAY_MS),
                      FLAG("from", from_now, "start", "now"),
                      SPREAD("matters", .read = matters_read),
                      SPREAD("news", .read = news_read),
                      OF_EVERY_HOOK,
                  });

static YAML_TABLE(file_table, hook, "line in a hook that writes a file", hook_whole,
                  {
                      TEXT("file", file, .read = path_read),
                      OWNS_ENDED("reload", command.words, command.count, .read = word_read, .least_rows = 1),
                      OWN("format", format, .read = format_read, .needed = "rpz"),
                      TEXT("zone", zone, .problem = zone_problem, .such = "rpz.example"),
                      OWN("kinds", kinds, .read = kind_read, .each = YAML_LIST, .least_rows = 1),
                      FLAG("for-source", for_source, "no", "yes"),
                      OWN("mode", mode, .read = mode_read),
                      DURATION("interval", interval_ms, SECOND_MS, DAY_MS),
                      OF_EVERY_HOOK,
                  });

static bool mail_whole(struct yaml_tree *tree, const struct yaml_node *map, void *record) {
    (void)record;
    return path_good(tree, yaml_tree_find(map, "mail")->first);
}

static YAML_TABLE(mail_table, hook, "line in a hook that mails constituents", mail_whole,
                  {
                      OWNS_ENDED("mail", command.words, command.count, .read = word_read, .least_rows = 1),
                      DURATION("interval", interval_ms, SECOND_MS, DAY_MS),
                      OF_A_PROGRAM,
                  });

static bool mail_read(struct yaml_tree *tree, const struct yaml_node *node, struct hook *hook) {
    *hook = (struct hook){.name = node->key,
                          .line = node->key_line,
                          .mails = true,
                          .no_objects = true,
                          .interval_ms = 10 * MINUTE_MS,
                          .limit_ms = 60 * SECOND_MS};
    return yaml_table_read(tree, node, mail_table(), hook);
}

static bool parcels_whole(struct yaml_tree *tree, const struct yaml_node *map, void *record) {
    struct hook *hook = record;
    hook->personal |= (hook->gets & GETS_PERSONAL) != 0;
    return hook->keep_ms >= hook->heartbeat_ms ||
           yaml_tree_refuse_key(tree, map, "keep: the folder would be empty between two heartbeats; keep parcels longer");
}

static YAML_TABLE(outward_table, hook, "line in a hook that writes parcels", parcels_whole,
                  {
                      TEXT("parcels-to", parcels, .read = path_read),
                      LABEL("max-label", label_max, .needed = "TLP:GREEN"),
                      TEXT("filter", filter, .read = filter_read),
                      GETS,
                      FLAG("personal-data", personal, "no", "yes"),
                      FLAG("encrypt", clear, "yes", "no"),
                      OWN("mode", mode, .read = mode_read),
                      DURATION("interval", interval_ms, SECOND_MS, 30 * DAY_MS),
                      DURATION("heartbeat", heartbeat_ms, SECOND_MS, 30 * DAY_MS),
                      DURATION("repeat", repeat_ms, SECOND_MS, 3650 * DAY_MS),
                      DURATION("keep", keep_ms, SECOND_MS, 3650 * DAY_MS),
                  });

static YAML_TABLE(inward_table, hook, "line in a hook that reads parcels", NULL,
                  {
                      TEXT("parcels-from", parcels, .read = path_read),
                      DURATION("interval", interval_ms, SECOND_MS, DAY_MS),
                  });

static bool parcels_read(struct yaml_tree *tree, const struct yaml_node *node, struct hook *hook, bool inward) {
    *hook = (struct hook){.name = node->key,
                          .line = node->key_line,
                          .inward = inward,
                          .mode = 0640,
                          .interval_ms = inward ? 10 * SECOND_MS : MINUTE_MS,
                          .heartbeat_ms = 15 * MINUTE_MS,
                          .repeat_ms = 7 * DAY_MS,
                          .keep_ms = 8 * DAY_MS};
    return yaml_table_read(tree, node, inward ? inward_table() : outward_table(), hook);
}

static bool hook_read(struct yaml_tree *tree, const struct yaml_node *node, void *row) {
    static const char known[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_";
    size_t size = strlen(node->key);
    if (size == 0 || size > HOOK_NAME_BYTES_MAX || strspn(node->key, known) != size)
        return yaml_tree_refuse_key(tree, node, "a hook's name has 1 to %d letters, digits, '-' and '_'", HOOK_NAME_BYTES_MAX);
    if (!yaml_tree_want(tree, node, YAML_MAP)) return false;
    const bool inward = yaml_tree_find(node, "parcels-from");
    if (inward || yaml_tree_find(node, "parcels-to")) return parcels_read(tree, node, row, inward);
    if (yaml_tree_find(node, "mail")) return mail_read(tree, node, row);
    bool file = yaml_tree_find(node, "file");
    if (file == (yaml_tree_find(node, "command") != NULL))
        return yaml_tree_refuse_key(tree, node,
                                    "either a command or a file: write one of \"command: [PROGRAM, ...]\" and \"file: PATH\"; a "
                                    "one-way link has parcels-to or parcels-from, and a hook for constituents has mail");
    *(struct hook *)row = (struct hook){.name = node->key,
                                        .line = node->key_line,
                                        .batch = 1000,
                                        .wait_ms = SECOND_MS,
                                        .interval_ms = SECOND_MS,
                                        .limit_ms = 60 * SECOND_MS};
    return yaml_table_read(tree, node, file ? file_table() : command_table(), row);
}

/* --- the file --- */

/* Two hooks must not write the same file or move the same subscription's position. Hooks that write files have no position: they
   always write everything. */
static bool hooks_whole(struct yaml_tree *tree, const struct yaml_node *map, void *record) {
    const struct hook_file *file = record;
    const struct yaml_node *node = yaml_tree_find(map, "hooks")->first;
    for (const struct hook *hook = file->hooks; node; hook++, node = node->next)
        for (const struct hook *other = file->hooks; other < hook; other++) {
            if (hook->file && other->file && strcmp(hook->file, other->file) == 0)
                return yaml_tree_refuse_key(tree, node, "the hook %s writes %s already; take another path", other->name,
                                            hook->file);
            if (!hook->file && !other->file && hook->subscription && other->subscription &&
                strcmp(hook->subscription, other->subscription) == 0)
                return yaml_tree_refuse_key(tree, node,
                                            "the hook %s moves the position of the subscription %s already; make another "
                                            "subscription, or leave it out and write its filter here",
                                            other->name, hook->subscription);
        }
    return true;
}

static YAML_TABLE(hooks_table, hook_file, "line", hooks_whole,
                  {
                      VERSION_1,
                      OWNS("hooks", hooks, count, .each = YAML_MAP, .any = true, .read = hook_read, .needed = "{NAME: ...}"),
                  });

enum policy_exit hook_exit(const struct hook *hook) {
    return hook->parcels ? POLICY_ONEWAY : hook->file ? export_exit(hook->format) : POLICY_HOOK;
}

enum err hook_file_parse(struct hook_file *out, struct bytes yaml, const char *file_name, const char *dir) {
    out->count = 0;
    out->dir = dir;
    enum err err = yaml_tree_parse(&out->tree, yaml, file_name);
    out->tree.context = out;
    if (err == OK && !yaml_table_read(&out->tree, out->tree.root, hooks_table(), out)) err = ERR_SYNTAX;
    out->dir = NULL;
    return err;
}

void hook_file_free(struct hook_file *file) {
    yaml_tree_free(&file->tree);
    file->count = 0;
}
