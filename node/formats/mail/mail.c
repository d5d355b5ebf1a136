#define _GNU_SOURCE /* memmem */
#include "node/formats/mail/mail.h"

#include "gossip/codec/pack.h"
#include "node/base/texts.h"
#include "node/formats/mail/gmime.h"
#include "node/formats/mail/mail_forward.h"
#include "node/formats/text/encoding.h"
#include "node/formats/text/foreign.h"
#include "node/formats/text/html.h"
#include "node/formats/values/extract.h"

#include <nettle/md5.h>
#include <nettle/sha1.h>
#include <sodium.h>
#include <strings.h>

#define DEPTH_MAX 32 /* of parts and attached mails */

struct reading {
    const struct gmime *g;
    struct conversion *out;
    struct buf text;       /* of the mail under way, with those attached to it */
    struct buf forwarders; /* the values of all who have forwarded a mail */
    struct mail_sides sides;
    struct mail_forwarding fields; /* of the mail under way */
    const char *base;              /* of the part under way, for its relative links; null: it has none */
    size_t depth, enclosures;
    uint64_t mails, tables; /* begun so far, with those forwarded inline; attached */
    enum err err;
};

static void message_read(struct reading *reading, GMimeMessage *message);
static void messages_read(struct reading *reading, struct bytes file);

static bool is_a(const struct reading *reading, void *object, GType type) {
    return reading->g->g_type_check_instance_is_a(object, type);
}

static bool has_type(const struct reading *reading, GMimeObject *part, const char *type, const char *subtype) {
    return reading->g->g_mime_content_type_is_type(reading->g->g_mime_object_get_content_type(part), type, subtype);
}

static bool has_parameter(const struct reading *reading, GMimeObject *part, const char *name, const char *value) {
    const char *found = reading->g->g_mime_object_get_content_type_parameter(part, name);
    return found && strcasecmp(found, value) == 0;
}

static bool searches(const struct reading *reading) { return reading->out->purpose == CONVERSION_SEARCH; }

/* --- bodies and attachments --- */

/* Does a browser open a file of this name? */
static bool is_page(const char *name) {
    static const char *const endings[] = {".html", ".htm", ".shtml", ".xhtml", ".svg", ".hta", NULL};
    const char *dot = name ? strrchr(name, '.') : NULL;
    for (const char *const *ending = endings; dot && *ending; ending++)
        if (strcasecmp(dot, *ending) == 0) return true;
    return false;
}

/* True: it is a page. */
static bool words_put(struct reading *reading, struct buf *text, GMimeObject *part, struct bytes body) {
    const size_t start = text->size;
    /* RFC 3676: the space before a line's end was put in to break a long word, such as a link. */
    const bool broken = has_parameter(reading, part, "format", "flowed") && has_parameter(reading, part, "delsp", "yes");
    const bool page =
        is_a(reading, part, reading->g->g_mime_part_get_type()) && is_page(reading->g->g_mime_part_get_filename((GMimePart *)part));
    const bool html =
        page || has_type(reading, part, "text", "html") || (!has_type(reading, part, "text", "plain") && html_likely(body));
    if (html) {
        const char *base = reading->base ? reading->base : "";
        const enum err err =
            html_text(text, body, (struct html_reading){true, searches(reading), bytes_of_text(base), &reading->out->left, NULL});
        if (reading->err == OK && (err != ERR_UTF8 || !searches(reading))) reading->err = err;
        if (!searches(reading)) body.size = 0;
    }
    for (size_t at = 0; at < body.size; at++) {
        const size_t end = at + 1 + (at + 1 < body.size && body.data[at + 1] == '\r');
        if (broken && body.data[at] == ' ' && end < body.size && body.data[end] == '\n')
            at = end;
        else if (body.data[at] != '\r')
            buf_put_u8(text, body.data[at]);
    }
    for (size_t at = start; at < text->size; at++)
        if (text->data[at] == '\v') text->data[at] = ' '; /* no mail can end its enclosure */
    buf_put_text(text, "\n\n");
    return html;
}

/* Replaces the text of a body, from `start` on, if it forwards a mail. A page's links follow its text, so the page is read again
   without the forwarder's note. */
static void forward_read(struct reading *reading, size_t start, GMimeObject *part, struct bytes page) {
    struct buf *text = &reading->text, again = {.size_max = text->size_max}, made = {.size_max = text->size_max};
    struct mail_forward forward;
    if (text->failed || !mail_forward_find(&forward, bytes_of(text->data + start, text->size - start), &reading->fields)) return;
    reading->mails++;
    mail_sides_recipients(&reading->sides, reading->fields.from);
    mail_sides_person(&reading->sides, reading->fields.from);
    (void)textlabel_read(&reading->out->label, forward.note);
    left_out_add(&reading->out->left, "lines that the forwarder has written, and not defanged",
                 mail_forward_note_put(&made, forward.note));
    const uint8_t *at =
        page.size > 0 && forward.sender.size > 0 ? memmem(page.data, page.size, forward.sender.data, forward.sender.size) : NULL;
    while (at && at > page.data && *at != '<') at--;
    if (at) buf_put_text(&again, "From: ");
    if (at) (void)words_put(reading, &again, part, bytes_of(at, page.size - (size_t)(at - page.data)));
    if (reading->enclosures == 0) buf_put_text(&made, "\n" EXTRACT_ENCLOSED_BEGIN "\n\n");
    mail_forward_put(&made, &reading->sides, at ? bytes_of_buf(&again) : forward.rest);
    if (reading->enclosures == 0) buf_put_text(&made, "\n" EXTRACT_ENCLOSED_END "\n\n");
    /* A page's links follow its text. Those that the forwarded mail has too stay its own. */
    mail_forward_values_put(&reading->forwarders, forward.note, false);
    if (at) mail_forward_values_put(&reading->forwarders, forward.rest, true);
    text->size = start;
    buf_put(text, bytes_of_buf(&made));
    text->failed |= made.failed || again.failed;
    buf_free(&again);
    buf_free(&made);
}

static void body_put(struct reading *reading, GMimeObject *part, struct bytes body) {
    struct encoding encoding = {.name = reading->out->encoding};
    const size_t start = reading->text.size;
    if (!pack_utf8_valid(body)) body = encoding_whole(&encoding, body);
    const bool page = words_put(reading, &reading->text, part, body);
    if (reading->out->purpose == CONVERSION_REPORT) forward_read(reading, start, part, page ? body : bytes_of(NULL, 0));
    reading->text.failed |= encoding.text.failed;
    encoding_free(&encoding);
}

static void digest_put(struct buf *text, const char *name, const uint8_t *digest, size_t size) {
    char digits[2 * crypto_hash_sha256_BYTES + 1];
    hex_encode(digits, bytes_of(digest, size));
    buf_put_format(text, " %s %s", name, digits);
}

/* The name is written as a path, so that "invoice.zip" is not taken for a domain. A search also needs the older hashes. */
static void hashes_put(struct reading *reading, const char *name, struct bytes content) {
    uint8_t digest[crypto_hash_sha256_BYTES];
    struct md5_ctx md5;
    struct sha1_ctx sha1;
    if (name) (void)textlabel_read(&reading->out->label, bytes_of_text(name));
    buf_put_text(&reading->text, name ? "Attachment ./" : "Attachment");
    for (; name && *name; name++)
        buf_put_u8(&reading->text, (uint8_t)*name <= ' ' || strchr("@\"'<>,;|", *name) ? '_' : (uint8_t)*name);
    crypto_hash_sha256(digest, content.data, content.size);
    digest_put(&reading->text, "has SHA-256", digest, sizeof digest);
    if (searches(reading)) {
        md5_init(&md5);
        md5_update(&md5, content.size, content.data);
        md5_digest(&md5, MD5_DIGEST_SIZE, digest);
        digest_put(&reading->text, "MD5", digest, MD5_DIGEST_SIZE);
        sha1_init(&sha1);
        sha1_update(&sha1, content.size, content.data);
        sha1_digest(&sha1, SHA1_DIGEST_SIZE, digest);
        digest_put(&reading->text, "SHA-1", digest, SHA1_DIGEST_SIZE);
    }
    buf_put_text(&reading->text, "\n\n");
}

static bool is_table(const char *name) {
    static const char *const endings[] = {".csv", ".tsv", ".json", ".jsonl", ".zip", ".xlsx", NULL};
    const char *dot = name ? strrchr(name, '.') : NULL;
    for (const char *const *ending = endings; dot && *ending; ending++)
        if (strcasecmp(dot, *ending) == 0) return true;
    return false;
}

/* A part that names its encoding is read as a mail program shows it: bytes that the encoding lacks become U+FFFD. */
static void text_part_put(struct reading *reading, GMimeObject *part, struct bytes content) {
    const struct gmime *g = reading->g;
    const char *label = g->g_mime_object_get_content_type_parameter(part, "charset");
    const bool named = label && content.size > 0 && encoding_known(label);
    struct encoding encoding = {.name = named && (!encoding_evident(content) || strcasestr(label, "utf-7")) ? label : nullptr};
    content = encoding_whole(&encoding, content);
    char *valid =
        encoding.name && content.size > 0 ? g->g_utf8_make_valid((const char *)content.data, (gssize)content.size) : nullptr;
    body_put(reading, part, valid ? bytes_of_text(valid) : content);
    reading->text.failed |= encoding.text.failed;
    g->g_free(valid);
    encoding_free(&encoding);
}

static void content_read(struct reading *reading, GMimeObject *object, struct bytes content) {
    const struct gmime *g = reading->g;
    GMimePart *part = (GMimePart *)object;
    const char *name = g->g_mime_part_get_filename(part);
    const bool attached = g->g_mime_part_is_attachment(part), text = is_a(reading, part, g->g_mime_text_part_get_type());
    const bool body = text && !attached && !name;
    bool more;
    if (reading->out->purpose == CONVERSION_TABLES && is_table(name)) {
        if (reading->tables++ > 0) return;
        buf_put(&reading->out->text, bytes_of(name, strlen(name) + 1));
        buf_put(&reading->out->text, content);
        return;
    }
    if (!body && foreign_mail(content, &more)) {
        if (name && reading->out->attached) reading->out->attached(reading->out->context, bytes_of_text(name), bytes_of(NULL, 0));
        messages_read(reading, content);
        return;
    }
    const bool signature = has_type(reading, object, "application", "pgp-signature") ||
                           has_type(reading, object, "application", "pkcs7-signature") ||
                           has_type(reading, object, "application", "x-pkcs7-signature");
    const bool picture = has_type(reading, object, "image", "*") && !attached && g->g_mime_object_get_content_id(object);
    const bool sealed =
        has_type(reading, object, "application", "pkcs7-mime") || has_type(reading, object, "application", "x-pkcs7-mime");
    const bool wrapping = signature || picture || sealed || (!name && has_type(reading, object, "message", "*"));
    if (!body && (!wrapping || searches(reading))) hashes_put(reading, name, content);
    reading->out->encrypted |= sealed;
    if (reading->out->attached && !signature && (!body || bytes_begins(content, "{\\rtf")))
        reading->out->attached(reading->out->context, bytes_of_text(name ? name : ""), content);
    struct encoding encoding = {0};
    /* A browser goes by the bytes, whatever the part's type and charset say. */
    content = encoding_whole(&encoding, content);
    if (text && !encoding.converts) {
        text_part_put(reading, object, content);
    } else if (text || html_likely(content) || is_page(name)) {
        body_put(reading, object, content);
    } else {
        left_out_add(&reading->out->left,
                     sealed     ? "encrypted parts"
                     : wrapping ? "signatures, receipts and pictures in the text"
                                : "the content of attachments, whose hashes are listed",
                     1);
    }
    reading->text.failed |= encoding.text.failed;
    encoding_free(&encoding);
}

static void leaf_read(struct reading *reading, GMimeObject *object) {
    const struct gmime *g = reading->g;
    GMimeDataWrapper *wrapper = g->g_mime_part_get_content((GMimePart *)object);
    if (!wrapper) return;
    GMimeStream *stream = g->g_mime_stream_mem_new();
    if (g->g_mime_data_wrapper_write_to_stream(wrapper, stream) < 0) reading->err = ERR_CORRUPT;
    const GByteArray *content = g->g_mime_stream_mem_get_byte_array((GMimeStreamMem *)stream);
    if (content->len > 0) content_read(reading, object, bytes_of(content->data, content->len));
    g->g_object_unref(stream);
}

static void part_read(struct reading *reading, GMimeObject *part) {
    const struct gmime *g = reading->g;
    if (reading->depth == DEPTH_MAX) reading->err = ERR_LIMIT;
    if (!part || reading->err != OK) return;
    const char *outer = reading->base, *base = g->g_mime_object_get_header(part, "Content-Base");
    if (!base) base = g->g_mime_object_get_header(part, "Content-Location");
    if (base && strstr(base, "://")) reading->base = base;
    reading->depth++;
    if (has_type(reading, part, "multipart", "encrypted")) {
        left_out_add(&reading->out->left, "encrypted parts", 1);
        reading->out->encrypted = true;
    } else if (is_a(reading, part, g->g_mime_multipart_get_type())) {
        const int count = g->g_mime_multipart_get_count((GMimeMultipart *)part);
        const char *prologue = g->g_mime_multipart_get_prologue((GMimeMultipart *)part);
        /* Without its boundaries, all of the body is there. */
        if (count == 0 && prologue) left_out_add(&reading->out->left, "damaged bodies, whose parts cannot be told apart", 1);
        if (prologue && searches(reading)) body_put(reading, part, bytes_of_text(prologue));
        for (int i = 0; i < count; i++) part_read(reading, g->g_mime_multipart_get_part((GMimeMultipart *)part, i));
        const char *epilogue = g->g_mime_multipart_get_epilogue((GMimeMultipart *)part);
        if (epilogue && searches(reading)) body_put(reading, part, bytes_of_text(epilogue));
    } else if (is_a(reading, part, g->g_mime_message_part_get_type())) {
        message_read(reading, g->g_mime_message_part_get_message((GMimeMessagePart *)part));
    } else if (is_a(reading, part, g->g_mime_part_get_type())) {
        leaf_read(reading, part);
    }
    reading->depth--;
    reading->base = outer;
}

/* --- the header --- */

struct field {
    const char *name, *value; /* a null name: there is no further field */
};

static struct field field_at(const struct reading *reading, GMimeMessage *message, int index) {
    const struct gmime *g = reading->g;
    GMimeHeaderList *list = g->g_mime_object_get_header_list((GMimeObject *)message);
    if (index >= g->g_mime_header_list_get_count(list)) return (struct field){NULL, NULL};
    GMimeHeader *header = g->g_mime_header_list_get_header_at(list, index);
    const char *value = g->g_mime_header_get_value(header);
    return (struct field){g->g_mime_header_get_name(header), value ? value : ""};
}

static bool named(struct field field, const char *const *names) {
    while (*names && strcasecmp(field.name, *names) != 0) names++;
    return *names != NULL;
}

/* Only the addresses: the name that is shown beside one may be anybody's. */
static void addresses_put(struct reading *reading, InternetAddressList *list, bool members) {
    const struct gmime *g = reading->g;
    for (int i = 0; list && i < g->internet_address_list_length(list); i++) {
        InternetAddress *address = g->internet_address_list_get_address(list, i);
        if (is_a(reading, address, g->internet_address_mailbox_get_type()))
            buf_put_format(&reading->text, "Sender: %s\n\n",
                           g->internet_address_mailbox_get_addr((InternetAddressMailbox *)address));
        else if (!members)
            addresses_put(reading, g->internet_address_group_get_members((InternetAddressGroup *)address), true);
    }
}

static void header_read(struct reading *reading, GMimeMessage *message) {
    static const char *const recipients[] = {
        "To",        "Cc",        "Bcc",         "Delivered-To",   "X-Original-To",   "Envelope-To", "X-Envelope-To",
        "Resent-To", "Resent-Cc", "Resent-From", "X-Forwarded-To", "X-Forwarded-For", NULL};
    struct field field;
    for (int i = 0; (field = field_at(reading, message, i)).name; i++) {
        const char *last = strcasecmp(field.name, "Received") == 0 ? strstr(field.value, "for ") : NULL;
        if (named(field, recipients) || last) mail_sides_recipients(&reading->sides, bytes_of_text(last ? last : field.value));
        if (strcasecmp(field.name, "From") == 0) reading->fields.from = bytes_of_text(field.value);
        if (strcasecmp(field.name, "To") == 0) reading->fields.to = bytes_of_text(field.value);
        if (strcasecmp(field.name, "Subject") == 0) reading->fields.subject = bytes_of_text(field.value);
        const size_t start = reading->text.size;
        buf_put_format(&reading->text, "%s: %s\n", field.name, field.value);
        if (reading->text.failed) return;
        (void)textlabel_read(&reading->out->label, bytes_of(reading->text.data + start, reading->text.size - start));
        if (strcasecmp(field.name, "Subject") == 0 || searches(reading))
            buf_put_u8(&reading->text, '\n');
        else
            reading->text.size = start;
    }
}

static void senders_read(struct reading *reading, GMimeMessage *message, bool forwards) {
    static const GMimeAddressType types[] = {GMIME_ADDRESS_TYPE_FROM, GMIME_ADDRESS_TYPE_SENDER, GMIME_ADDRESS_TYPE_REPLY_TO};
    struct bytes origin = {0};
    struct field field;
    const size_t start = reading->text.size;
    for (int i = 0, hops = 0; (field = field_at(reading, message, i)).name; i++) {
        if (strcasecmp(field.name, "Received") == 0)
            mail_sides_hop(&reading->sides, bytes_of_text(field.value), hops++ == 0, &origin);
        /* A bounce address with "=" has the recipient in it. */
        if (strcasecmp(field.name, "Return-Path") == 0 && !strchr(field.value, '='))
            buf_put_format(&reading->text, "Return-Path: %s\n\n", field.value);
    }
    for (size_t i = 0; i < countof(types); i++)
        addresses_put(reading, reading->g->g_mime_message_get_addresses(message, types[i]), false);
    if (origin.size > 0) buf_put_format(&reading->text, "Sent from %.*s\n\n", (int)origin.size, (const char *)origin.data);
    if (!forwards || reading->text.size == start) return;
    mail_forward_values_put(&reading->forwarders, bytes_of(reading->text.data + start, reading->text.size - start), false);
    reading->text.size = start;
}

/* --- mails --- */

static void message_read(struct reading *reading, GMimeMessage *message) {
    if (!message) return;
    const uint64_t number = ++reading->mails;
    const bool enclosed = reading->depth > 0 && !searches(reading) && reading->enclosures++ == 0;
    if (enclosed) buf_put_text(&reading->text, "\n" EXTRACT_ENCLOSED_BEGIN "\n\n");
    const struct mail_forwarding outer = reading->fields;
    reading->fields = (struct mail_forwarding){0};
    header_read(reading, message);
    part_read(reading, reading->g->g_mime_message_get_mime_part(message));
    reading->fields = outer;
    /* Who forwards a mail reports it. */
    if (!searches(reading)) senders_read(reading, message, reading->mails > number);
    if (enclosed) buf_put_text(&reading->text, "\n" EXTRACT_ENCLOSED_END "\n\n");
    if (enclosed) reading->enclosures = 0;
}

/* Each mail of a mailbox has a receiving side of its own. */
static void outermost_read(struct reading *reading, GMimeMessage *message) {
    struct conversion *out = reading->out;
    mail_sides_init(&reading->sides);
    buf_clear(&reading->text);
    message_read(reading, message);
    if (out->purpose == CONVERSION_TABLES)
        (void)textlabel_read(&out->label, bytes_of_buf(&reading->text));
    else if (searches(reading))
        buf_put(&out->text, bytes_of_buf(&reading->text));
    else
        left_out_add(&out->left, "mentions of the recipients and their servers",
                     mail_sides_hide(&reading->sides, &out->text, bytes_of_buf(&reading->text)));
    if (reading->err == OK) reading->err = reading->sides.failed ? ERR_MEMORY : buf_result(&reading->text);
    if (reading->err == OK) reading->err = buf_result(&out->text);
    mail_sides_free(&reading->sides);
}

static void messages_read(struct reading *reading, struct bytes file) {
    const struct gmime *g = reading->g;
    file = foreign_start(file);
    const bool mailbox = file.size > 5 && memcmp(file.data, "From ", 5) == 0;
    GMimeStream *stream = g->g_mime_stream_mem_new_with_buffer((const char *)file.data, file.size);
    GMimeParser *parser = g->g_mime_parser_new_with_stream(stream);
    g->g_mime_parser_set_format(parser, mailbox ? GMIME_FORMAT_MBOX : GMIME_FORMAT_MESSAGE);
    do {
        GMimeMessage *message = g->g_mime_parser_construct_message(parser, NULL);
        if (!message) reading->err = ERR_CORRUPT;
        if (!message) break;
        (reading->depth == 0 ? outermost_read : message_read)(reading, message);
        g->g_object_unref(message);
    } while (mailbox && reading->err == OK && !g->g_mime_parser_eos(parser));
    g->g_object_unref(parser);
    g->g_object_unref(stream);
}

enum err mail_read(struct conversion *out, struct bytes file) {
    struct reading reading = {.g = gmime_load(), .out = out, .text.size_max = out->text.size_max};
    if (!reading.g) return ERR_NOT_FOUND;
    if (file.size == 0) return ERR_CORRUPT;
    messages_read(&reading, file);
    /* Last, so that a value which also stands elsewhere gets its sentence from there. */
    if (out->purpose == CONVERSION_REPORT) buf_put(&out->text, bytes_of_buf(&reading.forwarders));
    out->text.failed |= reading.forwarders.failed;
    buf_free(&reading.forwarders);
    buf_free(&reading.text);
    if (out->purpose != CONVERSION_TABLES) conversion_label_put(out);
    if (out->purpose == CONVERSION_TABLES && reading.err == OK && reading.tables != 1) return ERR_FORMAT;
    return reading.err != OK ? reading.err : buf_result(&out->text);
}
