#include "node/engine/serving/tools/reload.h"

#include "node/access/access_files.h"
#include "node/base/dir.h"
#include "node/engine/holdings/blocking/quarantine.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/base/owed/owed.h"
#include "node/engine/base/policy/edited_policy.h"
#include "node/engine/holdings/recall/recalls.h"
#include "node/engine/holdings/recall/withdrawals/visibility.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/delivery/delivery.h"
#include "node/engine/sharing/siblings/origins.h"
#include "node/engine/sharing/siblings/shared_access.h"
#include "node/engine/sharing/siblings/two_persons.h"
#include "node/engine/sharing/siblings/unapplied.h"
#include "node/engine/sharing/sources/sources.h"
#include "node/engine/sharing/trust/introductions.h"
#include "node/formats/yaml/yaml_table.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* The policy file, read once, so that the settings and the hash in the ledger are of the same bytes. */
struct reading {
    struct buf text; /* the text of the policy file; empty: there is no such file */
    struct policy_settings *settings;
};

static void reading_free(struct reading *reading) {
    if (reading->settings) policy_file_free(reading->settings);
    free(reading->settings);
    buf_free(&reading->text);
}

static enum err reading_make(struct reading *out, const struct engine *engine, char message[static POLICY_FILE_ERROR_MAX]) {
    *out = (struct reading){.settings = calloc(1, sizeof *out->settings)};
    enum err err = ERR_MEMORY;
    if (out->settings && policy_unwritten(engine, &out->text))
        err = out->text.failed ? ERR_MEMORY : out->text.size > 0 ? OK : ERR_NOT_FOUND;
    else if (out->settings)
        err = dir_read(&out->text, engine->settings.dir, DIR_POLICY, YAML_TREE_BYTES_MAX);
    (void)snprintf(message, POLICY_FILE_ERROR_MAX, DIR_POLICY ": %s", err_text(err));
    if (err == OK) return policy_file_parse(out->settings, bytes_of_buf(&out->text), DIR_POLICY, message);
    if (err != ERR_NOT_FOUND) return err;
    policy_settings_default(out->settings);
    return OK;
}

enum err reload_policy_check(const struct engine *engine, char message[static POLICY_FILE_ERROR_MAX]) {
    struct reading reading;
    enum err err = reading_make(&reading, engine, message);
    reading_free(&reading);
    return err;
}

/* Do two sets of policy settings differ? A reload needs this even if the policy file is unchanged: suspending a stolen node's
   policy change narrows the running settings, and confirming that change restores only the file. */
static bool settings_differ(const struct policy_settings *one, const struct policy_settings *other) {
    struct buf texts[2] = {0};
    yaml_table_print(&texts[0], policy_table(), one);
    yaml_table_print(&texts[1], policy_table(), other);
    const bool differ = texts[0].failed || texts[1].failed || !bytes_equal(bytes_of_buf(&texts[0]), bytes_of_buf(&texts[1]));
    buf_free(&texts[0]);
    buf_free(&texts[1]);
    return differ;
}

/* Replaces the running policy with the settings that were read from the policy file. */
static void settings_replace(struct engine *engine, struct reading *reading) {
    policy_file_free(&engine->policy);
    engine->policy = *reading->settings;
    free(reading->settings);
    reading->settings = NULL;
    two_persons_adopt(engine, bytes_of_buf(&reading->text), true);
}

/* After a reload of the policy, recomputes the data that modules have derived from it and cached. The rest of the engine needs no
   update, because it consults the policy at each decision. */
static void derived_renew(struct engine *engine) {
    engine->facts_changes++;
    engine->recipients_changes++;
    engine->recipients_changed = "the policy changed while publishing: publish the rest again";
    gossip_confirmed_only(engine->gossip, engine->policy.confirm_nodes);
    owed_again(engine);
    introductions_of(engine)->due = true;
    sources_outdated(engine);
    quarantine_of(engine)->survey.stale = true;
    enum err err = quarantine_terms(engine);
    if (err == OK) err = retention_load(engine);
    if (err != OK) engine_fail(engine, "the new policy cannot be applied to the store: %s", err_text(err));
    engine_settle(engine);
    expiry_anew(engine);
    tombstones_of(engine)->terms_due_ms = 0;
}

static void change_record(struct engine *engine, const struct client *client, bool by_signal) {
    char hash[2 * HASH_BYTES + 1];
    hex_encode(hash, bytes_of(ledger_of(engine)->policy_hash, HASH_BYTES));
    ledger_act(engine, NULL, by_signal ? NULL : client, "policy", hash);
    if (!client) return; /* its origin came with it */
    if (by_signal)
        origins_asked(engine, ACCESS_POLICY, "SIGHUP");
    else
        origins_asked_by(engine, ACCESS_POLICY, client);
    policy_tell(engine);
    origins_asked_end(engine, ACCESS_POLICY);
}

enum err reload_policy(struct engine *engine, const struct client *client, bool by_signal, bool *changed,
                       char message[static POLICY_FILE_ERROR_MAX]) {
    struct reading reading;
    /* Before reloading the policy, do the same as at start-up: adopt a policy file that another node of the agency has sent, then
       finish all pending writes, so that the new settings are compared with up-to-date stored ones. */
    policy_hear(engine);
    edited_policy_of(engine)->arrived = false;
    engine_settle(engine);
    enum err err = reading_make(&reading, engine, message);
    /* A reload keeps the running list of acts that need confirmation by two persons, whatever the new policy file says. */
    if (err == OK) reading.settings->two_persons = engine->policy.two_persons;
    *changed =
        err == OK && (ledger_policy_set(engine, bytes_of_buf(&reading.text)) || settings_differ(&engine->policy, reading.settings));
    if (*changed) {
        settings_replace(engine, &reading);
        edited_policy_of(engine)->looked_ms = 0;
        change_record(engine, client, by_signal);
        derived_renew(engine);
    }
    reading_free(&reading);
    return err;
}

void reload_work(struct engine *engine) {
    struct edited_policy *edited = edited_policy_of(engine);
    char message[POLICY_FILE_ERROR_MAX];
    bool changed = false;
    if (edited->arrived && reload_policy(engine, NULL, false, &changed, message) != OK)
        engine_notice(engine, "the " DIR_POLICY " of another node of this agency cannot be put in force: %s", message);
    if (changed) engine_notice(engine, DIR_POLICY " was changed at another node of this agency, and is in force here too");
    /* An edit that is undone must not go on holding copies back. */
    if (edited->valid) (void)edited_policy_look(engine);
    if (edited->changed) owed_again(engine);
    edited->changed = false;
}
