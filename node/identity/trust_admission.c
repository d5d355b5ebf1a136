#include "node/identity/trust_admission.h"

#include "node/base/dir.h"
#include "node/access/guests.h"

#include <ctype.h>
#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>
#include <sys/stat.h>

#define POLICY_BYTES_MAX (16u << 20)
#define SUFFIX           ".removed"
#define MARK_NAME_BYTES  (2 * AGENCY_ID_BYTES + sizeof SUFFIX)

static enum err mark_of(char folder[static DIR_PATH_MAX], char name[static MARK_NAME_BYTES], const char *dir,
                        const uint8_t *agency_id) {
    char hex[2 * AGENCY_ID_BYTES + 1];
    hex_encode(hex, bytes_of(agency_id, AGENCY_ID_BYTES));
    snprintf(name, MARK_NAME_BYTES, "%s" SUFFIX, hex);
    return dir_path(folder, dir, DIR_TRUST);
}

/* True if this agency's pin was once removed. Also true if the trust folder cannot be read, to fail closed. */
bool trust_was_removed(const char *dir, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    char folder[DIR_PATH_MAX], path[DIR_PATH_MAX], name[MARK_NAME_BYTES];
    struct stat facts;
    if (mark_of(folder, name, dir, agency_id) != OK || dir_path(path, folder, name) != OK) return true;
    return stat(path, &facts) == 0 || errno != ENOENT;
}

enum err trust_removal_note(const char *dir, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    char folder[DIR_PATH_MAX], name[MARK_NAME_BYTES];
    if (trust_was_removed(dir, agency_id)) return OK;
    enum err err = mark_of(folder, name, dir, agency_id);
    if (err == OK) err = dir_make(folder);
    return err == OK ? dir_write(folder, name, bytes_of_text(""), 0600) : err;
}

static bool is_name_byte(uint8_t byte) { return isalnum(byte) || byte == '.' || byte == '_' || byte == '-'; }

/* A '#' begins a comment only behind a blank, and not within quotes. A line with quotes is therefore read to its end. */
static bool text_mentions(struct bytes text, const char *name) {
    bool quotes = false;
    for (size_t at = 0, end; at<text.size; at = end> at ? end : at + 1) {
        const uint8_t byte = text.data[at];
        for (end = at; end < text.size && is_name_byte(text.data[end]);) end++;
        if (end - at == strlen(name) && strncasecmp((const char *)text.data + at, name, end - at) == 0) return true;
        quotes = byte != '\n' && (quotes || byte == '"' || byte == '\'');
        if (byte != '#' || quotes || (at > 0 && !isspace(text.data[at - 1]))) continue;
        while (end < text.size && text.data[end] != '\n' && text.data[end] != '\r') end++;
    }
    return false;
}

bool trust_name_in_policy(const char *dir, const char *name) {
    SCOPED struct buf file = {0};
    const enum err err = dir_read(&file, dir, DIR_POLICY, POLICY_BYTES_MAX);
    size_t size = 0;
    for (size_t i = 0; i < file.size; i++) /* so that UTF-16 reads as ASCII */
        if (file.data[i] != 0) file.data[size++] = file.data[i];
    return err == OK ? text_mentions(bytes_of(file.data, size), name) : err != ERR_NOT_FOUND;
}

enum err trust_admit(struct trust_admission *admission) {
    const struct card *card = &admission->file->card;
    admission->change = TRUST_NEW;
    enum err err = trust_judge(&admission->change, admission->dir, admission->name, card, admission->own_id, admission->problem);
    admission->removed = err == OK && admission->change == TRUST_NEW && trust_was_removed(admission->dir, card->agency.id);
    admission->origin.by_policy = !admission->chosen;
    if (err == OK && admission->change == TRUST_NEW && !admission->by_sibling && guests_file_has(admission->dir, admission->name)) {
        snprintf(admission->problem, TRUST_PROBLEM_MAX,
                 "%s is the name of a guest: choose another, or `comity guest remove` it first", admission->name);
        return ERR_EXISTS;
    }
    if (err != OK || admission->chosen || admission->change != TRUST_NEW) return err;
    if (!admission->removed && (admission->by_sibling || !trust_name_in_policy(admission->dir, admission->name))) return OK;
    if (!admission->removed) {
        snprintf(admission->problem, TRUST_PROBLEM_MAX, TRUST_NAME_WAITS ": `comity trust accept`", admission->name);
        return ERR_UNCONFIRMED;
    }
    snprintf(admission->problem, TRUST_PROBLEM_MAX,
             "%s was removed here before, so an introduction does not add it again: use `comity trust add` with its card",
             admission->name);
    return ERR_REVOKED;
}

enum err trust_admitted_write(const struct trust_admission *admission) {
    if (admission->change == TRUST_SAME) return OK;
    if (admission->change == TRUST_UPDATE) return trust_file_write(admission->dir, admission->name, admission->file);
    return trust_origin_write(admission->dir, admission->name, admission->file, &admission->origin);
}
