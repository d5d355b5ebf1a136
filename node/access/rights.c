#include "node/access/rights.h"

#include "node/access/clients.h"
#include "node/access/users.h"

#include <string.h>
#include <strings.h>

#define COLUMNS_MAX 9

/* How two values of a field in an access file are compared, to tell which grants more. */
enum order {
    ORDER_END,
    ORDER_IDENTITY, /* the field identifies who gets access, so any change grants access to somebody new */
    ORDER_SECRET,   /* a credential: any new value admits whoever knows it; "-" admits nobody */
    ORDER_LINK,     /* a one-time login link: its holder can set the user's passphrase, at any node */
    ORDER_LABEL,
    ORDER_ROLE,
    ORDER_NUMBER,
    ORDER_EXPIRY, /* an expiry time: later grants more, and 0 means never */
    ORDER_LETTERS,
    ORDER_NAMES, /* a comma-separated list of names; "*" is all names, "-" is none */
    /* a comma-separated list of the collections that may be read; it is compared like ORDER_NAMES, except that "all" includes the
       collection of each TLP label */
    ORDER_COLLECTIONS,
    ORDER_SUBSCRIPTIONS, /* of a live client: like ORDER_NAMES, but "all" includes nothing that is given by name (clients.h) */
    ORDER_NONE,          /* the field grants nothing, and is never taken back */
};

struct column {
    enum order order;
    /* the name under which this field of an access file's line is shown when a grant is described to a person; null: the field is
       not shown */
    const char *heading;
};

static const struct column columns[ACCESS_FILE_END][COLUMNS_MAX + 1] = {
    [ACCESS_TOKENS] = {{ORDER_IDENTITY, NULL},
                       {ORDER_IDENTITY, NULL},
                       {ORDER_LABEL, "up to"},
                       {ORDER_LETTERS, "rights"},
                       {ORDER_EXPIRY, NULL},
                       {ORDER_NUMBER, NULL},
                       {ORDER_COLLECTIONS, "collections"},
                       {ORDER_NAMES, "publishes to"},
                       {ORDER_IDENTITY, NULL}},
    [ACCESS_CONSTITUENTS] = {{ORDER_IDENTITY, NULL},
                             {ORDER_IDENTITY, NULL},
                             {ORDER_LABEL, "up to"},
                             {ORDER_IDENTITY, NULL},
                             {ORDER_EXPIRY, NULL},
                             {ORDER_NUMBER, NULL},
                             {ORDER_COLLECTIONS, NULL},
                             {ORDER_NAMES, "findings about"},
                             {ORDER_IDENTITY, NULL}},
    [ACCESS_GUESTS] = {{ORDER_IDENTITY, NULL},
                       {ORDER_IDENTITY, NULL},
                       {ORDER_SECRET, "a key"},
                       {ORDER_LABEL, "up to"},
                       {ORDER_LETTERS, "rights"},
                       {ORDER_NONE, NULL},
                       {ORDER_NONE, NULL}},
    [ACCESS_CLIENTS] = {{ORDER_IDENTITY, NULL},
                        {ORDER_IDENTITY, NULL},
                        {ORDER_LABEL, "up to"},
                        {ORDER_EXPIRY, NULL},
                        {ORDER_SUBSCRIPTIONS, "subscriptions"}},
    [ACCESS_USERS] = {{ORDER_IDENTITY, NULL},
                      {ORDER_ROLE, "role"},
                      {ORDER_LABEL, "up to"},
                      {ORDER_COLLECTIONS, "collections"},
                      {ORDER_IDENTITY, NULL},
                      {ORDER_IDENTITY, NULL},
                      {ORDER_SECRET, "a passphrase"},
                      {ORDER_LINK, "a link"},
                      {ORDER_NUMBER, NULL}},
    [ACCESS_RIGHTS] = {{ORDER_NONE, NULL}, {ORDER_NONE, NULL}, {ORDER_NAMES, "may"}, {ORDER_NONE, NULL}},
};

bool rights_label_parse(enum tlp *out, struct bytes text) {
    return tlp_parse(out, text) && *out >= TLP_CLEAR && *out <= TLP_AMBER_STRICT;
}

unsigned rights_labels(enum tlp label_max) { return (1u << (label_max + 1)) - (1u << TLP_CLEAR); }

/* One field of an access line: as it is now, and before and after the change that is being undone. */
struct versions {
    struct bytes now, before, after;
    bool link_made;  /* the change being undone gave the user a new one-time login link */
    bool line_stays; /* the line is kept even if its list of names becomes empty */
};

/* Compares two hexadecimal secrets, ignoring case, because a node that rewrites the access file changes upper case to lower
   case. */
static bool same_secret(struct bytes one, struct bytes other) {
    return one.size == other.size &&
           (one.size == 0 || strncasecmp((const char *)one.data, (const char *)other.data, one.size) == 0);
}

static bool link_made(enum access_file file, struct bytes before, struct bytes after) {
    for (const struct column *column = columns[file]; column->order != ORDER_END; column++) {
        const struct bytes earlier = fields_split(&before, '\t');
        const struct bytes later = fields_split(&after, '\t');
        if (column->order == ORDER_LINK) return !same_secret(earlier, later) && !bytes_equal_text(later, "-");
    }
    return false;
}

/* Converts one field of a token's or user's rights (a label, role, number or expiry time) to a number that is higher the more
   access the field grants. An unparsable value ranks highest. */
static uint64_t rank(enum order order, struct bytes text) {
    enum tlp label;
    enum user_role role;
    uint64_t number;
    if (order == ORDER_LABEL) return rights_label_parse(&label, text) ? label : UINT64_MAX;
    if (order == ORDER_ROLE) return user_role_parse(&role, text) ? role : UINT64_MAX;
    if (!fields_number(&number, text, UINT64_MAX)) return UINT64_MAX;
    return order == ORDER_EXPIRY && number == 0 ? UINT64_MAX : number;
}

static bool includes(enum order order, struct bytes list, struct bytes name) {
    const bool by_name = order == ORDER_SUBSCRIPTIONS && live_gets_named(name) != 0;
    if ((bytes_equal_text(list, "*") && !by_name) || bytes_equal_text(name, "-")) return true;
    const bool of_label = order == ORDER_COLLECTIONS && name.size > 1 && !memchr(name.data, ':', name.size);
    while (list.size > 0) {
        const struct bytes one = fields_split(&list, ',');
        if (bytes_equal(one, name) || (of_label && bytes_equal_text(one, "all"))) return true;
        if (order == ORDER_SUBSCRIPTIONS && !by_name && bytes_equal_text(one, LIVE_ALL)) return true;
    }
    return false;
}

static bool includes_each(enum order order, struct bytes list, struct bytes names) {
    while (names.size > 0)
        if (!includes(order, list, fields_split(&names, ','))) return false;
    return true;
}

/* Appends the names that both lists include. */
static void names_common(struct buf *out, enum order order, struct bytes one, struct bytes other) {
    const size_t start = out->size;
    const struct bytes lists[] = {one, other};
    for (size_t i = 0; i < 2; i++) {
        for (struct bytes rest = lists[i]; rest.size > 0;) {
            const struct bytes name = fields_split(&rest, ',');
            const struct bytes taken = bytes_of(out->data ? out->data + start : NULL, out->size - start);
            if (!includes(order, lists[1 - i], name) || includes(order, taken, name)) continue;
            if (taken.size > 0) buf_put_text(out, ",");
            buf_put(out, name);
        }
    }
}

static bool has_letter(struct bytes text, uint8_t letter) { return text.size > 0 && memchr(text.data, letter, text.size); }

/* Undoes a grant in one field of an access line: appends the field's present value without the rights that the granting change
   added. Returns false if the whole line has to be removed. */
static bool field_take_back(struct buf *out, enum order order, const struct versions *field) {
    const size_t start = out->size;
    const bool changed = !bytes_equal(field->before, field->after);
    struct bytes kept = field->now;
    switch (order) {
    case ORDER_NONE: break;
    case ORDER_END:
    case ORDER_IDENTITY:
        if (changed) return false;
        break;
    case ORDER_SECRET:
    case ORDER_LINK:
        /* When a change to a secret or login link is taken back, clear the credential instead of restoring the earlier one, which
           may have been replaced because it had leaked. */
        if (same_secret(field->now, field->after) ? changed : order == ORDER_SECRET && field->link_made) kept = bytes_of_text("-");
        break;
    case ORDER_LABEL:
    case ORDER_ROLE:
    case ORDER_NUMBER:
    case ORDER_EXPIRY:
        if (rank(order, field->after) > rank(order, field->before) && rank(order, field->now) > rank(order, field->before))
            kept = field->before;
        break;
    case ORDER_LETTERS:
        for (size_t i = 0; i < kept.size; i++)
            if (has_letter(field->before, kept.data[i]) || !has_letter(field->after, kept.data[i])) buf_put_u8(out, kept.data[i]);
        return true;
    case ORDER_NAMES:
    case ORDER_COLLECTIONS:
    case ORDER_SUBSCRIPTIONS:
        if (includes_each(order, field->before, field->after) || includes_each(order, field->before, field->now)) break;
        names_common(out, order, field->now, field->before);
        if (out->size > start || !(field->line_stays || bytes_equal_text(field->before, "-"))) return out->size > start;
        kept = bytes_of_text("-");
        break;
    }
    buf_put(out, kept);
    return true;
}

void rights_take_back(struct buf *out, enum access_file file, struct bytes now, struct bytes before, struct bytes after) {
    const size_t start = out->size;
    /* A user without a line of rights has none, and so has the user of a line that was written for an earlier account. */
    if (file == ACCESS_RIGHTS && !bytes_equal(access_key(before, 2), access_key(after, 2))) before = bytes_of_text("-\t-\t-\t-");
    if (after.size == 0) buf_put(out, now);
    if (after.size == 0 || before.size == 0) return;
    struct versions field = {.link_made = link_made(file, before, after), .line_stays = file == ACCESS_RIGHTS};
    for (const struct column *column = columns[file]; column->order != ORDER_END && now.size > 0; column++) {
        field.now = fields_split(&now, '\t');
        field.before = fields_split(&before, '\t');
        field.after = fields_split(&after, '\t');
        if (column > columns[file]) buf_put_text(out, "\t");
        if (field_take_back(out, column->order, &field)) continue;
        out->size = start;
        return;
    }
    /* The current line lacks the optional last field, a token's client certificate. If the change being undone removed that field,
       the token would work without a certificate, so drop the line. */
    if (before.size > 0 && after.size == 0) out->size = start;
}

void rights_describe(struct buf *out, enum access_file file, struct bytes line) {
    const char *separator = "";
    for (const struct column *column = columns[file]; column->order != ORDER_END && line.size > 0; column++) {
        const struct bytes field = fields_split(&line, '\t');
        if (!column->heading || bytes_equal_text(field, "-")) continue;
        buf_put_format(out, "%s%s", separator, column->heading);
        separator = ", ";
        if (column->order == ORDER_SECRET || column->order == ORDER_LINK) continue;
        buf_put_text(out, " ");
        buf_put(out, field);
    }
}
