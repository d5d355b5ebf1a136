/* request_names: declares the frame types and the answering functions of an application's requests. Define REQUEST_ROWS as the name
   of the file with its rows (requests.h), and then include this file. */
#include "node/control/frame.h"

struct client;
struct engine;

#define REQUEST(number, type, ...) VERBS(number, type) VERB(type, "", __VA_ARGS__)
#define VERBS(number, type)        [[maybe_unused]] constexpr enum frame_type FRAME_##type = (enum frame_type)number;
#define VERB(type, verb, name, body, roles, flags, function, ...)                                                                  \
    enum err function(struct engine *engine, struct client *client, const struct frame *frame);
#include REQUEST_ROWS
#undef REQUEST
#undef VERBS
#undef VERB
#undef REQUEST_ROWS
