#include "node/formats/affected/constituent_mail.h"

#include "crypto/secret.h"
#include "node/base/fields.h"

#include <ctype.h>

#define LINE_CHARS    76  /* RFC 2045 6.7 */
#define PLAIN_CHARS   998 /* RFC 5322 2.1.1 */
#define WORD_BYTES    16  /* of one encoded word, before its last character; RFC 2047 allows it 75 characters */
#define SUBJECT_BYTES 200

static const struct wording {
    const char *language, *urgent, *subject, *before[2], *after[2], *link;
} WORDINGS[] = {
    {"en",
     "Urgent",
     "Security notice",
     {"has been told of security problems in systems of", "has a security warning for"},
     {"Please open this link. It shows the systems and what to do, and you can answer there.", "Please open this link to read it."},
     "It needs no password, so pass it on only to those who look after these systems.\nIt is valid for 14 days."},
    {"de",
     "Dringend",
     "Sicherheitshinweis",
     {"hat von Sicherheitsproblemen in Systemen dieser Einrichtung erfahren:",
      "hat eine Sicherheitswarnung für diese Einrichtung:"},
     {"Bitte öffnen Sie diesen Link. Er zeigt die Systeme und was zu tun ist, und Sie können dort antworten.",
      "Bitte öffnen Sie diesen Link, um sie zu lesen."},
     "Er braucht kein Passwort. Geben Sie ihn deshalb nur an die weiter, die diese Systeme betreuen.\nEr gilt 14 Tage."},
};
static_assert(LINK_DAYS == 14, "the mail says it");

static bool is_plain(struct bytes text, size_t line_max) {
    size_t line = 0;
    for (size_t i = 0; i < text.size; i++) {
        line = text.data[i] == '\n' ? 0 : line + 1;
        if (text.data[i] > '~' || (text.data[i] < ' ' && text.data[i] != '\n') || line > line_max) return false;
    }
    return true;
}

/* RFC 2047. A title that looks like an encoded word is encoded too, so that it stays as it was typed. */
static void subject_put(struct buf *out, struct bytes subject) {
    buf_put_text(out, "Subject:");
    if (subject.size > 0 && is_plain(subject, LINE_CHARS - strlen("Subject: ")) && !memchr(subject.data, '=', subject.size)) {
        buf_put_format(out, " %.*s\r\n", (int)subject.size, (const char *)subject.data);
        return;
    }
    for (size_t at = 0; at < subject.size && at < SUBJECT_BYTES;) {
        const size_t from = out->size;
        buf_put_text(out, " =?utf-8?Q?");
        for (; at < subject.size && (out->size - from < 3 * WORD_BYTES || (subject.data[at] & 0xc0) == 0x80); at++) {
            const uint8_t byte = subject.data[at];
            if (byte <= ' ' || (byte < 0x80 && isalnum(byte)))
                buf_put_u8(out, byte <= ' ' ? '_' : byte);
            else
                buf_put_format(out, "=%02X", byte);
        }
        buf_put_text(out, "?=\r\n");
    }
}

/* Quoted-printable, so that no relay needs 8BITMIME (RFC 6152). */
static void body_put(struct buf *out, struct bytes body) {
    const bool plain = is_plain(body, PLAIN_CHARS);
    size_t line = 0;
    buf_put_format(out,
                   "Auto-Submitted: auto-generated\r\nMIME-Version: 1.0\r\nContent-Type: text/plain; charset=utf-8\r\n"
                   "Content-Transfer-Encoding: %s\r\n\r\n",
                   plain ? "7bit" : "quoted-printable");
    for (size_t i = 0; i < body.size; i++) {
        const uint8_t byte = body.data[i];
        const bool last = i + 1 == body.size || body.data[i + 1] == '\n';
        const bool literal = plain || (byte > ' ' && byte <= '~' && byte != '=') || (byte == ' ' && !last);
        if (byte == '\n' || (!plain && line + (literal ? 1 : 3) >= LINE_CHARS)) {
            buf_put_text(out, byte == '\n' ? "\r\n" : "=\r\n");
            line = 0;
        }
        if (byte == '\n') continue;
        buf_put_format(out, literal ? "%c" : "=%02X", byte);
        line += literal ? 1 : 3;
    }
}

static void linked_put(struct buf *subject, struct buf *body, const struct constituent_mail *mail, const struct wording *wording) {
    const struct bytes name = mail->constituent->name;
    buf_put_format(subject, "%s%s%s%s", subject->size > 0 ? " / " : "", mail->urgent ? wording->urgent : "",
                   mail->urgent ? ": " : "", wording->subject);
    buf_put_format(body, "%s%s %s %.*s.\n\n%s\n%s\n\n%.*s&lang=%s\n", body->size > 0 ? "\n" : "", mail->agency,
                   wording->before[mail->kind], (int)name.size, (const char *)name.data, wording->after[mail->kind], wording->link,
                   (int)mail->url.size, (const char *)mail->url.data, wording->language);
}

/* TLP 2.0 wants the label in the subject, and in front of the text. */
static void text_put(struct buf *subject, struct buf *body, const struct constituent_mail *mail) {
    struct bytes rest = mail->text;
    buf_put_format(subject, "[%s] ", tlp_name(mail->tlp));
    if (mail->urgent) buf_put_format(subject, "%s: ", WORDINGS[bytes_equal_text(mail->constituent->language, "de")].urgent);
    buf_put(subject, fields_split(&rest, '\n'));
    buf_put_format(body, "%s\n\n", tlp_name(mail->tlp));
    buf_put(body, mail->text);
    buf_put_format(body, "\n\n%s\n", mail->agency);
}

void constituent_mail_put(struct buf *out, const struct constituent_mail *mail) {
    const struct bytes language = mail->constituent->language;
    SCOPED struct buf subject = {}, body = {};
    if (mail->kind == MAIL_WITH_TEXT) text_put(&subject, &body, mail);
    for (size_t i = 0; mail->kind != MAIL_WITH_TEXT && i < countof(WORDINGS); i++)
        if (language.size == 0 || bytes_equal_text(language, WORDINGS[i].language)) linked_put(&subject, &body, mail, &WORDINGS[i]);
    buf_put_format(out, "To: %.*s\r\n", (int)mail->to.size, (const char *)mail->to.data);
    subject_put(out, bytes_of_buf(&subject));
    body_put(out, bytes_of_buf(&body));
    out->failed |= subject.failed || body.failed;
    if (body.data) secret_wipe(body.data, body.size);
}
