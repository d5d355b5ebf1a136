#include "node/formats/stix/title.h"

#include "gossip/statements/inquiry.h"
#include "node/base/texts.h"
#include "node/formats/json/jsontree.h"
#include "node/formats/pattern/pattern.h"
#include "node/formats/stix/references.h"
#include "node/formats/text/blanks.h"
#include "node/formats/text/uuid.h"
#include "node/formats/values/observable.h"
#include "node/formats/values/stixid.h"

#include <string.h>

#define VALUES_MAX     4   /* values that a title lists */
#define HEADLINE_BYTES 120 /* of the first line of a text */

/* A title while it is made. */
struct draft {
    struct buf text;
    size_t most;
    struct bytes values[VALUES_MAX];
    size_t value_count;
    bool more;
    struct jsontree tree;
    uint32_t root; /* 0: the text is no JSON object */
};

static struct bytes after(struct bytes text, size_t count) { return bytes_of(text.data + count, text.size - count); }

static const char *finish(struct title *out, struct bytes text, size_t most) {
    size_t size = text.size < most ? text.size : most;
    while (size > 0 && size < text.size && (text.data[size] & 0xc0) == 0x80) size--;
    for (size_t i = 0; i < size; i++) out->text[i] = text.data[i] < ' ' || text.data[i] == 0x7f ? ' ' : (char)text.data[i];
    memcpy(out->text + size, size < text.size ? "…" : "", size < text.size ? sizeof "…" : 1);
    pack_utf8_mend(out->text);
    return out->text;
}

/* --- types --- */

const char *title_of_type(struct title *out, struct bytes type) {
    static const char *const prefixes[] = {"x-", "comity-", "misp-", "mitre-", "opencti-"};
    for (size_t i = 0; i < countof(prefixes); i++)
        if (bytes_begins(type, prefixes[i])) type = after(type, strlen(prefixes[i]));
    finish(out, type.size > 0 ? type : bytes_of_text("object"), TITLE_BYTES_MAX);
    for (char *dash = out->text; (dash = strchr(dash, '-'));) *dash = ' ';
    if (out->text[0] >= 'a' && out->text[0] <= 'z') out->text[0] = (char)(out->text[0] - 'a' + 'A');
    return out->text;
}

/* --- values --- */

static bool technical(struct bytes text) { return text.size == 0 || references_is_id(text) || uuid_valid(text); }

static void value_add(struct draft *draft, struct bytes value) {
    if (technical(value = blanks_off(value))) return;
    for (size_t i = 0; i < draft->value_count; i++)
        if (bytes_equal(draft->values[i], value)) return;
    draft->more |= draft->value_count == VALUES_MAX;
    if (draft->value_count < VALUES_MAX) draft->values[draft->value_count++] = value;
}

static void on_comparison(void *draft, const struct pattern_comparison *comparison) {
    if (!comparison->negated && comparison->relation != PATTERN_NOT_EQUAL && comparison->literal != PATTERN_BOOL)
        value_add(draft, comparison->value);
}

/* Writes the values that a STIX pattern compares with. False: the text is no pattern. */
static bool pattern_put(struct draft *draft, struct bytes text) {
    struct pattern_fault fault;
    draft->value_count = 0;
    draft->more = false;
    if (!bytes_begins(text, "[") && !bytes_begins(text, "(")) return false;
    if (pattern_read(text, PATTERN_21, &draft->tree.arena, on_comparison, draft, &fault) != OK && draft->value_count == 0)
        return false;
    for (size_t i = 0; i < draft->value_count; i++) {
        if (i > 0) buf_put_text(&draft->text, ", ");
        buf_put(&draft->text, draft->values[i]);
    }
    if (draft->more) buf_put_text(&draft->text, ", …");
    return true;
}

/* Writes the indexed values. Those of no known kind are left out, unless `texts`: they may be in a form for the index only. */
static void observables_put(struct buf *out, const struct item *item, bool texts) {
    size_t count = 0;
    for (size_t i = 0; i < item->observable_count && count <= VALUES_MAX; i++) {
        const struct observable value = item->observables[i];
        if ((value.kind == OBSERVABLE_TEXT && (!texts || technical(value.value))) || observable_doubles(item, i)) continue;
        if (count++ > 0) buf_put_text(out, ", ");
        if (count > VALUES_MAX)
            buf_put_text(out, "…");
        else
            observable_text(out, value);
    }
}

static bool only_known_kinds(const struct item *item) {
    for (size_t i = 0; i < item->observable_count; i++)
        if (item->observables[i].kind == OBSERVABLE_TEXT) return false;
    return item->observable_count > 0;
}

/* --- texts --- */

/* Writes the first line of a text in Markdown, without its marks and the addresses of its links. */
static void headline_put(struct draft *draft, struct bytes text) {
    text = blanks_off(text);
    while (bytes_begins(text, "#")) text = after(text, 1);
    const uint8_t *end = text.size > 0 ? memchr(text.data, '\n', text.size) : NULL;
    text = blanks_off(end ? bytes_of(text.data, (size_t)(end - text.data)) : text);
    if (technical(text) || pattern_put(draft, text)) return;
    if (text.size > 8 * HEADLINE_BYTES) text.size = 8 * HEADLINE_BYTES;
    for (size_t at = 0; at < text.size; at++) {
        const struct bytes rest = after(text, at);
        const uint8_t *close = rest.data[0] == '[' ? memchr(rest.data, ']', rest.size) : NULL;
        const uint8_t *link_end = bytes_begins(rest, "](") ? memchr(rest.data, ')', rest.size) : NULL;
        if (link_end)
            at += (size_t)(link_end - rest.data);
        else if (bytes_begins(rest, "**"))
            at++;
        else if (rest.data[0] != '`' && !(close && bytes_begins(after(rest, (size_t)(close - rest.data)), "](")))
            buf_put_u8(&draft->text, rest.data[0]);
    }
    if (draft->text.size > 0) draft->most = HEADLINE_BYTES;
}

static struct bytes member(const struct draft *draft, const char *key) {
    struct bytes text = draft->root ? jsontree_string(&draft->tree, draft->root, key) : bytes_of(NULL, 0);
    if (text.size == 0 || blanks_off(text).size == 0) return bytes_of(NULL, 0);
    /* Invisible characters stay, so that a page can point them out. */
    while (text.data[0] <= ' ' && text.size > 1) text = after(text, 1);
    while (text.data[text.size - 1] == ' ' && text.size > 1) text.size--;
    return text;
}

/* Each of these writes nothing once the draft has a text. `keys` ends with null. */
static void words_try(struct draft *draft, const char *const *keys) {
    for (; *keys && draft->text.size == 0; keys++) {
        const struct bytes text = member(draft, *keys);
        if (!technical(text) && !pattern_put(draft, text)) buf_put(&draft->text, text);
    }
}

static void prose_try(struct draft *draft) {
    static const char *const keys[] = {"abstract", "description", "content", "explanation", "x_misp_comment"};
    for (size_t i = 0; i < countof(keys) && draft->text.size == 0; i++) headline_put(draft, member(draft, keys[i]));
}

static void values_try(struct draft *draft, const struct item *item) {
    if (draft->text.size == 0 && only_known_kinds(item)) observables_put(&draft->text, item, false);
    if (draft->text.size == 0) (void)pattern_put(draft, member(draft, "pattern"));
    words_try(draft, (const char *const[]){"value", "x_misp_value", "account_login", "display_name", "user_id", "subject", "path",
                                           "key", "command_line", "product", "about", NULL});
    if (draft->text.size == 0) observables_put(&draft->text, item, true);
}

/* "Indicator indicates malware": the ends' own titles are in other objects, which the reader may not be allowed to see. */
static void relationship_try(struct draft *draft) {
    struct title from, verb, to;
    const struct bytes source = stixid_type(member(draft, "source_ref")), target = stixid_type(member(draft, "target_ref"));
    if (draft->text.size > 0 || source.size == 0 || target.size == 0 || member(draft, "relationship_type").size == 0) return;
    title_of_type(&verb, member(draft, "relationship_type"));
    title_of_type(&to, target);
    verb.text[0] = (char)(verb.text[0] >= 'A' && verb.text[0] <= 'Z' ? verb.text[0] - 'A' + 'a' : verb.text[0]);
    to.text[0] = (char)(to.text[0] >= 'A' && to.text[0] <= 'Z' ? to.text[0] - 'A' + 'a' : to.text[0]);
    buf_put_format(&draft->text, "%s %s %s", title_of_type(&from, source), verb.text, to.text);
}

/* --- objects --- */

/* Is the object mainly a text that somebody wrote? Its values are then only what the text is about. */
static bool is_message(struct bytes type) {
    return bytes_begins(type, "x-comity-") || bytes_equal_text(type, "note") || bytes_equal_text(type, "opinion");
}

static void object_draft(struct draft *draft, const struct item *item) {
    struct jsonwalk_fault fault;
    struct inquiry inquiry;
    if (bytes_equal_text(item->type, INQUIRY_TYPE) && inquiry_read(&inquiry, item->text)) {
        headline_put(draft, inquiry.about_text);
        if (draft->text.size == 0) headline_put(draft, inquiry.text);
        return;
    }
    if (jsontree_add(&draft->tree, item->text, &draft->root, &fault) != OK ||
        jsontree_at(&draft->tree, draft->root)->kind != JSONTREE_OBJECT)
        draft->root = 0;
    words_try(draft, (const char *const[]){"name", NULL});
    if (is_message(item->type)) prose_try(draft);
    values_try(draft, item);
    prose_try(draft);
    relationship_try(draft);
    words_try(draft, (const char *const[]){"opinion", "city", "country", "region", NULL});
}

static const char *draft_finish(struct title *out, struct draft *draft, const struct item *item) {
    if (draft->text.size > 0 && !draft->text.failed)
        finish(out, bytes_of_buf(&draft->text), draft->most);
    else
        title_of_type(out, item->type);
    buf_free(&draft->text);
    return out->text;
}

const char *title_of(struct title *out, const struct item *item) {
    struct draft draft = {.most = TITLE_BYTES_MAX};
    if (jsontree_init(&draft.tree) == OK) {
        object_draft(&draft, item);
        jsontree_free(&draft.tree);
    }
    return draft_finish(out, &draft, item);
}

const char *title_of_unnamed(struct title *out, const struct item *item) {
    struct draft draft = {.most = TITLE_BYTES_MAX};
    if (is_message(item->type) || !only_known_kinds(item)) return title_of(out, item);
    observables_put(&draft.text, item, false);
    return draft_finish(out, &draft, item);
}
