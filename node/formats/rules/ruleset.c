#include "node/formats/rules/ruleset.h"

#include "crypto/hash.h"
#include "node/formats/rules/rule_names.h"
#include "node/formats/rules/sigma_text.h"
#include "node/formats/rules/suricata_text.h"
#include "node/formats/rules/yara_text.h"
#include "node/formats/text/uuid.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* A sid that clashes moves here. The upper half of the numbers belongs to the rules that `export suricata` makes of values. */
#define SID_MOVED      0x70000000u
#define SID_MOVED_SPAN 0x10000000u
#define SID_OF_VALUES  0x80000000u
#define SUFFIX_CHARS   9
#define ENTRY_WORK_MS  2000 /* so that one author's rule cannot keep the file from being written */

void ruleset_free(struct ruleset *set) {
    for (size_t i = 0; i < set->count; i++) {
        buf_free(&set->entries[i].text);
        buf_free(&set->entries[i].names);
    }
    free(set->entries);
    arena_free(&set->arena);
}

enum err ruleset_add(struct ruleset *set, const struct ruleset_entry *entry) {
    struct ruleset_entry *grown = array_room(set->entries, set->count, &set->capacity, sizeof *grown);
    if (!grown) return ERR_MEMORY;
    set->entries = grown;
    const struct ruleset_entry copy = {.author = arena_copy(&set->arena, entry->author),
                                       .id = arena_copy(&set->arena, entry->id),
                                       .pattern = arena_copy(&set->arena, entry->pattern),
                                       .conditions = arena_copy(&set->arena, entry->conditions),
                                       .label = entry->label,
                                       .own = entry->own,
                                       .text.size_max = 4 * RULE_BYTES_MAX};
    grown[set->count++] = copy;
    const bool whole = copy.author.size == entry->author.size && copy.id.size == entry->id.size &&
                       copy.pattern.size == entry->pattern.size && copy.conditions.size == entry->conditions.size;
    return whole ? OK : ERR_MEMORY;
}

/* --- names --- */

/* The first pass only takes the names that rules bring, so that no made-up one is among them. The second writes. */
struct joining {
    struct ruleset *set;
    struct rule_names brought, used;
    struct budget budget; /* of the entry at hand */
    bool writing, failed;
};

/* May the entry keep this name? */
static bool name_keep(struct joining *joining, struct bytes name) {
    return rule_names_take(joining->writing ? &joining->used : &joining->brought, name);
}

static bool name_make_up(struct joining *joining, const char *name) {
    return rule_names_take(&joining->brought, bytes_of_text(name)) || joining->brought.failed;
}

static void seed_make(uint8_t out[static HASH_BYTES], struct ruleset_entry *entry) {
    hash_of(out, "comity-rule", entry->author, entry->id);
    entry->renamed = true;
}

/* `name`, cut if need be, and a suffix. */
static void suffixed(char *out, size_t size, struct joining *joining, struct ruleset_entry *entry, struct bytes name) {
    uint8_t seed[HASH_BYTES];
    const size_t kept = name.size + SUFFIX_CHARS < size ? name.size : size - SUFFIX_CHARS - 1;
    seed_make(seed, entry);
    uint32_t suffix = get_be32(seed);
    do snprintf(out, size, "%.*s_%08x", (int)kept, (const char *)name.data, (unsigned)suffix++);
    while (!name_make_up(joining, out));
}

/* --- the languages --- */

static void yara_join(struct joining *joining, struct ruleset_entry *entry) {
    static const char modules[] = "pe elf math hash time dotnet magic cuckoo console string dex macho lnk tests";
    struct yara_source source;
    struct arena texts = {0};
    struct bytes *names =
        yara_read(&source, entry->pattern, &joining->budget) == OK ? calloc(source.count + 1, sizeof *names) : NULL;
    const bool fits = names && yara_fits(&source, &entry->fault);
    bool renamed = false;
    joining->failed |= !names;
    for (size_t i = 0; fits && i < source.count; i++) {
        const struct yara_rule *rule = &source.rules[i];
        char name[YARA_NAME_BYTES_MAX + 1];
        names[i] = rule->name;
        /* A private rule leaves its name to one that reports. */
        const bool kept =
            rule->hidden ? joining->writing && rule_names_take(&joining->brought, rule->name) : name_keep(joining, rule->name);
        if (!joining->writing || (kept && !rule_word_in(rule->name, modules))) continue;
        suffixed(name, sizeof name, joining, entry, rule->name);
        names[i] = arena_copy(&texts, bytes_of_text(name));
        renamed |= !rule->hidden;
    }
    entry->renamed = renamed;
    if (fits && joining->writing) yara_put(&entry->text, &source, names);
    for (size_t i = 0; fits && joining->writing && i < source.count; i++) {
        buf_put(&entry->names, names[i]);
        buf_put_u8(&entry->names, '\n');
    }
    joining->failed |= entry->names.failed;
    free(names);
    arena_free(&texts);
    yara_free(&source);
}

/* Puts an id into lower case. False: it has not the form of a UUID. Sigma's tools take any version and variant. */
static bool id_settle(char *id) {
    size_t at = 0;
    for (; id[at] && (at == 8 || at == 13 || at == 18 || at == 23 ? id[at] == '-' : isxdigit((unsigned char)id[at])); at++)
        id[at] = (char)tolower((unsigned char)id[at]);
    return at == UUID_CHARS && id[at] == 0;
}

static void sigma_join(struct joining *joining, struct ruleset_entry *entry) {
    struct sigma_rule rule, written;
    struct bytes rest = entry->pattern, document = rest;
    uint8_t seed[HASH_BYTES], uuid[UUID_BYTES];
    char id[UUID_CHARS + 1] = "", name[SIGMA_TEXT_BYTES + 1] = "";
    uint64_t lines = 0;
    while (rest.size > 0 && sigma_blank(document = sigma_document(&rest, &lines))) continue;
    if (!sigma_blank(rest)) rule_broken(&entry->fault, "it is several YAML documents");
    if (!sigma_read(&rule, document, &joining->budget, &entry->fault)) return;
    const bool valid = id_settle(rule.id);
    const bool id_kept = !rule.id[0] || (valid && name_keep(joining, bytes_of_text(rule.id)));
    const bool name_kept = !rule.name[0] || name_keep(joining, bytes_of_text(rule.name));
    if (!joining->writing) return;
    for (seed_make(seed, entry); !id_kept && (!id[0] || !name_make_up(joining, id)); memcpy(seed, uuid, UUID_BYTES)) {
        uuid_v5(uuid, seed, bytes_of_text(rule.id));
        uuid_text(id, uuid);
    }
    if (!name_kept) suffixed(name, sizeof name, joining, entry, bytes_of_text(rule.name));
    entry->renamed = !id_kept || !name_kept;
    sigma_put(&entry->text, document, rule.faulty, id_kept ? NULL : id, name_kept ? NULL : name);
    if (sigma_read(&written, bytes_of_buf(&entry->text), &joining->budget, &entry->fault) &&
        ((!id_kept && strcmp(written.id, id) != 0) || (!name_kept && strcmp(written.name, name) != 0)))
        rule_broken(&entry->fault, "another rule has its id or name, which is written so that it cannot be changed");
    if (written.faulty) rule_broken(&entry->fault, "%s is not well formed", sigma_faulty_key(written.faulty));
}

static void suricata_rule_join(struct joining *joining, struct ruleset_entry *entry, struct bytes line) {
    struct suricata_rule rule;
    uint8_t seed[HASH_BYTES];
    char name[16];
    if (!suricata_read(&rule, line, &entry->fault) || !suricata_fits(&rule, joining->set->any_setting, &entry->fault)) return;
    uint32_t sid = rule.sid;
    snprintf(name, sizeof name, "%u", (unsigned)sid);
    const bool kept = sid < SID_OF_VALUES && name_keep(joining, bytes_of_text(name));
    if (!joining->writing) return;
    if (!kept) seed_make(seed, entry);
    for (uint32_t offset = kept ? 0 : get_be32(seed); !kept; offset++) {
        sid = SID_MOVED + offset % SID_MOVED_SPAN;
        snprintf(name, sizeof name, "%u", (unsigned)sid);
        if (name_make_up(joining, name)) break;
    }
    suricata_put(&entry->text, &rule, sid);
}

/* A pattern from MISP may have several rules. */
static void suricata_join(struct joining *joining, struct ruleset_entry *entry) {
    SCOPED struct buf joined = {0};
    uint64_t lines = 0;
    for (struct bytes text = entry->pattern; text.size > 0;) {
        suricata_line(&joined, &text, &lines);
        const struct bytes line = rule_trim(bytes_of_buf(&joined));
        if (line.size > 0 && line.data[0] != '#') suricata_rule_join(joining, entry, line);
    }
    if (joining->writing && entry->text.size == 0) rule_broken(&entry->fault, "it has no rule");
    joining->failed |= joined.failed;
}

static int entry_compare(const void *one, const void *other) {
    const struct ruleset_entry *a = one, *b = other;
    const int order = a->own != b->own ? b->own - a->own : bytes_compare(a->author, b->author);
    return order != 0 ? order : bytes_compare(a->id, b->id);
}

enum err ruleset_join(struct ruleset *set) {
    struct joining joining = {.set = set};
    struct rule_names patterns = {0};
    if (set->count > 1) qsort(set->entries, set->count, sizeof *set->entries, entry_compare);
    for (int pass = 0; pass < 2; pass++, joining.writing = true)
        for (struct ruleset_entry *entry = set->entries; entry < set->entries + set->count; entry++) {
            if (pass == 0) entry->repeats = !rule_names_take(&patterns, entry->pattern);
            if (entry->pattern.size == 0 || entry->pattern.size > RULE_BYTES_MAX ||
                memchr(entry->pattern.data, 0, entry->pattern.size))
                rule_broken(&entry->fault, "it is empty, too large, or no text");
            if (!ruleset_entry_written(entry)) continue;
            joining.budget = (struct budget){0};
            budget_limit(&joining.budget, (struct budget_limits){1, ENTRY_WORK_MS});
            (set->language == RULE_YARA ? yara_join : set->language == RULE_SIGMA ? sigma_join : suricata_join)(&joining, entry);
            if (joining.budget.why[0]) rule_broken(&entry->fault, RULE_TOO_SLOW);
            if (entry->text.failed) rule_broken(&entry->fault, "it is too large");
        }
    const bool failed = joining.failed || joining.brought.failed || joining.used.failed || patterns.failed;
    rule_names_free(&joining.brought);
    rule_names_free(&joining.used);
    rule_names_free(&patterns);
    return failed ? ERR_MEMORY : OK;
}

/* --- the file --- */

/* In a comment. A backslash would join Suricata's next line to it. */
static void foreign_put(struct buf *out, struct bytes text) {
    for (size_t i = 0; i < text.size; i++)
        buf_put_u8(out, text.data[i] < ' ' || text.data[i] > '~' || text.data[i] == '\\' ? '?' : text.data[i]);
}

static void label_put(struct buf *out, struct markrefs_label label) {
    buf_put_text(out, tlp_name(label.tlp));
    if (label.pap != PAP_NONE) buf_put_format(out, ", %s", pap_name(label.pap));
}

void ruleset_put(struct buf *out, const struct ruleset *set) {
    const char *remark = set->language == RULE_YARA ? "// " : "# ";
    struct markrefs_label strictest = {TLP_NONE, PAP_NONE};
    bool first = true;
    for (const struct ruleset_entry *entry = set->entries; entry < set->entries + set->count; entry++) {
        if (!ruleset_entry_written(entry)) continue;
        strictest.tlp = tlp_stricter(strictest.tlp, entry->label.tlp);
        if (entry->label.pap > strictest.pap) strictest.pap = entry->label.pap;
    }
    buf_put_format(out, "%s%s", remark, strictest.tlp == TLP_NONE ? "no rules" : "strictest label of what follows: ");
    if (strictest.tlp != TLP_NONE) label_put(out, strictest);
    buf_put_u8(out, '\n');
    for (const struct ruleset_entry *entry = set->entries; entry < set->entries + set->count; entry++) {
        if (!ruleset_entry_written(entry)) continue;
        buf_put_format(out, "%s%s", set->language == RULE_SIGMA && !first ? "---\n" : "\n", remark);
        foreign_put(out, entry->author);
        buf_put_text(out, ", ");
        foreign_put(out, entry->id);
        buf_put_text(out, ", ");
        label_put(out, entry->label);
        if (entry->conditions.size > 0) buf_put_text(out, "; ");
        foreign_put(out, entry->conditions);
        buf_put_u8(out, '\n');
        buf_put(out, bytes_of_buf(&entry->text));
        first = false;
    }
}
