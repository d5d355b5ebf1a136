/* yara_child: the sandboxed process that loads libyara, and asks it what a file of rules really defines. yara_text.c may read a
   partner's text otherwise than YARA does; only YARA's reading counts at the sensor. */
#ifndef NODE_YARA_CHILD_H
#define NODE_YARA_CHILD_H

#include "node/formats/rules/ruleset.h"

/* Before a child is forked: declares an external variable as `yara -d` does, "NAME=VALUE", or "NAME" for a text. `definition` is
   borrowed. Returns what is wrong with it; null: nothing. */
const char *yara_child_declare(const char *definition);

/* Enters the sandbox, loads the library and writes an empty line to `output`; or exits as confined.h says. */
void yara_child_begin(int output);
/* Writes a line: empty if the set's file compiles, defines exactly the rules that its entries name, and has no global one;
   otherwise the reason. A compiler that hangs ends the process. */
void yara_child_judge(const struct ruleset *set);

#endif
