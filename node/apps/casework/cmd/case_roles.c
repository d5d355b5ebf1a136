#include "node/apps/casework/cmd/case_roles.h"

#include "node/base/clock.h"
#include "node/cmd/cli/own_records.h"
#include "node/formats/json/jsonpick.h"
#include "node/formats/stix/correction.h"
#include "node/formats/stix/file_object.h"
#include "node/formats/stix/roles.h"

#include <sys/param.h>

enum outcome case_roles_option(const struct invocation *invocation, unsigned *out) {
    const char *words;
    *out = 0;
    for (size_t i = 0; (words = command_value_at(invocation, "role", i)); i++) {
        bool only;
        const unsigned roles = roles_of_words(bytes_of_text(words), &only);
        if (strcmp(words, "none") != 0 && (roles == 0 || !only))
            return command_usage(invocation, "--role %s: write witness, victim or minor, several with commas, or none", words);
        *out |= roles;
    }
    return OUTCOME_SUCCESS;
}

struct marking {
    struct bytes id;
    unsigned roles;
    struct buf marked, parts;
    uint32_t part_count;
};

/* The record gets a new `modified`, so that a partner who has it takes it for a later version. */
static enum err record_mark(void *context, const struct told_own_record *told, const struct item *item) {
    struct marking *marking = context;
    struct buf text = {0}, dated = {0}, time = {0};
    struct json_out json = json_out_of(&time);
    struct item marked = *item;
    (void)told;
    if (!bytes_equal(item->id, marking->id)) return OK;
    marking->part_count += file_object_parts(&marking->parts, item);
    const bool versions = jsonpick_exists(item->text, "modified");
    if (versions) marked.modified_ms = MAX(clock_wall_ms(), item->modified_ms + 1);
    json_out_time(&json, marked.modified_ms);
    const bool good = roles_set(&text, item->text, marking->roles) &&
                      (!versions || correction_member_set(&dated, bytes_of_buf(&text), "modified", bytes_of_buf(&time)));
    marked.text = bytes_of_buf(versions ? &dated : &text);
    const enum err err = good ? item_encode(&marking->marked, &marked) : ERR_FORMAT;
    buf_free(&text);
    buf_free(&dated);
    buf_free(&time);
    return err;
}

static enum outcome one_mark(struct client *client, struct marking *marking, struct bytes id) {
    const struct bytes name = asked_text(client->invocation->arguments[1]);
    marking->id = id;
    buf_clear(&marking->marked);
    const enum outcome outcome =
        id.size > 0 && name.size > 0 ? own_records_each(client, name, id, record_mark, marking) : OUTCOME_SUCCESS;
    if (outcome != OUTCOME_SUCCESS) return outcome;
    if (marking->marked.size > 0) return own_record_replace(client, name, bytes_of_buf(&marking->marked));
    return command_fail(client->invocation, OUTCOME_NOT_FOUND,
                        "the case has no record '%.*s': `comity case show` lists the whole ids", (int)id.size,
                        (const char *)id.data);
}

enum outcome case_mark(const struct invocation *invocation) {
    struct client client = {.link.channel.fd = -1};
    struct marking marking = {0};
    struct buf words = {0}, document = {0};
    if (!command_has(invocation, "role")) return command_usage(invocation, "say --role witness, victim, minor or none");
    enum outcome outcome = case_roles_option(invocation, &marking.roles);
    if (outcome == OUTCOME_SUCCESS) outcome = client_open(&client, invocation);
    if (outcome == OUTCOME_SUCCESS) outcome = one_mark(&client, &marking, asked_text(invocation->arguments[2]));
    struct buf parts = marking.parts;
    struct pack_reader ids = pack_reader_of(bytes_of_buf(&parts));
    marking.parts = (struct buf){0};
    for (uint32_t left = marking.part_count; outcome == OUTCOME_SUCCESS && left > 0; left--)
        outcome = one_mark(&client, &marking, pack_read_str(&ids));
    roles_text(&words, marking.roles);
    document_map(&document, KEY("record", invocation->arguments[2]),
                 KEY("role", words.size > 0 ? bytes_of_buf(&words) : bytes_of_text("none")));
    if (outcome == OUTCOME_SUCCESS) outcome = client_document_print(invocation, bytes_of_buf(&document), NULL);
    client_close(&client);
    struct buf *const buffers[] = {&words, &document, &parts, &marking.parts, &marking.marked};
    for (size_t i = 0; i < sizeof buffers / sizeof(struct buf *); i++) buf_free(buffers[i]);
    return outcome;
}
