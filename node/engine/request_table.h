/* request_table: makes the table `request_rows` of the core's or an application's requests. Include the file with the rows
   (node/control/requests.h), define REQUEST_ROWS as its name, and then include this file last. */
#include "node/engine/base/runtime/request.h"
#include "node/engine/operation/approval/approval.h"

#define SHOWS   REQUEST_SHOWS
#define CHANGES REQUEST_CHANGES
#define NAME    REQUEST_NAME
#define NAMES   REQUEST_NAMES
#define READERS (BY_LOGIN | BY_TOKEN | BY_CLIENT | BY_HOOK)

#define NEEDS(right)         ((uint64_t)RIGHT_##right << REQUEST_RIGHT_SHIFT)
#define NEEDS_TO_READ(right) (NEEDS(right) | REQUEST_TO_READ)
#define READS_CASES          (NEEDS_TO_READ(RECORDS) | REQUEST_OR_CASES)
#define OWN_ROW              REQUEST_OWN_ROW
#define OWN_ACCOUNT          REQUEST_OWN_ACCOUNT

#define DESTROYS    REQUEST_DESTROYS
#define MAY_DESTROY REQUEST_MAY_DESTROY
#define CORRECTS    REQUEST_CORRECTS
#define WIDENS      REQUEST_WIDENS
#define DISCLOSES   REQUEST_DISCLOSES
#define SIGNS       REQUEST_SIGNS
#define CLOSES      REQUEST_CLOSES
#define OF_CASE     REQUEST_OF_CASE
#define FREE_TEXT   REQUEST_FREE_TEXT

#define OF_PERSONS      REQUEST_OF_PERSONS
#define LISTS_ALL       REQUEST_LISTS_ALL
#define GIVES_REASON    REQUEST_GIVES_REASON
#define IF_STOLEN(fate) REQUEST_THEFT_##fate

#define SECOND(whether, reads, by, ...)                                                                                            \
    .approval = &(const struct approval) { .when = whether, .shows = reads, .seen = by, __VA_ARGS__ }

#define ANY          NULL
#define TABLE(table) table##_schema

#define REQUEST(number, type, name, ...) ROW(FRAME_##type, NULL, name, __VA_ARGS__)
#define VERBS(number, type)
#define VERB(type, verb, name, ...) ROW(FRAME_##type, verb, name, __VA_ARGS__)

/* No row can leave a guard out. */
#define ROW(type, verb, name, body, roles, flags, function, ...)                                                                   \
    static_assert(!((flags) & (DESTROYS | MAY_DESTROY | SIGNS | CLOSES)) || sizeof #__VA_ARGS__ > 1,                               \
                  name " may have to wait for a second person: end its row with SECOND(...)");                                     \
    static_assert(!((flags) & (CHANGES | OWN_ROW | REQUEST_EFFECTS)) || ((flags)&REQUEST_THEFT),                                   \
                  name " changes something: say with IF_STOLEN(...) what a theft does to that");
#include REQUEST_ROWS
#undef ROW

#define ROW(type, verb, name, body, roles, flags, function, ...)                                                                   \
    {type, verb, name, body, roles, flags, .answer = function, __VA_ARGS__},
static const struct request request_rows[] = {
#include REQUEST_ROWS
    {0},
};
