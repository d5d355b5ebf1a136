#define _GNU_SOURCE /* FNM_CASEFOLD, memmem */
#include "node/formats/office/archive.h"

#include "node/formats/markings/textlabel.h"
#include "node/formats/office/workbook.h"
#include "node/formats/text/fold.h"
#include "node/formats/text/verdict_words.h"

#include <fnmatch.h>
#include <stdio.h>
#include <stdlib.h>

#define BLOCK        512
#define NAME_BYTES   256
#define MEMBERS_MAX  65536
#define README_BYTES 4096 /* of its beginning, which may have a label */

enum sort { SORT_OTHER, SORT_README, SORT_LIST, SORT_JSON, SORT_SURICATA, SORT_YARA, SORT_SIGMA, SORT_COUNT };

struct member {
    char name[NAME_BYTES];
    struct bytes content;             /* in a tar */
    const struct package_member *zip; /* or there */
    enum sort sort;
    bool taken;
};

struct archive {
    struct package *package;
    struct member *members;
    size_t count, capacity;
};

/* --- the members --- */

static const char *base_of(const char *name) { return strrchr(name, '/') ? strrchr(name, '/') + 1 : name; }

static enum sort sort_of(const char *name) {
    static const char *const endings[SORT_COUNT] = {[SORT_LIST] = "txt csv tsv list lst netset ipset hosts rpz zone dat",
                                                    [SORT_JSON] = "json jsonl ndjson stix",
                                                    [SORT_SURICATA] = "rules",
                                                    [SORT_YARA] = "yar yara",
                                                    [SORT_SIGMA] = "yml yaml"};
    static const char *const papers[] = {"license", "licence",    "copying",   "changelog", "changes",  "authors", "version",
                                         "md5sums", "sha256sums", "checksums", "terms",     "makefile", NULL};
    char words[NAME_BYTES];
    const char *base = base_of(name), *dot = strrchr(base, '.');
    if (base[0] == '.' || strstr(name, "/.") || !fold(words, sizeof words, bytes_of_text(base), false)) return SORT_OTHER;
    if (fold_find(words, "readme") || fold_find(words, "notice") || fold_find(words, "tlp") == words) return SORT_README;
    const char *ending = strrchr(words, ' ');
    enum sort sort = dot ? SORT_OTHER : SORT_LIST;
    for (enum sort each = SORT_LIST; dot && ending && each < SORT_COUNT; each++)
        if (fold_find(endings[each], ending + 1)) sort = each;
    for (const char *const *paper = papers; *paper && sort == SORT_LIST; paper++)
        if (fold_find(words, *paper)) return SORT_OTHER;
    return sort <= SORT_JSON && verdict_words_harmless(bytes_of_text(words)) ? SORT_OTHER : sort;
}

static enum err member_add(struct archive *archive, struct bytes name, struct member member) {
    if (archive->count == MEMBERS_MAX)
        return package_fail(archive->package, ERR_TOO_BIG, "this archive has more than 65,536 files");
    struct member *members = array_room(archive->members, archive->count, &archive->capacity, sizeof member);
    if (!members) return package_fail(archive->package, ERR_MEMORY, err_text(ERR_MEMORY));
    if (name.size >= NAME_BYTES) name = bytes_of(name.data + name.size - (NAME_BYTES - 1), NAME_BYTES - 1);
    if (name.size > 2 && memcmp(name.data, "./", 2) == 0) name = bytes_of(name.data + 2, name.size - 2);
    for (size_t i = 0; i < name.size; i++) member.name[i] = name.data[i] < ' ' || name.data[i] > '~' ? '?' : (char)name.data[i];
    member.sort = sort_of(member.name);
    archive->members = members;
    members[archive->count++] = member;
    return OK;
}

bool archive_is_tar(struct bytes head) {
    return head.size >= BLOCK && memcmp(head.data + 257, "ustar", 5) == 0 && head.data[256] == 0;
}

static uint64_t octal(const uint8_t *field, size_t size) {
    uint64_t number = 0;
    for (size_t i = 0; i < size; i++)
        if (field[i] >= '0' && field[i] <= '7') number = number * 8 + (field[i] - '0');
    return number;
}

static bool header_sound(const uint8_t *header) {
    uint64_t sum = 0;
    for (size_t i = 0; i < BLOCK; i++) sum += i >= 148 && i < 156 ? ' ' : header[i];
    return sum == octal(header + 148, 8);
}

/* The long name that an entry of GNU's or of pax gives to the next one. */
static struct bytes long_name(uint8_t type, struct bytes content) {
    const uint8_t *path = type == 'x' && content.size > 0 ? memmem(content.data, content.size, " path=", 6) : NULL;
    const uint8_t *end = path ? memchr(path, '\n', content.size - (size_t)(path - content.data)) : NULL;
    if (type == 'L') return bytes_of(content.data, strnlen((const char *)content.data, content.size));
    return end ? bytes_of(path + 6, (size_t)(end - path) - 6) : bytes_of(NULL, 0);
}

/* POSIX.1-2017, pax, "ustar Interchange Format". Only regular files count. An archive without its end mark was cut short. */
static enum err tar_list(struct archive *archive, struct bytes file) {
    struct bytes given = {0};
    enum err err = OK;
    for (size_t at = 0; err == OK && at <= file.size && file.size - at >= BLOCK;) {
        const uint8_t *header = file.data + at, type = header[156];
        const uint64_t size = octal(header + 124, 12);
        char name[NAME_BYTES + 2];
        if (header[0] == 0 && memcmp(header, header + 1, BLOCK - 1) == 0) return OK;
        if (!header_sound(header) || size > file.size - at - BLOCK) break;
        const struct bytes content = bytes_of(header + BLOCK, (size_t)size);
        const bool prefixed = header[262] == 0 && header[345] != 0;
        snprintf(name, sizeof name, "%.*s%s%.100s", prefixed ? 155 : 0, (const char *)header + 345, prefixed ? "/" : "",
                 (const char *)header);
        if (type == '0' || type == 0)
            err = member_add(archive, given.size > 0 ? given : bytes_of_text(name), (struct member){.content = content});
        given = long_name(type, content);
        at += BLOCK + (content.size + BLOCK - 1) / BLOCK * BLOCK;
    }
    return err != OK ? err : package_fail(archive->package, ERR_CORRUPT, "this tar archive is damaged, or ends early");
}

/* --- choosing --- */

static enum err choice_fail(const struct archive *archive, const char *what) {
    char reason[PACKAGE_REASON_BYTES], names[100] = "";
    for (size_t i = 0, shown = 0; i < archive->count && shown < 3; i++)
        if (archive->members[i].sort > SORT_README || archive->count <= 3)
            snprintf(names + strlen(names), sizeof names - strlen(names), "%s%.30s", shown++ ? ", " : " (",
                     base_of(archive->members[i].name));
    snprintf(reason, sizeof reason,
             "this archive holds %zu files%s%s, and %s: name those to take with --member, such as '*.csv', or "
             "unpack it",
             archive->count, names, names[0] ? ")" : "", what);
    return package_fail(archive->package, ERR_FORMAT, reason);
}

/* Without a pattern it is the only file of values, or the rule files if they are the majority. */
static enum err members_choose(struct archive *archive, const char *pattern, enum sort *sort, size_t *taken) {
    size_t counts[SORT_COUNT] = {0}, all = 0;
    for (struct member *member = archive->members; member < archive->members + archive->count; member++) {
        member->taken = pattern ? fnmatch(pattern, member->name, FNM_CASEFOLD) == 0 ||
                                      fnmatch(pattern, base_of(member->name), FNM_CASEFOLD) == 0
                                : member->sort > SORT_README || archive->count == 1;
        if (member->taken && member->sort < SORT_LIST) member->sort = SORT_LIST;
        counts[member->sort] += member->taken;
        all += member->taken;
    }
    *sort = SORT_LIST;
    for (enum sort each = SORT_JSON; each < SORT_COUNT; each++)
        if (counts[each] >= counts[*sort]) *sort = counts[each] > 0 ? each : *sort;
    *taken = counts[*sort];
    if (all == 0) return choice_fail(archive, pattern ? "--member matches none" : "none is a list by its name");
    if (pattern && *taken < all) return choice_fail(archive, "--member matches files of several formats");
    if (!pattern && all > 1 && (*sort < SORT_SURICATA || 2 * *taken < all)) return choice_fail(archive, "several may be the list");
    for (size_t i = 0; i < archive->count; i++) archive->members[i].taken &= archive->members[i].sort == *sort;
    return OK;
}

/* --- reading --- */

static enum err piece_take(void *text, struct bytes piece) {
    buf_put(text, piece);
    return buf_result(text);
}

static enum err member_read(struct archive *archive, const struct member *member, struct buf *text) {
    const enum err err =
        member->zip ? package_read(archive->package, member->zip, piece_take, text) : piece_take(text, member->content);
    return err == OK ? OK : package_fail(archive->package, err, err == ERR_TOO_BIG ? ARCHIVE_TOO_BIG : err_text(err));
}

/* Appends one of several files. */
static enum err member_join(struct archive *archive, const struct member *member, size_t number, struct buf *text) {
    const char *base = base_of(member->name);
    if (member->sort == SORT_LIST)
        buf_put_format(text, "%s\f%c%zu %.*s\n", number == 1 ? WORKBOOK_BEGIN : "", WORKBOOK_SHEET, number, (int)strcspn(base, "."),
                       base);
    if (member->sort == SORT_SIGMA && number > 1) buf_put_text(text, "---\n");
    const size_t start = text->size;
    const enum err err = member_read(archive, member, text);
    if (err != OK) return err;
    if (text->size - start >= 3 && memcmp(text->data + start, "\xef\xbb\xbf", 3) == 0) {
        text->size -= 3;
        memmove(text->data + start, text->data + start + 3, text->size - start);
    }
    for (size_t at = start; at < text->size; at++)
        if (text->data[at] == '\f') text->data[at] = ' ';
    return member_read(archive, &(struct member){.content = bytes_of_text("\n")}, text);
}

static enum err other_pass(struct archive *archive, const struct member *member, struct archive_wish *wish, size_t size_max) {
    struct textlabel label = {0};
    struct buf text = {.size_max = size_max};
    if (wish->others++ == 0 || member->sort > SORT_README)
        snprintf(wish->reason, sizeof wish->reason, "other files of the archive, such as %.120s; --member chooses", member->name);
    const enum err err = member->sort == SORT_README ? member_read(archive, member, &text) : OK;
    (void)textlabel_banner(&label, bytes_of(text.data, text.size < README_BYTES ? text.size : README_BYTES));
    wish->tlp = tlp_stricter(wish->tlp, label.tlp);
    buf_free(&text);
    return err;
}

enum err archive_read(struct buf *text, struct bytes file, struct package *package, struct archive_wish *wish) {
    struct archive archive = {.package = package};
    enum sort sort;
    size_t taken = 0;
    enum err err = archive_is_tar(file) ? tar_list(&archive, file) : OK;
    for (size_t i = 0; i < package->count && err == OK; i++)
        err = member_add(&archive, package->members[i].name, (struct member){.zip = &package->members[i]});
    if (err == OK) err = members_choose(&archive, wish->member, &sort, &taken);
    for (size_t i = 0, number = 0; i < archive.count && err == OK; i++) {
        const struct member *member = &archive.members[i];
        err = !member->taken ? other_pass(&archive, member, wish, text->size_max)
              : taken == 1   ? member_read(&archive, member, text)
                             : member_join(&archive, member, ++number, text);
    }
    free(archive.members);
    return err;
}
