#define _GNU_SOURCE /* memmem, memrchr */
#include "node/formats/mail/mail_sides.h"

#include "node/base/fields.h"
#include "node/base/texts.h"
#include "node/formats/values/valuescan.h"

#include <ctype.h>

#define NAME_BYTES        320
#define PERSONS_BYTES_MAX 1024

void mail_sides_init(struct mail_sides *sides) { sides->failed = !valueset_init(&sides->names, 1); }
void mail_sides_free(struct mail_sides *sides) {
    valueset_free(&sides->names);
    buf_free(&sides->persons);
}

static const uint8_t *end_of(struct bytes text) { return text.data + text.size; }
static struct bytes from(struct bytes text, const uint8_t *at) { return bytes_of(at, (size_t)(end_of(text) - at)); }

/* Empty if the name is too long to be one. */
static struct bytes lowered(uint8_t room[static NAME_BYTES], struct bytes name) {
    return name.size > NAME_BYTES ? bytes_of(room, 0) : bytes_lowered(room, name);
}

static void name_add(struct mail_sides *sides, struct bytes name) {
    uint8_t room[NAME_BYTES];
    name = lowered(room, name);
    if (name.size > 0 && !sides->failed) sides->failed = !valueset_add(&sides->names, (struct observable){OBSERVABLE_TEXT, name});
}

/* A host is the receiving side's if one of its parent domains is. Another address in a recipient's domain is not: many share a
   provider. */
static bool receives(const struct mail_sides *sides, const struct valuescan_token *token) {
    uint8_t room[NAME_BYTES];
    for (struct bytes name = lowered(room, token->text); name.size > 0 && !sides->failed;) {
        if (valueset_has(&sides->names, OBSERVABLE_TEXT, name)) return true;
        const uint8_t *dot = token->kind == VALUESCAN_NAME ? memchr(name.data, '.', name.size) : NULL;
        name = from(name, dot ? dot + 1 : end_of(name));
    }
    return false;
}

static void recipient_add(void *context, const struct valuescan_token *token) {
    if (token->kind != VALUESCAN_EMAIL) return;
    const struct bytes domain = from(token->text, (const uint8_t *)memrchr(token->text.data, '@', token->text.size) + 1);
    name_add(context, token->text);
    if (memchr(domain.data, '.', domain.size)) name_add(context, domain);
}

void mail_sides_recipients(struct mail_sides *sides, struct bytes text) { valuescan_text(text, recipient_add, sides); }

/* A single word may be any word. */
void mail_sides_person(struct mail_sides *sides, struct bytes field) {
    const struct bytes name = bytes_trimmed_of(fields_split(&field, '<'), " \t\"'");
    if (field.size == 0 || name.size == 0 || !memchr(name.data, ' ', name.size)) return;
    if (sides->persons.size + name.size >= PERSONS_BYTES_MAX) return;
    buf_put(&sides->persons, name);
    buf_put_u8(&sides->persons, '\n');
    sides->failed |= sides->persons.failed;
}

/* --- Received: from HOST (HOST [ADDRESS]) by HOST (ADDRESS) ... for <RECIPIENT> --- */

struct server {
    const struct mail_sides *sides;
    struct bytes name, address; /* the first name, and the last public address */
    bool receives;
};

static bool is_public(struct observable address) {
    const uint8_t *a = address.value.data;
    if (address.kind == OBSERVABLE_IPV6) return a[0] >> 5 == 1;
    return a[0] != 0 && a[0] != 10 && a[0] != 127 && !(a[0] == 172 && a[1] >> 4 == 1) && !(a[0] == 192 && a[1] == 168) &&
           !(a[0] == 169 && a[1] == 254) && !(a[0] == 100 && a[1] >> 6 == 1);
}

static void server_note(void *context, const struct valuescan_token *token) {
    struct server *server = context;
    if (token->kind == VALUESCAN_ADDRESS && !token->unsure && is_public(token->value)) server->address = token->text;
    if (token->kind != VALUESCAN_NAME) return;
    if (server->name.size == 0) server->name = token->text;
    /* The sender chooses the first name, and may claim the recipient's. The last is the one that the receiver looked up. */
    server->receives = receives(server->sides, token);
}

/* The last two labels of a name. */
static struct bytes owner_of(struct bytes name) {
    const uint8_t *dot = name.size > 0 ? memrchr(name.data, '.', name.size) : NULL;
    dot = dot ? memrchr(name.data, '.', (size_t)(dot - name.data)) : NULL;
    return dot ? from(name, dot + 1) : name;
}

void mail_sides_hop(struct mail_sides *sides, struct bytes field, bool first, struct bytes *origin) {
    struct server sender = {.sides = sides}, receiver = {.sides = sides};
    if (field.size < 4) return;
    const uint8_t *by = memcmp(field.data, "by ", 3) == 0 ? field.data : NULL;
    for (const uint8_t *at = field.data; !by && (at = memmem(at, (size_t)(end_of(field) - at), "by ", 3)) != NULL; at += 3)
        if (at[-1] <= ' ') by = at;
    if (!by) by = end_of(field);
    const uint8_t *with = memmem(by, (size_t)(end_of(field) - by), "with ", 5);
    valuescan_text(bytes_of(field.data, (size_t)(by - field.data)), server_note, &sender);
    valuescan_text(bytes_of(by, (size_t)((with ? with : end_of(field)) - by)), server_note, &receiver);
    if (first || receiver.receives) {
        name_add(sides, receiver.name);
        name_add(sides, receiver.address);
    }
    const bool inside = sender.receives || (sender.name.size > 0 && bytes_equal(owner_of(sender.name), owner_of(receiver.name)));
    if (sender.receives) name_add(sides, sender.address);
    if (!inside && sender.address.size > 0) *origin = sender.address;
}

/* --- the text --- */

struct hiding {
    const struct mail_sides *sides;
    struct buf *out;
    const uint8_t *written, *covered; /* how far the text is in `out`; the end of the last link or address */
    uint64_t count;
};

static void token_hide(void *context, const struct valuescan_token *token) {
    struct hiding *hiding = context;
    if (token->text.data < hiding->covered) return;
    hiding->covered = end_of(token->text);
    if (token->kind == VALUESCAN_URL || token->kind == VALUESCAN_PATH || !receives(hiding->sides, token)) return;
    buf_put_raw(hiding->out, hiding->written, (size_t)(token->text.data - hiding->written));
    buf_put_text(hiding->out, "(recipient)");
    hiding->written = hiding->covered;
    hiding->count++;
}

/* Changes the text from `start` on. */
static void person_hide(struct buf *text, size_t start, struct bytes name) {
    SCOPED struct buf hidden = {0};
    struct bytes rest = bytes_of(text->data + start, text->size - start);
    for (const uint8_t *at; (at = memmem(rest.data, rest.size, name.data, name.size)) != NULL; rest = from(rest, at + name.size)) {
        buf_put_raw(&hidden, rest.data, (size_t)(at - rest.data));
        buf_put_text(&hidden, "(recipient)");
    }
    buf_put(&hidden, rest);
    text->size = start;
    buf_put(text, bytes_of_buf(&hidden));
    text->failed |= hidden.failed;
}

uint64_t mail_sides_hide(const struct mail_sides *sides, struct buf *out, struct bytes text) {
    struct hiding hiding = {sides, out, text.data, text.data, 0};
    const size_t start = out->size;
    if (text.size == 0) return 0;
    valuescan_text(text, token_hide, &hiding);
    buf_put(out, from(text, hiding.written));
    for (struct bytes rest = bytes_of_buf(&sides->persons); rest.size > 0 && !out->failed;)
        person_hide(out, start, fields_split(&rest, '\n'));
    return hiding.count;
}
