/* title: what people call an object, on every page and in every command. Pure.

   An indicator with the pattern [domain-name:value = 'evil.example'] and no name is called "evil.example". The title is the first
   of these that the object has: its name; the first line of a note, alert, task or request; its values; the first line of its
   description; its type in words. A pattern, an id or a UUID is never a title. */
#ifndef NODE_TITLE_H
#define NODE_TITLE_H

#include "gossip/records/item.h"

#define TITLE_BYTES_MAX 240

struct title {
    char text[TITLE_BYTES_MAX + sizeof "…"]; /* one line of valid UTF-8, never empty; ends with "…" if it was cut */
};

/* Fills `out` and returns its text. Without memory, the title is the object's type in words. */
const char *title_of(struct title *out, const struct item *item);
/* The same for an object of which the caller knows that it has no member `name`. Most indicators then need not be parsed. */
const char *title_of_unnamed(struct title *out, const struct item *item);
/* A type in words: "Task" for x-comity-task, "Attack pattern" for attack-pattern. */
const char *title_of_type(struct title *out, struct bytes type);

/* For use as an argument: the text lives until the end of the enclosing block. */
#define TITLE_OF(item) title_of(&(struct title){""}, item)

#endif
