#include "node/identity/trust_files.h"

#include "crypto/agency_choice.h"
#include "gossip/records/card_id.h"
#include "gossip/records/list_id.h"
#include "node/base/clock.h"
#include "node/base/dir.h"
#include "node/identity/trust_admission.h"
#include "node/access/guests.h"

#include <dirent.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#define SUFFIX        ".card"
#define FILE_NAME_MAX (TRUST_NAME_BYTES_MAX + sizeof SUFFIX)

static bool is_alphanumeric(char c) { return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); }

bool trust_name_valid(const char *name) {
    size_t size = strlen(name);
    if (size < 1 || size > TRUST_NAME_BYTES_MAX || !is_alphanumeric(name[0])) return false;
    for (size_t i = 0; i < size; i++)
        if (!is_alphanumeric(name[i]) && !strchr("._-", name[i])) return false;
    return true;
}

/* --- reading --- */

void card_file_free(struct card_file *file) {
    buf_free(&file->binary);
    *file = (struct card_file){0};
}

enum err card_file_read(struct card_file *out, const char *path) {
    struct buf text = {0};
    *out = (struct card_file){0};
    enum err err = dir_read_given(&text, path, 2 * CARD_BYTES_MAX);
    if (err == OK) err = card_dearmour(&out->binary, bytes_of_buf(&text));
    if (err == OK) err = card_read(&out->card, bytes_of_buf(&out->binary));
    buf_free(&text);
    return err;
}

static void file_name_of(char out[static FILE_NAME_MAX], const char *name) { snprintf(out, FILE_NAME_MAX, "%s" SUFFIX, name); }

enum err trust_file_read(struct card_file *out, const char *dir, const char *name) {
    char folder[DIR_PATH_MAX], path[DIR_PATH_MAX], file_name[FILE_NAME_MAX];
    *out = (struct card_file){0};
    if (!trust_name_valid(name)) return ERR_NOT_FOUND;
    file_name_of(file_name, name);
    enum err err = dir_path(folder, dir, DIR_TRUST);
    if (err == OK) err = dir_path(path, folder, file_name);
    return err == OK ? card_file_read(out, path) : err;
}

/* The names of the pinned cards, sorted. */
struct names {
    char (*list)[TRUST_NAME_BYTES_MAX + 1];
    size_t count;
};

static int names_order(const void *a, const void *b) { return strcmp(a, b); }

/* Temporary files start with a dot and are no names; neither is anything else that does not end in .card. */
static bool name_of_file(char out[static TRUST_NAME_BYTES_MAX + 1], const char *file_name) {
    size_t size = strlen(file_name), suffix = strlen(SUFFIX);
    if (size <= suffix || size - suffix > TRUST_NAME_BYTES_MAX || strcmp(file_name + size - suffix, SUFFIX) != 0) return false;
    memcpy(out, file_name, size - suffix);
    out[size - suffix] = 0;
    return trust_name_valid(out);
}

static enum err names_read(struct names *out, const char *dir) {
    char folder[DIR_PATH_MAX], name[TRUST_NAME_BYTES_MAX + 1];
    enum err err = dir_path(folder, dir, DIR_TRUST);
    *out = (struct names){0};
    if (err != OK) return err;
    DIR *open_folder = opendir(folder);
    if (!open_folder) return errno == ENOENT ? OK : dir_err_of(errno);
    out->list = calloc(TRUST_FILES_MAX, sizeof *out->list);
    if (!out->list) err = ERR_MEMORY;
    for (struct dirent *entry; err == OK && (entry = readdir(open_folder));) {
        if (!name_of_file(name, entry->d_name)) continue;
        if (out->count == TRUST_FILES_MAX)
            err = ERR_LIMIT;
        else
            memcpy(out->list[out->count++], name, sizeof name);
    }
    closedir(open_folder);
    if (out->count > 1) qsort(out->list, out->count, sizeof *out->list, names_order);
    return err;
}

enum err trust_files_each(const char *dir, trust_visit *visit, void *context) {
    struct names names;
    enum err err = names_read(&names, dir);
    bool more = err == OK;
    for (size_t i = 0; more && i < names.count; i++) {
        struct card_file file;
        enum err bad = trust_file_read(&file, dir, names.list[i]);
        /* Removed since the folder was listed. */
        if (bad != ERR_NOT_FOUND) more = visit(context, names.list[i], bad, bad == OK ? &file : NULL);
        card_file_free(&file);
    }
    free(names.list);
    return err;
}

void trust_files_damaged(struct buf *out, const char *dir, trust_passed *passed, void *context) {
    struct names names;
    const enum err listed = names_read(&names, dir);
    for (size_t i = 0; listed == OK && i < names.count; i++) {
        struct card_file file;
        if (passed && passed(context, names.list[i])) continue;
        const enum err err = trust_file_read(&file, dir, names.list[i]);
        if (err != OK && err != ERR_NOT_FOUND && err != ERR_MEMORY)
            buf_put_format(out, "%s" DIR_TRUST "/%s" SUFFIX, out->size > 0 ? ", " : "", names.list[i]);
        card_file_free(&file);
    }
    free(names.list);
}

void trust_names(const char *dir, struct buf *out) {
    struct names names;
    enum err err = names_read(&names, dir);
    for (size_t i = 0; err == OK && i < names.count; i++) {
        if (i > 0) buf_put_text(out, ", ");
        buf_put_text(out, names.list[i]);
    }
    if (err != OK || names.count == 0) buf_put_text(out, err == OK ? "none" : err_text(err));
    free(names.list);
}

bool trust_name_known(const char *dir, const char *name) {
    struct names names;
    bool known = guests_file_has(dir, name);
    if (names_read(&names, dir) == OK)
        for (size_t i = 0; i < names.count; i++) known = known || strcmp(names.list[i], name) == 0;
    free(names.list);
    return known;
}

/* --- judging --- */

/* Does the card know a newer prekey of any node than the pinned one does? */
static bool prekeys_newer(const struct card *pinned, const struct card *card) {
    for (size_t i = 0; i < card->prekey_count; i++) {
        const struct entry *entry = &card->prekey_entries[i];
        uint64_t known_seq = 0;
        for (size_t j = 0; j < pinned->prekey_count; j++)
            if (memcmp(pinned->prekey_entries[j].node_id, entry->node_id, NODE_ID_BYTES) == 0)
                known_seq = pinned->prekey_entries[j].seq;
        if (entry->seq > known_seq) return true;
    }
    return false;
}

enum err trust_compare(enum trust_change *out, const struct card *pinned, const struct card *card) {
    *out = TRUST_NEW;
    if (!pinned) return OK;
    if (memcmp(pinned->agency.id, card->agency.id, AGENCY_ID_BYTES) != 0) return ERR_EXISTS;
    if (card->agency.record_count < pinned->agency.record_count && agency_contains(pinned->chain, card->chain)) return ERR_CHAIN;
    struct buf chain = {0};
    enum agency_choice choice;
    enum err err = agency_choose(&chain, &choice, pinned->chain, card->chain);
    bool contradicts = choice == AGENCY_PARTED || choice == AGENCY_SPLIT;
    if (err == OK && (contradicts || (choice == AGENCY_SAME && !agency_contains(pinned->chain, card->chain)))) err = ERR_CHAIN;
    if (err == OK) *out = choice != AGENCY_SAME || prekeys_newer(pinned, card) ? TRUST_UPDATE : TRUST_SAME;
    buf_free(&chain);
    return err;
}

/* Whose card a file was when this process last read it. */
struct card_owner {
    struct {
        uint64_t device, inode, changed_s, changed_ns;
    } file;
    uint8_t agency_id[AGENCY_ID_BYTES];
};

/* False: the card is another agency's. Verifying each card, or only reading it, would make a pin cost more with every partner. */
static bool may_be_of(const char *dir, const char *name, const uint8_t *agency_id) {
    static struct card_owner owners[2 * TRUST_FILES_MAX];
    char folder[DIR_PATH_MAX], path[DIR_PATH_MAX], file_name[FILE_NAME_MAX];
    SCOPED struct buf text = {0};
    struct stat facts;
    file_name_of(file_name, name);
    if (dir_path(folder, dir, DIR_TRUST) != OK || dir_path(path, folder, file_name) != OK || stat(path, &facts) != 0) return true;
    struct card_owner owner = {
        .file = {facts.st_dev, facts.st_ino, (uint64_t)facts.st_ctim.tv_sec, (uint64_t)facts.st_ctim.tv_nsec}};
    struct card_owner *known = &owners[facts.st_ino % countof(owners)];
    if (memcmp(&known->file, &owner.file, sizeof owner.file) == 0) return memcmp(known->agency_id, agency_id, AGENCY_ID_BYTES) == 0;
    /* A file that changed just now may change again under the same time stamp. */
    const bool settled = (owner.file.changed_s + 2) * 1000 <= clock_wall_ms_of(nullptr); /* the system dates files */
    if (dir_read(&text, folder, file_name, 2 * CARD_BYTES_MAX) != OK || card_id_stated(owner.agency_id, bytes_of_buf(&text)) != OK)
        return true;
    if (settled) *known = owner;
    return memcmp(owner.agency_id, agency_id, AGENCY_ID_BYTES) == 0;
}

/* Finds a name other than `except` under which the agency is pinned; "": none. */
static enum err name_search(const char *dir, const uint8_t *agency_id, const char *except,
                            char found[static TRUST_NAME_BYTES_MAX + 1]) {
    struct names names;
    const enum err err = names_read(&names, dir);
    found[0] = 0;
    for (size_t i = 0; err == OK && !found[0] && i < names.count; i++) {
        struct card_file file;
        if (strcmp(names.list[i], except) == 0 || !may_be_of(dir, names.list[i], agency_id)) continue;
        if (trust_file_read(&file, dir, names.list[i]) == OK && memcmp(file.card.agency.id, agency_id, AGENCY_ID_BYTES) == 0)
            memcpy(found, names.list[i], sizeof *names.list);
        card_file_free(&file);
    }
    free(names.list);
    return err;
}

enum err trust_name_of(const char *dir, const uint8_t agency_id[static AGENCY_ID_BYTES],
                       char name[static TRUST_NAME_BYTES_MAX + 1]) {
    const enum err err = name_search(dir, agency_id, "", name);
    return err == OK && !name[0] ? ERR_NOT_FOUND : err;
}

void trust_name_derive(char out[static TRUST_NAME_BYTES_MAX + 1], const char *from) {
    size_t size = 0;
    for (; *from && size < TRUST_NAME_BYTES_MAX - 4; from++) {
        bool good = is_alphanumeric(*from) || (size > 0 && strchr("._-", *from));
        if (good || (size > 0 && out[size - 1] != '-')) out[size++] = good ? *from : '-';
    }
    while (size > 0 && out[size - 1] == '-') size--;
    out[size] = 0;
    if (size == 0) snprintf(out, TRUST_NAME_BYTES_MAX + 1, "partner");
}

enum err trust_name_for(const char *dir, const struct agency *agency, const char *wanted,
                        char name[static TRUST_NAME_BYTES_MAX + 1]) {
    char base[TRUST_NAME_BYTES_MAX + 1];
    enum err err = trust_name_of(dir, agency->id, name);
    if (err != ERR_NOT_FOUND) return err;
    if (wanted[0]) {
        snprintf(name, TRUST_NAME_BYTES_MAX + 1, "%s", wanted);
        return trust_name_known(dir, name) ? ERR_EXISTS : OK;
    }
    trust_name_derive(base, agency->name);
    snprintf(name, TRUST_NAME_BYTES_MAX + 1, "%s", base);
    for (unsigned number = 2; (trust_name_known(dir, name) || strcmp(name, LIST_SELF) == 0) && number < TRUST_FILES_MAX; number++)
        snprintf(name, TRUST_NAME_BYTES_MAX + 1, "%.59s-%u", base, number);
    return OK;
}

static enum err judge_pinned(enum trust_change *out, const char *dir, const char *name, const struct card *card, char *problem) {
    char was[AGENCY_FINGERPRINT_CHARS + 1], is[AGENCY_FINGERPRINT_CHARS + 1];
    struct card_file pinned;
    enum err err = trust_file_read(&pinned, dir, name);
    if (err == ERR_NOT_FOUND) {
        err = trust_compare(out, NULL, card);
    } else if (err != OK) {
        snprintf(problem, TRUST_PROBLEM_MAX, "the card that is trusted as %s cannot be used (%s); `comity trust remove %s` first",
                 name, err_text(err), name);
    } else if ((err = trust_compare(out, &pinned.card, card)) == ERR_EXISTS) {
        agency_fingerprint(was, pinned.card.agency.id);
        agency_fingerprint(is, card->agency.id);
        snprintf(problem, TRUST_PROBLEM_MAX,
                 "CHANGED FINGERPRINT: %s is trusted with %s, and this card has %s.\nIt is another agency, or somebody pretends to "
                 "be yours. Ask your partner over another channel;\nonly if they made a new agency: `comity trust remove %s`, then "
                 "add it again",
                 name, was, is, name);
    } else if (err == ERR_CHAIN) {
        snprintf(problem, TRUST_PROBLEM_MAX,
                 "this card is older than the one trusted as %s, or contradicts it; ask your partner for a fresh one", name);
    }
    card_file_free(&pinned);
    return err;
}

enum err trust_judge(enum trust_change *out, const char *dir, const char *name, const struct card *card,
                     const uint8_t own_id[static AGENCY_ID_BYTES], char problem[static TRUST_PROBLEM_MAX]) {
    char found[TRUST_NAME_BYTES_MAX + 1];
    problem[0] = 0;
    if (!trust_name_valid(name)) {
        snprintf(problem, TRUST_PROBLEM_MAX,
                 "a name has 1 to 64 letters, digits, '.', '_' or '-', and starts with a letter or digit");
        return ERR_RANGE;
    }
    if (memcmp(card->agency.id, own_id, AGENCY_ID_BYTES) == 0) {
        snprintf(problem, TRUST_PROBLEM_MAX, "this is the card of this node's own agency, which needs no pinning");
        return ERR_DENIED;
    }
    enum err err = judge_pinned(out, dir, name, card, problem);
    if (err != OK) return err;
    err = name_search(dir, card->agency.id, name, found);
    if (err == OK && found[0]) {
        snprintf(problem, TRUST_PROBLEM_MAX,
                 "this agency is trusted already, as %s; use that name, or `comity trust remove %s` first", found, found);
        return ERR_EXISTS;
    }
    if (err != OK) snprintf(problem, TRUST_PROBLEM_MAX, "%s/" DIR_TRUST ": %s", dir, err_text(err));
    return err;
}

/* --- writing --- */

/* The card with what the pinned one says beyond it: a card from a released version has no charter. */
static enum err card_joined(struct buf *out, const char *dir, const char *name, struct bytes binary) {
    struct card_file pinned;
    struct card card;
    struct buf chain = {0};
    enum agency_choice choice = AGENCY_PARTED;
    enum err err = card_read(&card, binary);
    bool there = trust_file_read(&pinned, dir, name) == OK;
    if (err == OK && there && memcmp(pinned.card.agency.id, card.agency.id, AGENCY_ID_BYTES) == 0)
        err = agency_choose(&chain, &choice, card.chain, pinned.card.chain);
    bool more = choice == AGENCY_GROWS || choice == AGENCY_OVERRULED;
    if (err == OK) err = card_write_known(out, more ? bytes_of_buf(&chain) : card.chain, card.prekeys);
    card_file_free(&pinned);
    buf_free(&chain);
    return err;
}

enum err trust_file_write(const char *dir, const char *name, const struct card_file *file) {
    char folder[DIR_PATH_MAX], file_name[FILE_NAME_MAX];
    struct trust_origin origin;
    struct buf text = {0}, binary = {0};
    if (!trust_name_valid(name)) return ERR_RANGE;
    file_name_of(file_name, name);
    enum err err = dir_path(folder, dir, DIR_TRUST);
    if (err == OK) err = dir_make(folder);
    trust_origin_read(&origin, dir, name);
    trust_origin_put(&text, &origin); /* a newer card came in as the first one did */
    if (err == OK) err = card_joined(&binary, dir, name, bytes_of_buf(&file->binary));
    if (err == OK) err = card_armour(&text, bytes_of_buf(&binary));
    if (err == OK) err = dir_write(folder, file_name, bytes_of_buf(&text), 0600);
    buf_free(&text);
    buf_free(&binary);
    return err;
}

enum err trust_file_remove(const char *dir, const char *name) {
    char folder[DIR_PATH_MAX], file_name[FILE_NAME_MAX];
    struct card_file file;
    if (!trust_name_valid(name)) return ERR_NOT_FOUND;
    /* A card that cannot be read must be removable too. */
    enum err err = trust_file_read(&file, dir, name) == OK ? trust_removal_note(dir, file.card.agency.id) : OK;
    card_file_free(&file);
    file_name_of(file_name, name);
    if (err == OK || err == ERR_FULL) err = dir_path(folder, dir, DIR_TRUST);
    return err == OK ? dir_remove(folder, file_name) : err;
}

/* The newest valid PREKEY entry of this node in either list; false when there is none. */
static bool prekey_newest(const struct agency_node *node, const struct bytes *lists, size_t count, struct bytes *out) {
    uint64_t seq = 0;
    for (size_t i = 0; i < count; i++) {
        struct entry entry;
        for (struct bytes rest = lists[i]; rest.size > 0 && entry_parse(&entry, rest) == OK;
             rest = bytes_of(rest.data + entry.size, rest.size - entry.size)) {
            if (memcmp(entry.node_id, node->id, NODE_ID_BYTES) != 0 || entry.type != ENTRY_PREKEY || entry.seq <= seq) continue;
            if (entry_verify(&entry, node->sign_public) != OK) continue;
            seq = entry.seq;
            *out = bytes_of(rest.data, entry.size);
        }
    }
    return seq > 0;
}

enum err card_of_chain(struct buf *binary, struct bytes chain, struct bytes prekeys, struct bytes more) {
    struct agency agency;
    struct bytes lists[] = {prekeys, more}, newest;
    struct buf chosen = {0};
    enum err err = agency_parse(&agency, chain, NULL);
    for (size_t i = 0; err == OK && i < agency.node_count; i++)
        if (!agency.nodes[i].revoked && prekey_newest(&agency.nodes[i], lists, 2, &newest)) buf_put(&chosen, newest);
    if (err == OK) err = buf_result(&chosen);
    if (err == OK) err = card_write(binary, chain, bytes_of_buf(&chosen));
    buf_free(&chosen);
    return err;
}
