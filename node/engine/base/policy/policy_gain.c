#include "node/engine/base/policy/policy_gain.h"

#include "node/engine/base/policy/policy_file.h"
#include "node/formats/yaml/yaml_table.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* Calls the function `rule` on one policy setting (`member`), to undo in the current policy `now` whatever the change from `before`
   to `after` newly permitted. */
#define BACK(rule, member) rule(&now->member, &before->member, &after->member)
/* Undoes a change of one setting: resets it to its value in `before` if `after` differs. For settings whose values cannot be ranked
   as more or less permissive. */
#define RESTORE(member) restore(&now->member, &before->member, &after->member, sizeof now->member)

/* --- rules for single settings --- */

static void restore(void *now, const void *before, const void *after, size_t size) {
    if (memcmp(before, after, size) != 0) memcpy(now, before, size);
}

static void permission(bool *now, const bool *before, const bool *after) {
    if (*after && !*before) *now = false;
}

static void requirement(bool *now, const bool *before, const bool *after) {
    if (*before && !*after) *now = true;
}

/* Undoes the raising of an upper limit: returns the current limit `now`, lowered to `before` if the policy change from `before` to
   `after` raised the limit. 0 means no limit. */
static uint64_t limit_of(uint64_t now, uint64_t before, uint64_t after) {
    const bool raised = before != 0 && (after == 0 || after > before);
    return raised && (now == 0 || now > before) ? before : now;
}

static void limit(uint64_t *now, const uint64_t *before, const uint64_t *after) { *now = limit_of(*now, *before, *after); }

static void label_limit(enum tlp *now, const enum tlp *before, const enum tlp *after) {
    *now = (enum tlp)limit_of(*now, *before, *after);
}

static void pap_limit(enum pap *now, const enum pap *before, const enum pap *after) {
    *now = (enum pap)limit_of(*now, *before, *after);
}

static void minimum(unsigned *now, const unsigned *before, const unsigned *after) {
    if (*after < *before && *now < *before) *now = *before;
}

static bool has(const struct policy_names *names, const char *name) { return policy_names_has(names, bytes_of_text(name)); }

/* Undoes the widening of a policy list in which each name permits something: removes from the current list `now` the names that a
   change from `before` to `after` added. A null `after` stands for a list of all names. */
static void permissions(struct policy_names *now, const struct policy_names *before, const struct policy_names *after) {
    size_t kept = 0;
    for (size_t i = 0; i < now->count; i++)
        if (has(before, now->names[i]) || (after && !has(after, now->names[i])))
            memmove(now->names[kept++], now->names[i], POLICY_NAME_BYTES);
    now->count = kept;
}

/* For a list in which each name requires something: puts back into `now` the names that the policy change from `before` to `after`
   removed. */
static void requirements(struct policy_names *now, const struct policy_names *before, const struct policy_names *after) {
    for (size_t i = 0; i < before->count && now->count < POLICY_NAMES_MAX; i++)
        if (!has(after, before->names[i]) && !has(now, before->names[i]))
            memcpy(now->names[now->count++], before->names[i], POLICY_NAME_BYTES);
}

/* Undoes the widening of an allow-list in which an empty list permits everything. */
static void choices(struct policy_names *now, const struct policy_names *before, const struct policy_names *after) {
    if (before->count == 0 || (now->count == 0 && after->count > 0)) return;
    permissions(now, before, after->count > 0 ? after : NULL);
    if (now->count == 0) *now = *before;
}

/* --- undoing changes in each section of the policy --- */

static void exit_back(struct policy_exit_limits *now, const struct policy_exit_limits *before,
                      const struct policy_exit_limits *after) {
    BACK(requirement, closed);
    BACK(requirement, world);
    BACK(permission, own_records);
    BACK(label_limit, label_max);
    BACK(pap_limit, pap_max);
    now->said &= before->said || !now->closed;
}

static void label_back(struct policy_label *now, const struct policy_label *before, const struct policy_label *after) {
    BACK(limit, retention_max_ms);
    BACK(requirement, named);
    BACK(requirement, agreement);
    BACK(requirement, ml_kem);
}

static bool same_authority(const struct policy_authority *one, const struct policy_authority *other) {
    bool same = one->level_count == other->level_count && one->caveats.count == other->caveats.count;
    for (size_t i = 0; same && i < one->level_count; i++) same = strcmp(one->levels[i], other->levels[i]) == 0;
    for (size_t i = 0; same && i < one->caveats.count; i++) same = strcmp(one->caveats.names[i], other->caveats.names[i]) == 0;
    return same;
}

static const char *level_of(const struct policy_agency *agency, const char *authority) {
    for (size_t i = 0; i < agency->accreditation_count; i++)
        if (strcmp(agency->accreditations[i].authority, authority) == 0) return agency->accreditations[i].level;
    return "";
}

/* The rank of an agency's clearance level among the authority's levels, from 1; 0: it has none. */
static size_t level_rank(const struct policy_settings *settings, const struct policy_agency *agency, const char *authority) {
    for (size_t i = 0; i < settings->authority_count; i++) {
        const struct policy_authority *known = &settings->authorities[i];
        for (size_t k = 0; k < known->level_count && strcmp(known->name, authority) == 0; k++)
            if (strcmp(known->levels[k], level_of(agency, authority)) == 0) return k + 1;
    }
    return 0;
}

/* Undoes the clearances that a change added to an agency or raised. `settings` gives the order of the classification levels. */
static void accreditations_back(const struct policy_settings *settings, struct policy_agency *now,
                                const struct policy_agency *before, const struct policy_agency *after) {
    size_t kept = 0;
    for (size_t i = 0; i < now->accreditation_count; i++) {
        struct policy_accreditation held = now->accreditations[i];
        const size_t earlier = level_rank(settings, before, held.authority);
        const bool raised = level_rank(settings, after, held.authority) > earlier;
        if (raised && earlier == 0) continue;
        if (raised && level_rank(settings, now, held.authority) > earlier)
            snprintf(held.level, sizeof held.level, "%s", level_of(before, held.authority));
        now->accreditations[kept++] = held;
    }
    now->accreditation_count = kept;
}

static void hits_back(struct policy_hits *now, const struct policy_hits *before, const struct policy_hits *after) {
    BACK(permission, allowed);
    for (size_t i = 0; i < POLICY_HIT_KINDS; i++)
        if (after->budgets[i] > before->budgets[i] && now->budgets[i] > before->budgets[i]) now->budgets[i] = before->budgets[i];
}

static unsigned counts_as(const struct policy_agency *agency) { return agency->counts_said ? agency->counts_as : 1; }

static void agency_back(const struct policy_settings *settings, struct policy_agency *now, const struct policy_agency *before,
                        const struct policy_agency *after) {
    BACK(label_limit, label_max);
    BACK(permission, community);
    BACK(permission, client);
    BACK(permission, police);
    BACK(permissions, caveats);
    BACK(choices, purposes);
    BACK(requirement, ml_kem);
    BACK(requirement, preshared);
    BACK(hits_back, hits);
    BACK(permissions, roles);
    now->preshared_said |= now->preshared;
    if (after->nation[0]) RESTORE(nation);
    accreditations_back(settings, now, before, after);
    if (counts_as(after) <= counts_as(before) || counts_as(now) <= counts_as(before)) return;
    now->counts_said = before->counts_said;
    now->counts_as = before->counts_as;
}

static const struct policy_agency *declared(const struct policy_settings *settings, const char *name) {
    static const struct policy_agency nothing;
    const struct policy_agency *agency = policy_settings_agency(settings, name);
    return agency ? agency : &nothing;
}

static enum err agencies_back(struct policy_settings *now, const struct policy_settings *before,
                              const struct policy_settings *after) {
    /* If the policy change deleted an agency's section, it also lifted the limits on that agency, so add the section to the current
       policy again. */
    for (size_t i = 0; i < before->agency_count; i++) {
        const char *name = before->agencies[i].name;
        if (policy_settings_agency(now, name) || policy_settings_agency(after, name)) continue;
        struct policy_agency *grown = realloc(now->agencies, (now->agency_count + 1) * sizeof *grown);
        if (!grown) return ERR_MEMORY;
        now->agencies = grown;
        memset(&grown[now->agency_count], 0, sizeof *grown);
        memcpy(grown[now->agency_count++].name, name, POLICY_NAME_BYTES);
    }
    for (size_t i = 0; i < now->agency_count; i++) {
        struct policy_agency *agency = &now->agencies[i];
        const struct policy_agency *earlier = declared(before, agency->name);
        struct policy_agency changed = *declared(after, agency->name);
        /* If the earlier policy had no communities, TLP:GREEN went to everybody. Adding the first communities then only restricted
           sharing, so do not undo it. */
        if (!before->green_to_communities) changed.community = earlier->community;
        if (!after->green_to_communities && !now->green_to_communities) agency->community = earlier->community;
        agency_back(after, agency, earlier, &changed);
    }
    agency_back(after, &now->own, &before->own, &after->own);
    return OK;
}

static void introductions_back(struct policy_introductions *now, const struct policy_introductions *before,
                               const struct policy_introductions *after) {
    BACK(label_limit, label_max);
    if (after->accept == 0 || now->accept == 0) return;
    BACK(permissions, by);
    BACK(minimum, accept);
    if (before->accept == 0 || now->accept > now->by.count) *now = (struct policy_introductions){.label_max = now->label_max};
}

/* Undoes a policy change to the classification authorities. The removal of an authority is not undone, because it only restricts:
   objects with that authority's levels are then refused. */
static void authorities_back(struct policy_settings *now, const struct policy_settings *before,
                             const struct policy_settings *after) {
    size_t kept = 0;
    for (size_t i = 0; i < now->authority_count; i++) {
        const struct policy_authority *earlier = NULL, *stays = &now->authorities[i];
        bool changed = false;
        for (size_t k = 0; k < before->authority_count; k++)
            if (strcmp(before->authorities[k].name, stays->name) == 0) earlier = &before->authorities[k];
        for (size_t k = 0; k < after->authority_count; k++)
            if (strcmp(after->authorities[k].name, stays->name) == 0)
                changed = !earlier || !same_authority(earlier, &after->authorities[k]);
        if (changed) stays = earlier;
        if (stays) memmove(&now->authorities[kept++], stays, sizeof *stays);
    }
    now->authority_count = kept;
}

/* Only a list says for certain who gets less. */
static void carriers_back(struct policy_carriers *now, const struct policy_carriers *before, const struct policy_carriers *after) {
    const bool listed = after->mode == CARRIERS_LISTED && now->mode == CARRIERS_LISTED;
    if (listed && before->mode == CARRIERS_LISTED)
        BACK(permissions, names);
    else if (after->mode != before->mode && !(listed && now->names.count == 0))
        *now = *before;
}

static bool refuses(const struct policy_warninglists *lists, const struct policy_warninglist *list) {
    for (size_t i = 0; i < lists->count; i++)
        if (strcmp(lists->lists[i].name, list->name) == 0) return lists->lists[i].refuses || !list->refuses;
    return lists->all && !list->refuses;
}

/* If the change dropped or weakened any warninglist, restores the earlier lists. Added lists only restrict, so they need no
   undoing. */
static void warninglists_back(struct policy_warninglists *now, const struct policy_warninglists *before,
                              const struct policy_warninglists *after) {
    bool weakened = before->folder[0] && (strcmp(before->folder, after->folder) != 0 || (before->all && !after->all));
    for (size_t i = 0; i < before->count; i++) weakened |= !refuses(after, &before->lists[i]);
    if (weakened) *now = *before;
}

enum err policy_take_back(struct policy_settings *now, const struct policy_settings *before, const struct policy_settings *after) {
    enum err err = agencies_back(now, before, after);
    for (size_t i = 0; i < POLICY_EXIT_END; i++) BACK(exit_back, exits[i]);
    for (size_t i = 0; i <= TLP_RED; i++) BACK(label_back, labels[i]);
    authorities_back(now, before, after);
    BACK(requirement, green_to_communities);
    BACK(choices, purposes);
    BACK(choices, legal_bases);
    BACK(permissions, catalogues);
    BACK(permissions, own_identities);
    BACK(requirement, confirm_nodes);
    BACK(permissions, tell_sightings);
    BACK(permissions, trust_rules);
    now->trust_rules_said &= before->trust_rules_said || now->trust_rules.count > 0;
    BACK(requirements, two_persons);
    BACK(requirement, reason_for_looking);
    BACK(introductions_back, introductions);
    BACK(carriers_back, carriers);
    BACK(minimum, min_sources);
    BACK(warninglists_back, warninglists);
    RESTORE(score);
    RESTORE(errors);
    RESTORE(preservation);
    BACK(requirements, protected_roles);
    now->protected_said |= now->protected_roles.count > 0;
    RESTORE(stale);
    if (memcmp(&before->own_sources, &after->own_sources, sizeof now->own_sources) != 0 ||
        memcmp(&before->own_source_texts, &after->own_source_texts, sizeof now->own_source_texts) != 0) {
        now->own_sources = before->own_sources;
        now->own_source_texts = before->own_source_texts;
    }
    if (memcmp(&before->sharing_groups, &after->sharing_groups, sizeof now->sharing_groups) != 0 ||
        memcmp(&before->sharing_names, &after->sharing_names, sizeof now->sharing_names) != 0) {
        now->sharing_groups = before->sharing_groups;
        now->sharing_names = before->sharing_names;
    }
    return err;
}

/* --- files --- */

struct policy_settings *policy_text_parse(struct bytes file) {
    char message[POLICY_FILE_ERROR_MAX];
    struct policy_settings *settings = calloc(1, sizeof *settings);
    if (!settings) return NULL;
    policy_settings_default(settings);
    if (file.size == 0 || policy_file_parse(settings, file, "", message) == OK) return settings;
    policy_text_free(settings);
    return NULL;
}

void policy_text_free(struct policy_settings *settings) {
    if (settings) policy_file_free(settings);
    free(settings);
}

static bool prints_as(const struct policy_settings *settings, const struct buf *text) {
    SCOPED struct buf own = {0};
    yaml_table_print(&own, policy_table(), settings);
    return !own.failed && !text->failed && bytes_equal(bytes_of_buf(&own), bytes_of_buf(text));
}

void policy_file_take_back(struct buf *out, struct bytes now, struct bytes before, struct bytes after) {
    struct policy_settings *narrowed = policy_text_parse(now), *earlier = policy_text_parse(before);
    struct policy_settings *changed = policy_text_parse(after), *read_again = NULL;
    SCOPED struct buf unchanged = {0}, text = {0};
    struct bytes result = before;
    if (narrowed) yaml_table_print(&unchanged, policy_table(), narrowed);
    if (narrowed && earlier && changed && policy_take_back(narrowed, earlier, changed) == OK) {
        yaml_table_print(&text, policy_table(), narrowed);
        read_again = text.failed ? NULL : policy_text_parse(bytes_of_buf(&text));
        if (prints_as(narrowed, &unchanged))
            result = now;
        else if (read_again && !prints_as(earlier, &text))
            result = bytes_of_buf(&text);
    }
    buf_put(out, result);
    policy_text_free(narrowed);
    policy_text_free(earlier);
    policy_text_free(changed);
    policy_text_free(read_again);
}
