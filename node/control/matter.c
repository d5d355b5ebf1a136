#include "node/control/matter.h"

#include "gossip/codec/pack.h"

#include <assert.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#define SENTENCE_BYTES 1024 /* room for a cause before it is cut to MATTER_CAUSE_BYTES */

static const char *const kinds[MATTER_KIND_END] = {
#define MATTER_KIND_ROW(name, word) [MATTER_##name] = (word),
    MATTER_KINDS(MATTER_KIND_ROW)
#undef MATTER_KIND_ROW
};

const char *matter_kind_name(enum matter_kind kind) { return kinds[kind]; }

enum matter_kind matter_kind_of(struct bytes word) {
    for (int kind = MATTER_NONE + 1; kind < MATTER_KIND_END; kind++)
        if (bytes_equal_text(word, kinds[kind])) return (enum matter_kind)kind;
    return MATTER_NONE;
}

#define WORD_ROW(name, word) (word),
const char *matter_subject_name(enum matter_subject subject) {
    static const char *const words[] = {MATTER_SUBJECTS(WORD_ROW)};
    return words[subject];
}

const char *matter_act_name(enum matter_act act) {
    static const char *const words[] = {MATTER_ACTS(WORD_ROW)};
    return words[act];
}

void matter_subject(struct matter *matter, enum matter_subject subject, struct bytes id, unsigned acts) {
    /* A part of a name would name something else. */
    const bool whole = id.size > 0 && id.size < sizeof matter->subject_id && !memchr(id.data, 0, id.size) && pack_utf8_valid(id);
    matter->subject = subject;
    matter->acts = whole ? acts : 0;
    snprintf(matter->subject_id, sizeof matter->subject_id, "%.*s", whole ? (int)id.size : 0, whole ? (const char *)id.data : "");
}

uint64_t matter_count(const struct matter_visitor *visitor, struct matter *matter, struct secrecy source, uint64_t count) {
    if (source.tlp == TLP_NONE) source = secrecy_unknown();
    if (count == 0 || !matter_sees(visitor, source)) return 0;
    secrecy_join(&matter->source, source);
    return count;
}

/* --- texts --- */

static void text_put(char *out, size_t size, const char *format, va_list arguments) __attribute__((format(printf, 3, 0)));
static void text_put(char *out, size_t size, const char *format, va_list arguments) {
    int length = vsnprintf(out, size, format, arguments);
    if (length < 0 || (size_t)length < size) return;
    size_t end = size - 1;
    /* the text was truncated, perhaps inside a multi-byte UTF-8 character: remove that character */
    while (end > 0 && ((uint8_t)out[end - 1] & 0xc0) == 0x80) end--;
    if (end > 0 && (uint8_t)out[end - 1] >= 0xc0) end--;
    out[end] = 0;
}

void matter_id(struct matter *matter, enum matter_kind kind, const char *format, ...) {
    va_list arguments;
    matter->kind = kind;
    size_t used = (size_t)snprintf(matter->id, sizeof matter->id, "%s-", kinds[kind]);
    va_start(arguments, format);
    text_put(matter->id + used, sizeof matter->id - used, format, arguments);
    va_end(arguments);
}

void matter_value(struct matter *matter, const char *format, ...) {
    char *value = matter->values + matter->values_size;
    va_list arguments;
    if (matter->values_size == sizeof matter->values) return;
    va_start(arguments, format);
    text_put(value, sizeof matter->values - matter->values_size, format, arguments);
    va_end(arguments);
    matter->values_size = (uint16_t)(matter->values_size + strlen(value) + 1);
    matter->value_count++;
}

/* Prints the first `size` characters of the format, and returns the length of the result. */
static size_t start_put(char out[static SENTENCE_BYTES], size_t size, const char *format, va_list arguments)
    __attribute__((format(printf, 3, 0)));
static size_t start_put(char out[static SENTENCE_BYTES], size_t size, const char *format, va_list arguments) {
    char start[SENTENCE_BYTES];
    va_list copy;
    assert(size < sizeof start);
    memcpy(start, format, size);
    start[size] = 0;
    va_copy(copy, arguments);
#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wformat-nonliteral" /* the compiler has checked the whole format */
    text_put(out, SENTENCE_BYTES, start, copy);
#pragma GCC diagnostic pop
    va_end(copy);
    return strlen(out);
}

void matter_cause(struct matter *matter, const char *id, const char *format, ...) {
    char sentence[SENTENCE_BYTES];
    va_list arguments;
    assert(!strpbrk(id, " %"));
    matter->cause_id = id;
    matter->values_size = matter->value_count = 0;
    va_start(arguments, format);
    /* A value is what its conversion adds to the sentence. So printf alone reads the arguments, whatever their types. */
    for (const char *at = strchr(format, '%'), *end; at; at = strchr(end, '%')) {
        end = strpbrk(at + 1, "%cdfgisuxX") + 1;
        if (at[1] == '%') continue;
        const size_t before = start_put(sentence, (size_t)(at - format), format, arguments);
        const size_t after = start_put(sentence, (size_t)(end - format), format, arguments);
        matter_value(matter, "%s", after > before ? sentence + before : "");
    }
    text_put(matter->cause, sizeof matter->cause, format, arguments);
    va_end(arguments);
}

void matter_command(struct matter *matter, const char *format, ...) {
    va_list arguments;
    va_start(arguments, format);
    text_put(matter->command, sizeof matter->command, format, arguments);
    va_end(arguments);
}

void matter_text(struct matter *matter, struct bytes text) {
    size_t size = text.size < sizeof matter->text - 4 ? text.size : sizeof matter->text - 4;
    while (size > 0 && size < text.size && (text.data[size] & 0xc0) == 0x80) size--;
    snprintf(matter->text, sizeof matter->text, "%.*s%s", (int)size, size ? (const char *)text.data : "",
             size < text.size ? "…" : "");
}

bool matter_word_good(struct bytes text) {
    static const char good[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._:-";
    for (size_t i = 0; i < text.size; i++)
        if (text.data[i] == 0 || !strchr(good, text.data[i])) return false;
    return text.size > 0 && text.data[0] != '-';
}
