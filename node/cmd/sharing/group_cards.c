/* comity group add NAME --cards FOLDER --fingerprints FILE. All cards are checked before the first one is pinned. */
#include "node/cmd/sharing/group_community.h"

#include "node/base/dir.h"
#include "node/base/fields.h"
#include "node/cmd/cli/setup.h"
#include "node/cmd/cli/textfile.h"
#include "node/control/requests_sharing.h"
#include "node/identity/trust_files.h"
#include "node/formats/json/document.h"

#include <ctype.h>
#include <dirent.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <unistd.h>

#define LIST_BYTES_MAX (1024 * 1024)

struct cards {
    const struct invocation *invocation;
    struct buf list; /* the text of --fingerprints */
    struct card_file files[LIMIT_GROUP_MEMBERS];
    char fingerprints[LIMIT_GROUP_MEMBERS][AGENCY_FINGERPRINT_CHARS + 1];
    size_t count;
};

/* A line may have a name and other columns beside the fingerprint. */
static bool line_has(struct bytes line, const char *fingerprint) {
    for (size_t start = 0; start < line.size; start++) {
        const char *wanted = fingerprint;
        for (size_t at = start; *wanted && at < line.size; at++) {
            if (*wanted == '-') wanted++;
            if (at > start && (line.data[at] == '-' || line.data[at] == ' ')) continue;
            if (toupper(line.data[at]) != *wanted) break;
            wanted++;
        }
        if (!*wanted) return true;
    }
    return false;
}

static bool is_listed(const struct cards *cards, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    struct bytes text = bytes_of_buf(&cards->list), line;
    char fingerprint[AGENCY_FINGERPRINT_CHARS + 1];
    agency_fingerprint(fingerprint, agency_id);
    for (size_t number = 0; fields_line(&line, &text, &number);)
        if (line_has(line, fingerprint)) return true;
    return false;
}

static enum outcome list_read(struct cards *cards, const char *path) {
    struct textfile file = {.bytes_max = LIST_BYTES_MAX};
    enum outcome outcome = setup_input(cards->invocation, path, &file.fd);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    if (textfile_read_all(&file, &cards->list) != OK)
        outcome = command_fail(cards->invocation, OUTCOME_REFUSED, "%s: %s", path, file.reason);
    else if (cards->list.size > LIST_BYTES_MAX)
        outcome = command_fail(cards->invocation, OUTCOME_REFUSED, "%s is too long for a list of fingerprints", path);
    textfile_close(&file);
    if (file.fd > STDIN_FILENO) close(file.fd);
    return outcome;
}

/* Says what is wrong with the card. Two files of one agency are one card. */
static bool card_take(struct cards *cards, const char *folder, const char *name) {
    char path[DIR_PATH_MAX];
    struct card_file file = {0};
    const char *problem = NULL;
    enum err err = dir_path(path, folder, name);
    if (err == OK) err = card_file_read(&file, path);
    if (err != OK)
        problem = "this is not a card that can be read. Ask the agency to send it again";
    else if (!is_listed(cards, file.card.agency.id))
        problem = "its fingerprint is not in the list: somebody may have changed the card in transit";
    for (size_t i = 0; !problem && i < cards->count; i++) {
        const struct agency *other = &cards->files[i].card.agency;
        if (memcmp(other->id, file.card.agency.id, AGENCY_ID_BYTES) == 0) {
            card_file_free(&file);
            return true;
        }
        if (strcasecmp(other->name, file.card.agency.name) == 0) problem = "another card here has the same name, and other keys";
    }
    if (!problem && cards->count == LIMIT_GROUP_MEMBERS) problem = "the folder has more cards than a group has members";
    if (problem) {
        command_fail(cards->invocation, OUTCOME_REFUSED, "%s/%s: %s", folder, name, problem);
        card_file_free(&file);
    } else {
        agency_fingerprint(cards->fingerprints[cards->count], file.card.agency.id);
        cards->files[cards->count++] = file;
    }
    return !problem;
}

static int is_card(const struct dirent *entry) {
    const char *ending = strrchr(entry->d_name, '.');
    return entry->d_name[0] != '.' && ending && strcasecmp(ending, ".card") == 0;
}

static enum outcome folder_read(struct cards *cards, const char *folder) {
    struct dirent **entries;
    size_t bad = 0;
    const int count = scandir(folder, &entries, is_card, alphasort);
    if (count < 0) return command_fail(cards->invocation, OUTCOME_NOT_FOUND, "--cards %s: %s", folder, strerror(errno));
    for (int i = 0; i < count; i++) {
        bad += !card_take(cards, folder, entries[i]->d_name);
        free(entries[i]);
    }
    free(entries);
    if (count == 0) return command_fail(cards->invocation, OUTCOME_NOT_FOUND, "%s has no file NAME.card", folder);
    if (bad == 0) return OUTCOME_SUCCESS;
    return command_fail(cards->invocation, OUTCOME_REFUSED, "%zu of %d cards are refused; nothing was changed", bad, count);
}

/* A line with the seven hyphens of a fingerprint, and no card: somebody is waiting to be added. */
static void missing_note(const struct cards *cards) {
    struct bytes text = bytes_of_buf(&cards->list), line;
    for (size_t number = 0; fields_line(&line, &text, &number);) {
        size_t hyphens = 0, card = 0;
        for (size_t at = 0; at < line.size; at++) hyphens += line.data[at] == '-';
        while (card < cards->count && !line_has(line, cards->fingerprints[card])) card++;
        if (hyphens >= 7 && card == cards->count)
            command_fail(cards->invocation, OUTCOME_SUCCESS, "note: no card has the fingerprint of line %zu: %.*s", number,
                         (int)(line.size < 100 ? line.size : 100), (const char *)line.data);
    }
}

static enum outcome card_pin(struct client *client, const struct card_file *file, struct document_rows *ids) {
    const char *group = client->invocation->arguments[1];
    const struct ask_group_card ask = {bytes_of_text(group), bytes_of_buf(&file->binary)};
    char hex[2 * AGENCY_ID_BYTES + 1], fingerprint[AGENCY_FINGERPRINT_CHARS + 1];
    SCOPED struct buf answer = {0};
    const enum outcome outcome = client_document(client, QUESTION_OF(GROUP, ask_group_card, &ask), &answer);
    const struct bytes place = document_string(bytes_of_buf(&answer), "place");
    hex_encode(hex, bytes_of(file->card.agency.id, AGENCY_ID_BYTES));
    agency_fingerprint(fingerprint, file->card.agency.id);
    if (bytes_equal_text(place, "new")) {
        pack_write_str(&ids->values, bytes_of_text(hex));
        ids->count++;
    }
    if (bytes_equal_text(place, "removed"))
        command_fail(
            client->invocation, OUTCOME_SUCCESS,
            "note: %s was removed from the group, and its card is passed over. To admit it again: `comity group add %s %s`",
            file->card.agency.name, group, fingerprint);
    return outcome;
}

enum outcome group_cards_pin(const struct invocation *invocation, struct document_rows *ids) {
    const char *list = command_value(invocation, "fingerprints");
    struct client client = {.link.channel.fd = -1};
    if (!list)
        return command_usage(invocation, "--fingerprints FILE is missing: one line for each agency, with the fingerprint that it "
                                         "told you by another way than its card came");
    struct cards *cards = calloc(1, sizeof *cards);
    if (!cards) return command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY));
    cards->invocation = invocation;
    enum outcome outcome = list_read(cards, list);
    if (outcome == OUTCOME_SUCCESS) outcome = folder_read(cards, command_value(invocation, "cards"));
    if (outcome == OUTCOME_SUCCESS) missing_note(cards);
    if (outcome == OUTCOME_SUCCESS) outcome = client_open(&client, invocation);
    for (size_t i = 0; outcome == OUTCOME_SUCCESS && i < cards->count; i++) outcome = card_pin(&client, &cards->files[i], ids);
    client_close(&client);
    for (size_t i = 0; i < cards->count; i++) card_file_free(&cards->files[i]);
    buf_free(&cards->list);
    free(cards);
    return outcome;
}
