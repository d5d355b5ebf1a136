/* refang: undoes defanging, by which people keep others from following a value by accident: hxxp://evil[.]example. Pure. */
#ifndef NODE_REFANG_H
#define NODE_REFANG_H

#include "node/formats/text/arena.h"

/* Undoes these forms of defanging: hxxp, h**p, h[tt]p, [hxxp://], meow://; [.] (.) {.} [dot], also with blanks around, [. and \.;
   [:] [::] [://] [/] [@] [at] (at); http:\\name\path. Returns `text` itself where there is nothing to undo. */
struct bytes observable_refang(struct bytes text, struct arena *arena);

/* If `text` begins with a defanged separator that may have spaces around it, such as " [dot] " in "evil [dot] example", returns its
   size including those spaces; otherwise 0. */
size_t observable_spaced_fang_size(struct bytes text);

#endif
