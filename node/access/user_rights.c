#include "node/access/user_rights.h"

#include "gossip/codec/pack.h"
#include "node/access/users.h"

#include <stdio.h>
#include <string.h>

#define NONE      "-"
#define EVERYBODY "*"

/* --- rights --- */

static const char *const names[] = {"records",  "share",   "requests", "decide",      "evidence", "groups", "pin",
                                    "accounts", "confirm", "cases",    "hold",        "pass-on",  "join",   "amend",
                                    "privacy",  "suspend", "policy",   "case-export", "tags",     "ask",    "constituents",
                                    "routes",   "grounds", "query",    "findings",    "tables",   "advise", "sign"};
#define NAME_COUNT countof(names)
static_assert((RIGHTS_ALL | RIGHTS_TOKEN) == (1u << NAME_COUNT) - 1, "each right has a name");

const char *user_right_name(enum user_right right) {
    for (size_t i = 0; i < NAME_COUNT; i++)
        if (right == 1u << i) return names[i];
    return "unknown";
}

/* Returns 0 for a name that is none of these rights. */
static unsigned right_named(struct bytes name, unsigned known) {
    for (size_t i = 0; i < NAME_COUNT; i++)
        if (bytes_equal_text(name, names[i])) return 1u << i & known;
    return 0;
}

bool user_rights_parse(unsigned *out, struct bytes text) {
    *out = 0;
    if (bytes_equal_text(text, "none")) return true;
    do {
        const struct bytes name = fields_split(&text, ',');
        const unsigned rights = bytes_equal_text(name, "act") ? RIGHTS_ACT : right_named(name, RIGHTS_ALL);
        if (rights == 0) return false;
        *out |= rights;
    } while (text.size > 0);
    return true;
}

bool user_rights_parse_token(unsigned *out, struct bytes text) {
    *out = 0;
    do {
        const struct bytes name = fields_split(&text, ',');
        unsigned rights = right_named(name, RIGHTS_TOKEN);
        if (rights == 0 && !user_rights_parse(&rights, name)) return false;
        *out |= rights;
    } while (text.size > 0);
    return (*out & ~(unsigned)RIGHTS_TOKEN) == 0;
}

uint32_t user_rights_pack(struct buf *out, unsigned rights) {
    uint32_t count = 0;
    for (size_t i = 0; i < NAME_COUNT; i++) {
        if (((rights & RIGHTS_ALL) >> i & 1) == 0) continue;
        pack_write_str(out, bytes_of_text(names[i]));
        count++;
    }
    return count;
}

void user_rights_text(struct buf *out, unsigned rights) {
    const char *separator = "";
    if (rights == 0) buf_put_text(out, "none");
    for (size_t i = 0; i < NAME_COUNT; i++) {
        if ((rights >> i & 1) == 0) continue;
        buf_put_format(out, "%s%s", separator, names[i]);
        separator = ",";
    }
}

/* --- the file --- */

static bool line_read(struct users *users, struct bytes line) {
    struct user *user = users_of_name(users, fields_split(&line, '\t'));
    const struct bytes digits = fields_split(&line, '\t');
    struct bytes rights = fields_split(&line, '\t');
    const struct bytes persons = fields_split(&line, '\t');
    uint8_t salt[USERS_SALT_BYTES];
    if (!hex_decode(salt, sizeof salt, digits) || rights.size == 0) return false;
    if (persons.size == 0 || persons.size >= USER_SET_UP_BY_BYTES || memchr(persons.data, 0, persons.size)) return false;
    if (!user || memcmp(user->salt, salt, sizeof salt) != 0) return true;
    user->rights = 0;
    while (rights.size > 0) user->rights |= right_named(fields_split(&rights, ','), RIGHTS_ALL);
    const int size = bytes_equal_text(persons, NONE) ? 0 : (int)persons.size;
    snprintf(user->set_up_by, sizeof user->set_up_by, "%.*s", size, (const char *)persons.data);
    return true;
}

bool user_rights_read(struct users *users, struct bytes file, size_t *line) {
    struct bytes text;
    bool good = true;
    *line = 0;
    while (good && fields_line(&text, &file, line)) good = line_read(users, text);
    for (size_t i = 0; !good && i < users->count; i++) users->items[i].rights = 0;
    return good;
}

void user_rights_write(struct buf *out, const struct users *users) {
    for (size_t i = 0; i < users->count; i++) {
        const struct user *user = &users->items[i];
        char salt[2 * USERS_SALT_BYTES + 1];
        if (user->rights == 0 && !user->set_up_by[0]) continue;
        hex_encode(salt, bytes_of(user->salt, sizeof user->salt));
        buf_put_format(out, "%s\t%s\t%s", user->name, salt, user->rights == 0 ? NONE : "");
        if (user->rights != 0) user_rights_text(out, user->rights);
        buf_put_format(out, "\t%s\n", user->set_up_by[0] ? user->set_up_by : NONE);
    }
}

/* --- who set up an account --- */

bool user_set_up_by(const struct user *user, struct bytes person) {
    for (struct bytes rest = bytes_of_text(user->set_up_by); rest.size > 0;) {
        const struct bytes one = fields_split(&rest, ',');
        if (bytes_equal(one, person) || bytes_equal_text(one, EVERYBODY)) return true;
    }
    return false;
}

static void person_add(struct user *user, struct bytes person) {
    const size_t size = strlen(user->set_up_by);
    if (user_set_up_by(user, person)) return;
    if (size + 1 + person.size < sizeof user->set_up_by)
        snprintf(user->set_up_by + size, sizeof user->set_up_by - size, "%s%.*s", size > 0 ? "," : "", (int)person.size,
                 (const char *)person.data);
    else
        memcpy(user->set_up_by, EVERYBODY, sizeof EVERYBODY);
}

void user_set_up_note(struct user *user, const char *person, const struct user *own) {
    if (own == user) return;
    person_add(user, bytes_of_text(person));
    for (struct bytes rest = bytes_of_text(own ? own->set_up_by : ""); rest.size > 0;) person_add(user, fields_split(&rest, ','));
}
