#define _GNU_SOURCE /* FNM_CASEFOLD, memmem */
#include "node/formats/office/archive.h"

#include "gossip/codec/pack.h"
#include "node/formats/markings/markline.h"
#include "node/formats/office/workbook.h"
#include "node/formats/text/encoding.h"
#include "node/formats/text/excerpt.h"
#include "node/formats/text/fold.h"
#include "node/formats/text/foreign.h"
#include "node/formats/text/judgement.h"
#include "node/formats/values/prose.h"

#include <fnmatch.h>
#include <stdio.h>
#include <stdlib.h>

#define BLOCK        512
#define NAME_BYTES   ARCHIVE_NAME_BYTES
#define MEMBERS_MAX  65536
#define README_BYTES (64 * 1024) /* of a text that are searched for its label */

enum sort { SORT_OTHER, SORT_README, SORT_LIST, SORT_JSON, SORT_SURICATA, SORT_YARA, SORT_SIGMA, SORT_COUNT };

struct member {
    char name[NAME_BYTES]; /* the end of `path`, in valid UTF-8 */
    struct bytes path;
    struct bytes content;             /* in a tar */
    const struct package_member *zip; /* or there */
    enum sort sort;
    bool taken;
};

struct archive {
    struct package *package;
    struct member *members;
    size_t count, capacity;
    struct arena paths;
    struct archive_wish *wish;
};

/* --- the members --- */

static const char *base_of(const char *name) { return strrchr(name, '/') ? strrchr(name, '/') + 1 : name; }

static enum sort sort_by_ending(const char *base, const char *words) {
    static const char *const endings[SORT_COUNT] = {[SORT_LIST] = "txt csv tsv list lst netset ipset hosts rpz zone dat",
                                                    [SORT_JSON] = "json jsonl ndjson stix",
                                                    [SORT_SURICATA] = "rules",
                                                    [SORT_YARA] = "yar yara",
                                                    [SORT_SIGMA] = "yml yaml"};
    static const char *const papers[] = {"license", "licence",    "copying",   "changelog", "changes",  "authors", "version",
                                         "md5sums", "sha256sums", "checksums", "terms",     "makefile", NULL};
    const char *dot = strrchr(base, '.');
    const char *ending = strrchr(words, ' ');
    enum sort sort = dot ? SORT_OTHER : SORT_LIST;
    for (enum sort each = SORT_LIST; dot && ending && each < SORT_COUNT; each++)
        if (fold_find(endings[each], ending + 1)) sort = each;
    for (const char *const *paper = papers; *paper && sort == SORT_LIST; paper++)
        if (fold_find(words, *paper)) return SORT_OTHER;
    return sort <= SORT_JSON && judgement_harmless(bytes_of_text(words)) ? SORT_OTHER : sort;
}

/* "tlp.txt" and "TLP-RED" are read-mes too, but members_sort looks into "TLP-RED iocs.txt". */
static enum sort sort_of(const char *name, bool listing) {
    static const char *const readmes[] = {"readme",  "read me",  "notice",    "liesmich", "lies mich",  "lisezmoi", "lisez moi",
                                          "leeme",   "léeme",    "leame",     "léame",    "leiame",     "leia me",  "leggimi",
                                          "leesmij", "lees mij", "czytaj to", "czytajto", "przeczytaj", NULL};
    char words[2 * NAME_BYTES];
    const char *base = base_of(name);
    if (base[0] == '.' || strstr(name, "/.") || !fold(words, sizeof words, bytes_of_text(base), false)) return SORT_OTHER;
    for (const char *const *readme = readmes; *readme; readme++)
        if (fold_find(words, *readme)) return SORT_README;
    return !listing && fold_find(words, "tlp") == words ? SORT_README : sort_by_ending(base, words);
}

static enum err member_add(struct archive *archive, struct bytes name, struct member member) {
    if (archive->count == MEMBERS_MAX)
        return package_fail(archive->package, ERR_TOO_BIG, "this archive has more than 65,536 files");
    struct member *members = array_room(archive->members, archive->count, &archive->capacity, sizeof member);
    if (!members) return package_fail(archive->package, ERR_MEMORY, err_text(ERR_MEMORY));
    archive->members = members;
    member.path = arena_copy(&archive->paths, name);
    if (member.path.size < name.size) return package_fail(archive->package, ERR_MEMORY, err_text(ERR_MEMORY));
    if (name.size >= NAME_BYTES) name = bytes_of(name.data + name.size - (NAME_BYTES - 1), NAME_BYTES - 1);
    if (name.size > 2 && memcmp(name.data, "./", 2) == 0) name = bytes_of(name.data + 2, name.size - 2);
    const bool utf8 = pack_utf8_valid(name);
    for (size_t i = 0; i < name.size; i++)
        member.name[i] = name.data[i] < ' ' || name.data[i] == 0x7f || (name.data[i] > '~' && !utf8) ? '?' : (char)name.data[i];
    member.sort = sort_of(member.name, false);
    members[archive->count++] = member;
    return OK;
}

static void comment_read(struct archive *archive, struct bytes comment) {
    struct textlabel label = {0};
    if (textlabel_readme(&label, comment))
        outer_label_add(&archive->wish->label, &label, "the archive's comment", bytes_of(NULL, 0));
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
        const uint8_t *comment = type == 'g' ? memmem(content.data, content.size, " comment=", 9) : NULL;
        if (comment) comment_read(archive, bytes_of(comment + 9, content.size - (size_t)(comment + 9 - content.data)));
        given = long_name(type, content);
        at += BLOCK + (content.size + BLOCK - 1) / BLOCK * BLOCK;
    }
    return err != OK ? err : package_fail(archive->package, ERR_CORRUPT, "this tar archive is damaged, or ends early");
}

/* --- choosing --- */

static enum err choice_fail(const struct archive *archive, const char *what) {
    char reason[PACKAGE_REASON_BYTES], names[100] = "", name[EXCERPT_BYTES(27)];
    for (size_t i = 0, shown = 0; i < archive->count && shown < 3; i++)
        if (archive->members[i].sort > SORT_README || archive->count <= 3)
            snprintf(names + strlen(names), sizeof names - strlen(names), "%s%s", shown++ ? ", " : " (",
                     excerpt(name, 27, bytes_of_text(base_of(archive->members[i].name))));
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

/* Converts the text from `start` on to UTF-8. `name`: its encoding unless it has a byte order mark; may be null. */
static enum err text_decode(struct buf *text, size_t start, const char *name) {
    struct encoding encoding = {.name = name};
    const struct bytes converted =
        encoding_whole(&encoding, bytes_of(text->size > start ? text->data + start : NULL, text->size - start));
    if (encoding.converts) {
        text->size = start;
        buf_put(text, converted);
    }
    const bool failed = encoding.text.failed;
    encoding_free(&encoding);
    return failed ? ERR_MEMORY : buf_result(text);
}

/* Appends one of several files. */
static enum err member_join(struct archive *archive, const struct member *member, size_t number, struct buf *text) {
    if (member->sort == SORT_LIST)
        buf_put_format(text, "%s\f%c%zu %s\n", number == 1 ? WORKBOOK_BEGIN : "", WORKBOOK_MEMBER, number, member->name);
    if (member->sort == SORT_SIGMA && number > 1) buf_put_text(text, "---\n");
    const size_t start = text->size;
    enum err err = member_read(archive, member, text);
    if (err != OK) return err;
    if ((err = text_decode(text, start, archive->wish->encoding)) != OK)
        return package_fail(archive->package, err, err == ERR_TOO_BIG ? ARCHIVE_TOO_BIG : err_text(err));
    if (text->size - start >= 3 && memcmp(text->data + start, "\xef\xbb\xbf", 3) == 0) {
        text->size -= 3;
        memmove(text->data + start, text->data + start + 3, text->size - start);
    }
    for (size_t at = start; at < text->size; at++)
        if (text->data[at] == '\f') text->data[at] = ' ';
    return member_read(archive, &(struct member){.content = bytes_of_text("\n")}, text);
}

/* --- read-mes --- */

/* Reads the beginning of a file so that its markings show, whatever its encoding. *readable: it is a text. */
static enum err paper_read(struct archive *archive, const struct member *member, struct buf *text, bool *readable) {
    enum err err = member_read(archive, member, text);
    if (text->size > README_BYTES) text->size = README_BYTES;
    *readable = text->size == 0 || !foreign_binary(bytes_of_buf(text));
    if (err == OK && (err = text_decode(text, 0, NULL)) != OK) return package_fail(archive->package, err, err_text(err));
    *readable = *readable && !foreign_noise(bytes_of_buf(text));
    /* Markings are ASCII, which only zeros hide in any other wide encoding. */
    size_t size = 0;
    for (size_t at = 0; at < text->size; at++)
        if (text->data[at] != 0 && text->data[at] < 0xfe) text->data[size++] = text->data[at];
    text->size = size;
    return err;
}

/* Do at least half of the lines that are neither comments nor markings begin with a value, or have one in a cell? */
static bool lists_values(struct bytes text) {
    size_t lines = 0, valued = 0;
    for (size_t at = 0, size; at < text.size; at += size + 1) {
        const uint8_t *end = memchr(text.data + at, '\n', text.size - at);
        size = end ? (size_t)(end - text.data) - at : text.size - at;
        const struct bytes line = foreign_start(bytes_of(text.data + at, size));
        if (line.size == 0 || line.data[0] == '#' || markline_of(line).size > 0) continue;
        const uint8_t *blank = memchr(line.data, ' ', line.size);
        lines++;
        valued += prose_valued(bytes_of(line.data, blank ? (size_t)(blank - line.data) : line.size));
    }
    return valued > 0 && 2 * valued >= lines;
}

/* Is it a short text that may be a read-me by another name, or in another language? */
static bool may_be_readme(const struct member *member) {
    const char *base = base_of(member->name), *dot = strrchr(base, '.');
    const bool text = !dot || strcasecmp(dot, ".txt") == 0 || strcasecmp(dot, ".md") == 0 || strcasecmp(dot, ".rst") == 0;
    return text && (member->zip ? member->zip->size : member->content.size) <= README_BYTES;
}

static bool has_banner(struct bytes text) {
    text = foreign_start(text);
    while (text.size > 0 && text.data[0] == '#') text = bytes_of(text.data + 1, text.size - 1);
    return markline_of(text).size > 0;
}

/* A file whose name begins with a marking is a list if it lists values. */
static enum err members_sort(struct archive *archive, size_t size_max) {
    enum err err = OK;
    for (struct member *member = archive->members; member < archive->members + archive->count && err == OK; member++) {
        struct buf text = {.size_max = size_max};
        struct textlabel label = {0};
        bool readable = false;
        if (member->sort != SORT_README || !textlabel_name(&label, bytes_of_text(base_of(member->name)))) continue;
        const enum sort sort = sort_of(member->name, true);
        if (sort == SORT_LIST && may_be_readme(member)) err = paper_read(archive, member, &text, &readable);
        if (!may_be_readme(member) || (readable && lists_values(bytes_of_buf(&text)))) member->sort = sort;
        buf_free(&text);
    }
    return err;
}

/* Counts a file that is not taken. If it is a read-me, its label covers the archive. */
static enum err other_pass(struct archive *archive, const struct member *member, size_t size_max) {
    struct archive_wish *wish = archive->wish;
    struct textlabel label = {0};
    struct buf text = {.size_max = size_max};
    char shown[EXCERPT_BYTES(120)];
    const bool named = member->sort == SORT_README;
    bool readable;
    if (wish->others++ == 0 || member->sort > SORT_README)
        snprintf(wish->reason, sizeof wish->reason, "other files of the archive, such as %s; --member chooses",
                 excerpt(shown, 120, bytes_of_text(member->name)));
    /* The list beside a report is its annex. Another list's label is only that list's. */
    if (member->sort <= SORT_README) outer_label_path(&wish->label, bytes_of_text(base_of(member->name)));
    if (!named && !may_be_readme(member)) return OK;
    const enum err err = paper_read(archive, member, &text, &readable);
    if (named && !readable && !wish->unread[0]) memcpy(wish->unread, member->name, sizeof wish->unread);
    if ((named || (readable && has_banner(bytes_of_buf(&text)) && !lists_values(bytes_of_buf(&text)))) &&
        textlabel_readme(&label, bytes_of_buf(&text)))
        outer_label_add(&wish->label, &label, "the read-me", bytes_of_text(member->name));
    buf_free(&text);
    return err;
}

/* --- all of it --- */

static enum err member_take(struct archive *archive, const struct member *member, size_t number, size_t count, struct buf *text) {
    char comment[PACKAGE_COMMENT_BYTES];
    if (member->zip) comment_read(archive, package_comment(archive->package, member->zip, comment));
    /* Joined rules and JSON are one text, so the label of each file covers all. */
    if (count == 1 || member->sort != SORT_LIST || member->path.size >= NAME_BYTES)
        outer_label_path(&archive->wish->label, member->path);
    archive->wish->joined = count > 1;
    if (count > 1) return member_join(archive, member, number, text);
    memcpy(archive->wish->name, member->name, sizeof member->name);
    return member_read(archive, member, text);
}

enum err archive_read(struct buf *text, struct bytes file, struct package *package, struct archive_wish *wish) {
    struct archive archive = {.package = package, .wish = wish};
    char comment[PACKAGE_COMMENT_BYTES];
    enum sort sort;
    size_t taken = 0;
    enum err err = archive_is_tar(file) ? tar_list(&archive, file) : OK;
    if (package->zip) comment_read(&archive, package_comment(package, NULL, comment));
    for (size_t i = 0; i < package->count && err == OK; i++)
        err = member_add(&archive, package->members[i].name, (struct member){.zip = &package->members[i]});
    if (err == OK) err = members_sort(&archive, text->size_max);
    if (err == OK) err = members_choose(&archive, wish->member, &sort, &taken);
    for (size_t i = 0, number = 0; i < archive.count && err == OK; i++) {
        const struct member *member = &archive.members[i];
        err = member->taken ? member_take(&archive, member, ++number, taken, text) : other_pass(&archive, member, text->size_max);
    }
    free(archive.members);
    arena_free(&archive.paths);
    return err;
}

bool archive_apply(const struct archive_wish *wish, struct intake_options *options, struct marks *room,
                   char reason[static INTAKE_REASON_BYTES]) {
    const struct intake_place start = {.line = 1};
    char text[INTAKE_REASON_BYTES], shown[EXCERPT_BYTES(120)];
    if (!outer_label_apply(&wish->label, options, room, reason)) return false;
    if (wish->others > 0 && options->leave_out) options->leave_out(options->context, &start, wish->reason, wish->others);
    if (!wish->unread[0] || !options->note) return true;
    snprintf(text, sizeof text,
             ADVISED("the read-me \"%s\" is no text, so a label in it is not seen: open it, and give its label", " with --tlp"),
             excerpt(shown, 120, bytes_of_text(wish->unread)));
    options->note(options->context, &start, text);
    return true;
}
