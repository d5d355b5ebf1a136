#define PCRE2_CODE_UNIT_WIDTH 8
#include "node/formats/pattern/pattern_regex.h"

#include <ctype.h>
#include <pcre2.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <uninorm.h>
#include <unistr.h>

#define HEAP_KIB_MAX 16384 /* limit in KiB on the memory that PCRE2 may use for backtracking */

struct pattern_regex {
    pcre2_code *text, *binary;
    struct buf
        /* The regular expression with one byte for each character, for matching binary values; compiled on first use. narrow.failed
           is set if the expression has characters above U+00FF, which no byte can match. */
        narrow;
    pcre2_match_context *context;
    uint64_t compile_cost;
};

/* --- characters --- */

static bool ascii(struct bytes text) {
    size_t i = 0;
    while (i < text.size && text.data[i] < 0x80) i++;
    return i == text.size;
}

/* Returns the text in Unicode normal form C: the text itself if it is ASCII, otherwise a copy that the caller frees through
   *made. */
static struct bytes normal(struct bytes text, uint8_t **made) {
    size_t size = 0;
    *made = ascii(text) ? NULL : u8_normalize(UNINORM_NFC, text.data, text.size, NULL, &size);
    return *made != NULL ? bytes_of(*made, size) : text;
}

/* Returns the character at *at and advances past it. The text must be valid UTF-8. */
static uint32_t character(struct bytes text, size_t *at) {
    ucs4_t value;
    *at += (size_t)u8_mbtouc(&value, text.data + *at, text.size - *at);
    return value;
}

/* Converts each character to one byte; false if one is above U+00FF. */
static bool narrow(struct buf *out, struct bytes text) {
    for (size_t at = 0; at < text.size;) {
        uint32_t value = character(text, &at);
        if (value > 0xff) return false;
        buf_put_u8(out, (uint8_t)value);
    }
    return !out->failed;
}

/* --- the cost of compiling --- */

#define CHARACTER_LAST 0x10ffff

static bool spend(uint64_t *budget, uint64_t cost) {
    *budget = *budget > cost ? *budget - cost : 0;
    return *budget > 0;
}

/* True if the regular expression has anything that looks like a switch to ignore case, such as "(?i)" or "(?xi:". */
static bool may_ignore_case(struct bytes expression) {
    for (size_t i = 0; i + 2 < expression.size; i++) {
        if (expression.data[i] != '(' || expression.data[i + 1] != '?') continue;
        for (size_t k = i + 2; k < expression.size && expression.data[k] != 0 && strchr("^-imnsxJUarDSWPT", expression.data[k]);
             k++)
            if (expression.data[k] == 'i') return true;
    }
    return false;
}

/* Returns an upper bound for the code point at `at`, assuming that it ends a range in a character class. */
static uint32_t range_end(struct bytes expression, size_t at) {
    const uint32_t first = character(expression, &at);
    /* in PCRE's mode (?xx) a blank in a character class is ignored, so the range could end at any character: assume the highest */
    if (first == ' ' || first == '\t') return CHARACTER_LAST;
    if (first != '\\' || at == expression.size) return first;
    const uint32_t escaped = character(expression, &at);
    if (escaped == 'x' && at < expression.size && expression.data[at] == '{') {
        uint32_t value = 0;
        for (at++; at < expression.size && value <= CHARACTER_LAST; at++) {
            const uint8_t digit = expression.data[at];
            if (digit == '}') return value;
            if (!isxdigit(digit)) break;
            value = 16 * value + (uint32_t)(isdigit(digit) ? digit - '0' : tolower(digit) - 'a' + 10);
        }
        return CHARACTER_LAST;
    }
    if (escaped == 'o' || escaped == 'N' || escaped == 'Q' || escaped == 'E') return CHARACTER_LAST;
    /* the escape may be octal, with at most three digits, so its code point may be as high as 0777 */
    return escaped > 0777 ? escaped : 0777;
}

/* Returns an upper estimate of the cost of compiling, which is needed beforehand because PCRE2 cannot be interrupted while it
   compiles. Looking up group names takes time quadratic in the expression's length. When it ignores case, PCRE2 looks up every
   character of every range: "(?i)[a-\x{10ffff}]" takes milliseconds. */
static uint64_t compile_cost(struct bytes expression) {
    uint64_t cost = 8 * expression.size + (uint64_t)expression.size * expression.size / 64;
    if (!may_ignore_case(expression)) return cost;
    bool bracket = false;
    for (size_t i = 0; i + 1 < expression.size; i++) {
        bracket = bracket || expression.data[i] == '[';
        if (bracket && expression.data[i] == '-') cost += range_end(expression, i + 1) / 2;
    }
    return cost;
}

/* --- MATCHES --- */

struct steps {
    uint64_t *budget;
    size_t frame_bytes; /* bytes that PCRE2 copies at each backtracking point; grows with the number of groups */
};

/* PCRE2 calls this before each element of the regular expression; it charges the element's worst-case cost to the work budget. One
   element may scan the whole rest of the value, and a long character class takes longer for each character. */
static int on_step(pcre2_callout_block *block, void *context) {
    const struct steps *steps = context;
    const uint64_t rest = block->subject_length - block->current_position, length = block->next_item_length;
    const uint64_t cost = 1 + length / 16 + (1 + length / 4) * rest / 64 + steps->frame_bytes / 512;
    return spend(steps->budget, cost) ? 0 : PCRE2_ERROR_CALLOUT;
}

/* Compiles the regular expression. The caller has already charged the estimate of compile_cost to the work budget. This function
   also charges for the compiled size, because repetitions such as {1000} turn a short expression into long code. */
static pcre2_code *compiled(struct bytes expression, uint32_t options, uint64_t *budget, char *reason, size_t reason_size) {
    PCRE2_SIZE at;
    size_t code_bytes = 0;
    int error;
    pcre2_code *code = pcre2_compile(expression.data, expression.size,
                                     options | PCRE2_DOTALL | PCRE2_NEVER_BACKSLASH_C | PCRE2_AUTO_CALLOUT, &error, &at, NULL);
    if (code == NULL) {
        char text[120];
        pcre2_get_error_message(error, (PCRE2_UCHAR *)text, sizeof text);
        snprintf(reason, reason_size, "invalid regular expression: %s, at its byte %zu", text, (size_t)at + 1);
        return NULL;
    }
    pcre2_pattern_info(code, PCRE2_INFO_SIZE, &code_bytes);
    (void)spend(budget, code_bytes + (uint64_t)code_bytes * code_bytes / 1024);
    return code;
}

enum err pattern_regex_new(struct pattern_regex **out, struct bytes expression, uint64_t *budget, char *reason,
                           size_t reason_size) {
    struct pattern_regex *regex = calloc(1, sizeof *regex);
    uint8_t *made;
    if (regex == NULL) return ERR_MEMORY;
    if (expression.size == 0) expression = bytes_of_text("");
    struct bytes text = normal(expression, &made);
    regex->compile_cost = compile_cost(text);
    if (spend(budget, regex->compile_cost))
        regex->text = compiled(text, PCRE2_UTF | PCRE2_UCP | PCRE2_NO_UTF_CHECK, budget, reason, reason_size);
    regex->narrow.failed = !narrow(&regex->narrow, text);
    free(made);
    enum err err = *budget == 0 ? ERR_LIMIT : regex->text == NULL ? ERR_SYNTAX : OK;
    if (err == OK) regex->context = pcre2_match_context_create(NULL);
    if (err == OK && regex->context == NULL) err = ERR_MEMORY;
    if (err != OK) {
        pattern_regex_free(regex);
        return err;
    }
    pcre2_set_heap_limit(regex->context, HEAP_KIB_MAX);
    *out = regex;
    return OK;
}

void pattern_regex_free(struct pattern_regex *regex) {
    if (regex == NULL) return;
    pcre2_match_context_free(regex->context);
    pcre2_code_free(regex->text);
    pcre2_code_free(regex->binary);
    buf_free(&regex->narrow);
    free(regex);
}

bool pattern_regex_finds(struct pattern_regex *regex, struct bytes value, bool binary, uint64_t *budget) {
    struct steps steps = {.budget = budget};
    uint8_t *made = NULL;
    if (binary && regex->binary == NULL && !regex->narrow.failed && spend(budget, regex->compile_cost)) {
        char reason[160];
        regex->binary =
            compiled(regex->narrow.size > 0 ? bytes_of_buf(&regex->narrow) : bytes_of_text(""), 0, budget, reason, sizeof reason);
        regex->narrow.failed = regex->binary == NULL;
    }
    pcre2_code *code = binary ? regex->binary : regex->text;
    if (code == NULL || *budget == 0) return false;
    if (!binary) value = normal(value, &made);
    if (value.size == 0) value = bytes_of_text("");
    pcre2_pattern_info(code, PCRE2_INFO_FRAMESIZE, &steps.frame_bytes);
    pcre2_set_callout(regex->context, on_step, &steps);
    /* The match data is not reused for the next value, because it keeps its backtracking memory: up to HEAP_KIB_MAX for each
       expression of a pattern. */
    pcre2_match_data *found = pcre2_match_data_create(1, NULL);
    int result = found ? pcre2_match(code, value.data, value.size, 0, binary ? 0 : PCRE2_NO_UTF_CHECK, found, regex->context)
                       : PCRE2_ERROR_NOMEMORY;
    /* Any error other than "no match" means that PCRE2 hit its limit on memory or nesting. Empty the budget, so that the evaluation
       gives up. */
    if (result < 0 && result != PCRE2_ERROR_NOMATCH) *budget = 0;
    pcre2_match_data_free(found);
    free(made);
    return result >= 0;
}

/* --- LIKE --- */

/* Matches SQL's LIKE. Backtracks only to the last %: an earlier one cannot match anything that the last one cannot. */
static bool like(struct bytes pattern, struct bytes value, uint64_t *budget) {
    size_t p = 0, v = 0, back_p = SIZE_MAX, back_v = 0;
    while (v < value.size) {
        if (*budget == 0) return false;
        --*budget;
        if (p < pattern.size && pattern.data[p] == '%') {
            back_p = ++p;
            back_v = v;
            continue;
        }
        size_t next_p = p, next_v = v;
        uint32_t seen = character(value, &next_v), wanted = p < pattern.size ? character(pattern, &next_p) : 0;
        if (p < pattern.size && (wanted == '_' || wanted == seen)) {
            p = next_p;
            v = next_v;
        } else if (back_p != SIZE_MAX) {
            (void)character(value, &back_v);
            p = back_p;
            v = back_v;
        } else {
            return false;
        }
    }
    while (p < pattern.size && pattern.data[p] == '%') p++;
    return p == pattern.size;
}

bool pattern_like(struct bytes pattern, struct bytes value, bool binary, uint64_t *budget) {
    uint8_t *made_pattern, *made_value = NULL;
    SCOPED struct buf wide = {0};
    pattern = normal(pattern, &made_pattern);
    /* convert a binary value to UTF-8, taking each byte as the character with that code point */
    for (size_t i = 0; binary && i < value.size; i++) {
        if (value.data[i] >= 0x80) buf_put_u8(&wide, (uint8_t)(0xc0 | value.data[i] >> 6));
        buf_put_u8(&wide, value.data[i] < 0x80 ? value.data[i] : (uint8_t)(0x80 | (value.data[i] & 0x3f)));
    }
    if (binary) value = bytes_of_buf(&wide);
    value = normal(value, &made_value);
    bool fits = !wide.failed && like(pattern, value, budget);
    free(made_pattern);
    free(made_value);
    return fits;
}
