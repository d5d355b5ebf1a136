#include "node/formats/json/jsonpick.h"

#include "node/base/contains.h"
#include "node/formats/json/jsonwalk.h"

#include <string.h>

struct pick {
    /* The next fields say what to do with the JSON member that is searched for: compare it with a string, or copy its string. */
    const char *wanted; /* the string that the wanted JSON member's value is compared with; null: no comparison is made */
    bool (*fits)(struct bytes string); /* the same by a function */
    uint8_t *room; /* buffer that receives the string value of the JSON member that is searched for; may be null */
    size_t room_bytes;
    /* If `members` is not null, the path leads to an object, and these are wanted of it. `member`: the one whose value is next. */
    struct jsonpick_member *members, *member;
    size_t member_count;
    /* The next fields track the parser's position in the JSON text, relative to the path of the wanted member. */
    /* the rest of the path to the wanted JSON member: the keys that the parser has not reached yet; null: it has reached all */
    const char *rest;
    size_t depth;   /* number of open objects and lists */
    size_t entered; /* number of the currently open JSON objects and lists that lie on the path to the wanted member */
    bool next;      /* the next JSON value that the parser reports is on the path to the wanted member */
    bool in_list;   /* the JSON member that is searched for is a list, and the parser is now inside that list */
    /* the parser has left the JSON object that could hold the wanted member; keys are unique, so the member cannot come later */
    bool left;
    /* The result: whether the member exists, whether its value is `true`, and whether it is or contains the wanted string. */
    bool exists, is_true, has;
    size_t size; /* size of the JSON member's string value, as copied into the caller's buffer `room` */
};

/* Called at the start of each JSON value. Returns true if the value is that of the wanted member, the one at the path that is
   searched for. */
static bool value_begin(struct pick *pick) {
    const bool member = pick->next && !pick->rest;
    pick->left |= pick->next;
    pick->next = false;
    pick->member = NULL;
    pick->exists |= member;
    return member;
}

static void on_open(void *context, bool object) {
    struct pick *pick = context;
    if (object && pick->next && (pick->rest || pick->members)) {
        pick->entered++;
        pick->next = false;
    } else if (value_begin(pick)) {
        pick->in_list = !object;
    }
    pick->depth++;
}

static void on_close(void *context, bool object) {
    struct pick *pick = context;
    (void)object;
    pick->left |= pick->depth == pick->entered;
    if (--pick->depth == pick->entered) pick->in_list = false;
}

static void on_key(void *context, struct bytes key) {
    struct pick *pick = context;
    if (pick->left || pick->depth != pick->entered) return;
    if (!pick->rest) {
        for (size_t i = 0; i < pick->member_count; i++)
            if (bytes_equal_text(key, pick->members[i].key)) pick->member = &pick->members[i];
        return;
    }
    const size_t size = strcspn(pick->rest, ".");
    pick->next = bytes_equal(key, bytes_of(pick->rest, size));
    if (pick->next) pick->rest = pick->rest[size] ? pick->rest + size + 1 : NULL;
}

/* Returns the size that was copied: all or nothing. */
static size_t string_copy(uint8_t *room, size_t room_bytes, struct bytes value) {
    if (value.size == 0 || value.size > room_bytes) return 0;
    memcpy(room, value.data, value.size);
    return value.size;
}

static void on_string(void *context, struct bytes value) {
    struct pick *pick = context;
    if (pick->member) pick->member->string.size = string_copy(pick->member->room, pick->member->room_bytes, value);
    const bool member = value_begin(pick), element = pick->in_list && pick->depth == pick->entered + 1;
    if (pick->wanted && (member || element)) pick->has |= bytes_equal_text(value, pick->wanted);
    if (pick->fits && (member || element)) pick->has |= pick->fits(value);
    if (member) pick->size = string_copy(pick->room, pick->room_bytes, value);
}

static void on_scalar(void *context, enum jsonwalk_scalar scalar, struct bytes number) {
    struct pick *pick = context;
    (void)number;
    if (value_begin(pick)) pick->is_true = scalar == JSONWALK_TRUE;
}

/* Most texts have no backslash at all, which memchr finds out fastest. */
static bool has_escape(struct bytes text) { return memchr(text.data, '\\', text.size) && bytes_contain_text(text, "\\u"); }

/* A quick check that saves parsing most texts: false if the JSON text cannot contain the string. JSON writes letters, digits, '_'
   and '-' literally or as \u escapes. Other strings have more spellings, so the result for them is true. */
static bool may_contain(struct bytes text, const char *string, size_t size) {
    for (const char *at = string; at < string + size; at++)
        if (!(*at >= 'a' && *at <= 'z') && !(*at >= '0' && *at <= '9') && *at != '_' && *at != '-') return true;
    return bytes_contain(text, bytes_of(string, size)) || has_escape(text);
}

bool jsonpick_may_have(struct bytes text, struct bytes part) {
    bool escapable = false; /* JSON has a short escape for one of its bytes */
    for (size_t i = 0; i < part.size; i++) escapable |= part.data[i] < ' ' || strchr("\"\\/", part.data[i]);
    if (text.size == 0) return false;
    return escapable ? memchr(text.data, '\\', text.size) || bytes_contain_any_case(text, part)
                     : has_escape(text) || bytes_contain_any_case(text, part);
}

static bool pick_run(struct pick *pick, struct bytes text, const char *path) {
    static const struct jsonwalk_events events = {on_open, on_close, on_key, on_string, on_scalar};
    struct jsonwalk_fault fault;
    if (text.size == 0 || (pick->wanted && !may_contain(text, pick->wanted, strlen(pick->wanted)))) return false;
    for (const char *key = path; *key; key += *key == '.') {
        const size_t size = strcspn(key, ".");
        if (!may_contain(text, key, size)) return false;
        key += size;
    }
    pick->rest = path;
    pick->next = true;
    struct jsonwalk *walk = jsonwalk_new(&events);
    const bool valid = walk && jsonwalk_run(walk, text, pick, &fault) == OK;
    jsonwalk_free(walk);
    return valid;
}

struct bytes jsonpick_string(struct bytes text, const char *path, uint8_t *room, size_t room_bytes) {
    struct pick pick = {.room_bytes = room_bytes};
    pick.room = room;
    return bytes_of(room, pick_run(&pick, text, path) ? pick.size : 0);
}

void jsonpick_strings(struct bytes text, const char *path, struct jsonpick_member *members, size_t count) {
    struct pick pick = {.members = members, .member_count = count};
    for (size_t i = 0; i < count; i++) members[i].string = bytes_of(members[i].room, 0);
    const bool valid = pick_run(&pick, text, path);
    for (size_t i = 0; i < count && !valid; i++) members[i].string.size = 0;
}

bool jsonpick_has(struct bytes text, const char *path, const char *string) {
    struct pick pick = {.wanted = string};
    return pick_run(&pick, text, path) && pick.has;
}

bool jsonpick_any(struct bytes text, const char *path, bool (*fits)(struct bytes string)) {
    struct pick pick = {.fits = fits};
    return pick_run(&pick, text, path) && pick.has;
}

bool jsonpick_true(struct bytes text, const char *path) {
    struct pick pick = {0};
    return pick_run(&pick, text, path) && pick.is_true;
}

bool jsonpick_exists(struct bytes text, const char *path) {
    struct pick pick = {0};
    return pick_run(&pick, text, path) && pick.exists;
}
