/* values: lists the stored values for a client that searches its own data for them (`comity match`). Each request covers a few
   pages, and the client asks again. The client uses `search` to get the matching objects that it may see. */
#ifndef NODE_QUERY_VALUES_H
#define NODE_QUERY_VALUES_H

/* A request covers at least so many cursors. A reply that met damage tells no position, so the client goes on by this many. */
#define VALUES_CURSORS_MIN 4096

#endif
