#define _GNU_SOURCE /* makes the C library declare memmem and memrchr */
#include "node/formats/values/unwrap.h"

#include "node/base/texts.h"
#include "node/formats/values/reading.h"

#include <ctype.h>
#include <strings.h>

#define PIECES_MAX      8
#define PIECE_BYTES_MIN 8 /* minimum size of the first fragment of a hash that is wrapped over several lines */
/* a label such as "SHA-256" tells the length of hashes up to this many bytes after the label, or after the last wrapped hash under
   it */
#define LABEL_REACH    300
#define WRAP_WIDTH_MIN 40   /* a line shorter than this is assumed not to have been wrapped at a page's margin */
#define LINE_BYTES_MAX 1024 /* a line longer than this was not wrapped at a margin */

struct unwrap {
    uint8_t *text;
    size_t size;
    size_t line;   /* where the current line begins */
    size_t digits; /* the number of hexadecimal digits of the hashes that a label such as "SHA-256" announced; 0: unknown */
    /* offset of the last label such as "SHA-256", or of the last wrapped hash under it; the label applies for LABEL_REACH bytes
       from here */
    size_t label_at;
};

static bool hash_size(size_t digits) { return digits == 32 || digits == 40 || digits == 64 || digits == 128; }
static bool blank(uint8_t c) { return c == ' ' || c == '\t' || c == '\r'; }

/* The start of the line after the one that contains `at`; the text's size if there is none. */
static size_t line_next(const struct unwrap *unwrap, size_t at) {
    const size_t reach = unwrap->size - at < LINE_BYTES_MAX ? unwrap->size - at : LINE_BYTES_MAX;
    const uint8_t *newline = memchr(unwrap->text + at, '\n', reach);
    return newline ? (size_t)(newline - unwrap->text) + 1 : unwrap->size;
}

static size_t blanks_skip(const struct unwrap *unwrap, size_t at) {
    while (at < unwrap->size && blank(unwrap->text[at])) at++;
    return at;
}

static bool ends_line(const struct unwrap *unwrap, size_t at) {
    at = blanks_skip(unwrap, at);
    at += at < unwrap->size && unwrap->text[at] == UNWRAP_END;
    return at < unwrap->size && unwrap->text[at] == '\n';
}

/* --- hashes --- */

/* Returns the number of hexadecimal digits at offset `at`, if they are a word of their own; otherwise 0. */
static size_t digits_at(const struct unwrap *unwrap, size_t at) {
    size_t end = at;
    if (at >= unwrap->size || (at > 0 && isalnum(unwrap->text[at - 1]))) return 0;
    while (end < unwrap->size && isxdigit(unwrap->text[end])) end++;
    bool dotted = end + 1 < unwrap->size && strchr(".-[:/", unwrap->text[end]) && unwrap->text[end + 1] > ' ';
    return dotted || (end < unwrap->size && isalnum(unwrap->text[end])) ? 0 : end - at;
}

/* If the current line names one hash algorithm, records its number of digits as the expected length of the hashes in and below that
   line. */
static void label_read(struct unwrap *unwrap) {
    static const struct {
        const char *name;
        size_t digits;
    } labels[] = {{"md5", 32}, {"sha1", 40}, {"sha-1", 40}, {"sha256", 64}, {"sha-256", 64}, {"sha512", 128}, {"sha-512", 128}};
    size_t digits = 0, end = line_next(unwrap, unwrap->line);
    if (end - unwrap->line > LINE_BYTES_MAX) end = unwrap->line + LINE_BYTES_MAX;
    for (size_t at = unwrap->line; at < end; at++)
        for (size_t i = 0; i < countof(labels) && strchr("mMsS", unwrap->text[at]); i++) {
            const size_t size = strlen(labels[i].name);
            if (end - at < size || strncasecmp((const char *)unwrap->text + at, labels[i].name, size) != 0) continue;
            unwrap->digits = digits == 0 || digits == labels[i].digits ? labels[i].digits : 0;
            digits = unwrap->digits ? unwrap->digits : SIZE_MAX;
            unwrap->label_at = at;
        }
}

struct piece {
    size_t at, size;
};

/* Finds the digits that continue a hash on the next line: at its start or, in a table, in the same column. Size 0: there are
   none. */
static struct piece piece_next(const struct unwrap *unwrap, struct piece piece, size_t column) {
    const size_t line = line_next(unwrap, piece.at), first = blanks_skip(unwrap, line);
    if (ends_line(unwrap, piece.at + piece.size) && digits_at(unwrap, first) > 0)
        return (struct piece){first, digits_at(unwrap, first)};
    return (struct piece){line + column, line + column < line_next(unwrap, line) ? digits_at(unwrap, line + column) : 0};
}

static bool decimal(const struct unwrap *unwrap, struct piece piece) {
    for (size_t i = 0; i < piece.size; i++)
        if (!isdigit(unwrap->text[piece.at + i])) return false;
    return true;
}

/* Returns how many runs of hexadecimal digits on consecutive lines, from the first on, form one wrapped hash; 1: the hash is not
   wrapped. If no label such as "SHA-256" gives the length, a run that has a hash's length is taken as complete, unless the digits
   on the next line can only be its continuation. */
static size_t pieces_find(const struct unwrap *unwrap, struct piece pieces[static PIECES_MAX]) {
    const size_t wanted = pieces[0].at - unwrap->label_at <= LABEL_REACH ? unwrap->digits : 0, column = pieces[0].at - unwrap->line;
    const bool whole = hash_size(pieces[0].size);
    size_t total = pieces[0].size, best = 1;
    if (whole && wanted != 0 && wanted <= total) return 1;
    if (decimal(unwrap, pieces[0]) && wanted == 0) return 1;
    for (size_t count = 1; count < PIECES_MAX; count++) {
        const struct piece next = pieces[count] = piece_next(unwrap, pieces[count - 1], column);
        /* The middle fragments of a wrapped hash must be equally long. Only the first, which may follow a label, and the last may
           be shorter. */
        if (next.size == 0 || (count > 2 && pieces[count - 1].size != pieces[1].size)) break;
        if (wanted == 0 && whole && (hash_size(next.size) || next.size < PIECE_BYTES_MIN || decimal(unwrap, next))) break;
        total += next.size;
        if (total == wanted) return count + 1;
        if (wanted == 0 && hash_size(total) && next.size < pieces[count - 1].size) return count + 1;
        /* If no label such as "SHA-256" gives the hash's length, do not join lines of digits that are equally long: they may be a
           list of short ids. */
        if (wanted == 0 && hash_size(total) && next.size > pieces[count - 1].size && count == 1 && !hash_size(next.size)) best = 2;
    }
    return best;
}

/* Appends a run of hexadecimal digits and, if it is a wrapped hash, its fragments from the following lines. Those fragments are
   overwritten with spaces in the input. */
static void hash_put(struct unwrap *unwrap, struct buf *out, struct piece first) {
    struct piece pieces[PIECES_MAX] = {first};
    const size_t count = pieces_find(unwrap, pieces);
    for (size_t i = 0; i < count; i++) {
        buf_put_raw(out, unwrap->text + pieces[i].at, pieces[i].size);
        if (i > 0) memset(unwrap->text + pieces[i].at, ' ', pieces[i].size);
    }
    if (count > 1 && first.at - unwrap->label_at <= LABEL_REACH) unwrap->label_at = first.at;
    /* A label such as "SHA-256" announced the length of the hashes, and one of that length fitted on one line, so they are not
       wrapped over lines. Forget the length, so that shorter hashes on consecutive lines are not joined by mistake. */
    if (count == 1 && first.size == unwrap->digits) unwrap->digits = 0;
}

/* --- names and URLs --- */

static bool has(struct bytes word, const char *part) { return memmem(word.data, word.size, part, strlen(part)) != NULL; }

/* Does this word begin a new URL, with or without a scheme, rather than continue a URL that was wrapped at the end of the previous
   line? */
static bool url_begins(struct bytes word) {
    const uint8_t *slash = memchr(word.data, '/', word.size);
    const struct bytes host = bytes_of(word.data, slash ? (size_t)(slash - word.data) : word.size);
    if (has(word, "://") || has(word, "]//") || has(host, "[.]")) return true;
    return has(host, ".") && (reading_top_known(host) || isdigit(host.data[host.size - 1]));
}

/* Is the first word of a line the rest of the last word of the line before, which has `width` bytes? */
static bool continues(struct bytes last, struct bytes first, size_t width) {
    const bool url = has(last, "://") || has(last, "]//") || (has(last, "[.]") && has(last, "/"));
    if (last.size < 2 || first.size == 0 || has(first, "://") || has(first, "]//")) return false;
    if (bytes_ends(last, "[.]") || bytes_ends(last, "[.") || bytes_ends(last, "://") || bytes_ends(last, "[:]//") ||
        bytes_begins(first, "[.]"))
        return true;
    if (bytes_ends(last, "[") && bytes_begins(first, ".]")) return true;
    if (!isalnum(first.data[0]) && first.data[0] != '%') return false;
    if (bytes_ends(last, "-") && isalnum(last.data[last.size - 2]) && (url || has(first, "[.]") || url_begins(first))) return true;
    if (!url || width < WRAP_WIDTH_MIN || url_begins(first) || strchr(".,;)>\"'", last.data[last.size - 1])) return false;
    return strchr("&%_?", last.data[last.size - 1]) || has(first, "=") || (has(first, "/") && (has(first, ".") || first.size > 12));
}

/* At the end of a line, returns the offset at which the next line continues the last word in `out`; 0: it does not. */
static size_t continuation(const struct unwrap *unwrap, const struct buf *out, size_t newline) {
    const size_t start = blanks_skip(unwrap, newline + 1);
    size_t end = start, last = out->size;
    while (last > 0 && blank(out->data[last - 1])) last--;
    size_t word = last;
    while (word > 0 && last - word < ITEM_VALUE_BYTES_MAX && out->data[word - 1] > ' ') word--;
    while (end < unwrap->size && unwrap->text[end] > ' ') end++;
    return last > word && continues(bytes_of(out->data + word, last - word), bytes_of(unwrap->text + start, end - start),
                                    newline - unwrap->line)
               ? start
               : 0;
}

void unwrap_text(struct buf *out, uint8_t *text, size_t size) {
    struct unwrap unwrap = {.size = size};
    unwrap.text = text;
    if (size > 0) label_read(&unwrap);
    for (size_t at = 0; at < size && !out->failed;) {
        const size_t digits = at == 0 || !strchr("/=.-", text[at - 1]) ? digits_at(&unwrap, at) : 0;
        if (digits >= PIECE_BYTES_MIN) {
            hash_put(&unwrap, out, (struct piece){at, digits});
            at += digits;
        } else if (text[at] != '\n') {
            buf_put_u8(out, text[at++]);
        } else {
            const size_t next = continuation(&unwrap, out, at);
            while (next > 0 && blank(out->data[out->size - 1])) out->size--;
            if (next == 0) buf_put_u8(out, '\n');
            unwrap.line = at + 1;
            at = next > 0 ? next : at + 1;
            if (at < size) label_read(&unwrap);
        }
    }
}
