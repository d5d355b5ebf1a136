#define _GNU_SOURCE /* memmem */
#include "node/formats/mail/mail_forward.h"

#include "node/base/fields.h"
#include "node/base/texts.h"
#include "node/formats/text/fold.h"
#include "node/formats/values/extract.h"
#include "node/formats/values/valuescan.h"

#define HEADER_LINES 12 /* of the copy, with the empty ones that HTML leaves */
#define NAME_BYTES   16 /* of a field's name */

/* In the languages of common mail programs, folded. */
static const char senders[] = "from von de da van od fra från от lähettäjä feladó";
static const char recipients[] = "to cc bcc an kopie à a para pour aan do dw komu til till кому копия vastaanottaja címzett";
static const char prefixes[] = "fw fwd wg tr rv i enc doorst pd vs vb vl";
static const char *const banners[] = {"forwarded", "weitergeleitet", "transfere",    "reexpedie", "reenviado",
                                      "inoltrato", "encaminhada",    "doorgestuurd", "przekazan", NULL};

/* Is the line a field with one of these names? Quoting and the stars of bold type do not count. */
static bool is_field(struct bytes line, const char *names, struct bytes *value) {
    char name[4 * NAME_BYTES], known[256];
    const uint8_t *colon = line.size > 0 ? memchr(line.data, ':', line.size) : NULL;
    if (!colon) return false;
    const struct bytes word = bytes_trimmed_of(bytes_of(line.data, (size_t)(colon - line.data)), " \t>*[\xc2\xa0");
    *value = bytes_trimmed_of(bytes_of(colon + 1, line.size - (size_t)(colon + 1 - line.data)), " \t\f*");
    return word.size > 0 && word.size <= 2 * NAME_BYTES && fold(name, sizeof name, word, false) && name[0] && !strchr(name, ' ') &&
           fold(known, sizeof known, bytes_of_text(names), false) && fold_find(known, name);
}

/* A table in HTML puts a field's value on a later line. */
static struct bytes value_whole(struct bytes value, struct bytes *rest) {
    for (size_t i = 0; value.size == 0 && i < 2 && rest->size > 0; i++) value = bytes_trimmed(fields_split(rest, '\n'));
    return value;
}

static void address_note(void *address, const struct valuescan_token *token) {
    if (token->kind == VALUESCAN_EMAIL) *(struct bytes *)address = token->text;
}

/* The last one: the name before it may look like an address too. */
static struct bytes address_of(struct bytes value) {
    struct bytes address = {};
    if (value.size > 0) valuescan_text(value, address_note, &address);
    return address;
}

static bool names(struct bytes text, struct bytes address) {
    for (size_t at = 0; address.size > 0 && at + address.size <= text.size; at++)
        if (strncasecmp((const char *)text.data + at, (const char *)address.data, address.size) == 0) return true;
    return false;
}

static bool is_banner(struct bytes line) {
    char words[256];
    const char *const *banner = banners;
    if (line.size > 80 || !fold(words, sizeof words, line, false)) return false;
    while (*banner && !strstr(words, *banner)) banner++;
    return *banner != NULL;
}

static bool went_to(struct bytes header, struct bytes address) {
    struct bytes value;
    for (size_t i = 0; i < HEADER_LINES && header.size > 0; i++)
        if (is_field(fields_split(&header, '\n'), recipients, &value) && names(value_whole(value, &header), address)) return true;
    return false;
}

/* A lure that "forwards" a mail to its victim often names the victim as that mail's recipient. But a colleague may forward what
   came to the team's address. */
static bool is_pretended(struct bytes header, const struct mail_forwarding *outer) {
    struct bytes domain = address_of(outer->from);
    const struct bytes address = domain;
    (void)fields_split(&domain, '@');
    return went_to(header, address_of(outer->to)) && !went_to(header, address) && !names(outer->to, domain);
}

bool mail_forward_find(struct mail_forward *out, struct bytes body, const struct mail_forwarding *outer) {
    struct bytes value, before = {};
    for (struct bytes rest = body; rest.size > 0;) {
        const struct bytes from_here = rest, line = fields_split(&rest, '\n');
        if (!is_field(line, senders, &value)) {
            if (bytes_trimmed_of(line, " \t\f>").size > 0) before = line;
            continue;
        }
        *out = (struct mail_forward){bytes_of(body.data, (size_t)(line.data - body.data)), address_of(value_whole(value, &rest)),
                                     from_here};
        const bool said = is_banner(before) || is_field(outer->subject, prefixes, &value);
        if (names(outer->to, out->sender) || is_pretended(rest, outer)) return false;
        if (said || (out->sender.size > 0 && went_to(rest, address_of(outer->from)))) return true;
    }
    return false;
}

uint64_t mail_forward_note_put(struct buf *out, struct bytes note) {
    uint64_t others = 0;
    while (note.size > 0) {
        const struct bytes line = bytes_trimmed(fields_split(&note, '\n'));
        const bool defanged = line.size > 0 && (memmem(line.data, line.size, "[.]", 3) || memmem(line.data, line.size, "hxxp", 4));
        if (defanged) buf_put_format(out, "%.*s\n\n", (int)line.size, (const char *)line.data);
        others += !defanged && line.size > 0 && !is_banner(line);
    }
    return others;
}

struct listing {
    struct buf *out;
    bool links_only;
    const uint8_t *covered; /* the end of the last value, inside which nothing counts */
};

static void value_put(void *context, const struct valuescan_token *token) {
    struct listing *listing = context;
    if (token->kind == VALUESCAN_PATH || token->text.data < listing->covered) return;
    listing->covered = token->text.data + token->text.size;
    if (listing->links_only && token->kind != VALUESCAN_URL) return;
    buf_put_format(listing->out, "\n" EXTRACT_FORWARDER_SIGN " %.*s\n\n", (int)token->text.size, (const char *)token->text.data);
}

void mail_forward_values_put(struct buf *out, struct bytes text, bool links_only) {
    if (text.size > 0) valuescan_text(text, value_put, &(struct listing){out, links_only, text.data});
}

void mail_forward_put(struct buf *out, struct mail_sides *sides, struct bytes rest) {
    struct bytes value;
    for (size_t since = 0; rest.size > 0; since++) {
        const struct bytes line = fields_split(&rest, '\n');
        if (is_field(line, senders, &value)) since = 0;
        if (since < HEADER_LINES && is_field(line, recipients, &value)) {
            value = value_whole(value, &rest);
            mail_sides_recipients(sides, value);
            mail_sides_person(sides, value);
            buf_put_u8(out, '\n');
        } else {
            buf_put(out, line);
            buf_put_u8(out, '\n');
        }
    }
}
