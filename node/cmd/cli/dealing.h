/* dealing: options that commands about other agencies share. */
#ifndef NODE_DEALING_H
#define NODE_DEALING_H

#include "gossip/codec/pack.h"
#include "gossip/records/item.h"
#include "gossip/codec/schema.h"
#include "node/cmd/cli/client.h"

/* An option's value; null without it. */
struct bytes dealing_value(const struct invocation *invocation, const char *option);
/* A moment to come; 0 without the option. Of a day its first moment, or (until) its end. Says what is wrong with it. */
enum outcome dealing_moment(const struct invocation *invocation, const char *option, bool until, uint64_t *out_ms) MUST_USE;
/* A word: its number, from 1 on. Without the option `out` stays, and must not be 0. Says which words are valid. */
typedef const char *dealing_name(uint64_t number); /* null: there is none */
enum outcome dealing_word(const struct invocation *invocation, const char *option, dealing_name *name, uint64_t *out) MUST_USE;
/* A label; without the option `out` stays. */
enum outcome dealing_label(const struct invocation *invocation, const char *option, enum tlp *out) MUST_USE;
/* Appends the names of a comma-separated list as an array; null: an empty one. Says what is wrong with it. */
enum outcome dealing_names(const struct invocation *invocation, const char *option, const char *list, struct buf *out) MUST_USE;
/* Such an array as a record has it. */
struct schema_list dealing_list(const struct buf *names);

/* As client_print, with the command's own arguments as the body: [str...]. */
enum outcome dealing_print(const struct invocation *invocation, enum frame_type type, client_words *words) MUST_USE;

#endif
