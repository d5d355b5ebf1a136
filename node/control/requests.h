/* requests: every request that the engine answers on its control socket. Each file requests_SUBJECT.h covers one subject and has
   two parts: first its rows, which a file reads by defining REQUEST, VERBS and VERB; then the bodies and answers of these rows,
   which a plain #include declares. A new request therefore touches one of these files, and the engine's folder that has its
   function.

       REQUEST(number, type, name, body, roles, flags, function)
       VERBS(number, type)                                        one type for several requests, whose bodies begin with a word or a
                                                                  number:
       VERB(type, verb, name, body, roles, flags, function)

   number    the frame type FRAME_<type> (node/control/frame.h): a new one is the next free number from 156 to 255. A number never
             changes its meaning.
   name      appears in the log and in the ledger
   body      TABLE(T): the engine decodes a struct T (gossip/codec/schema.h; node/control/bodies.h has the common ones). ANY: the
             function checks it.
   roles     enum principal_role; flags: enum request_flags (node/engine/base/runtime/request.h)
   effects   among the flags: DESTROYS, MAY_DESTROY, CORRECTS, WIDENS, DISCLOSES, SIGNS, CLOSES. Every request declares what it can
             do. The ledger, `two_persons` and the origins of grants hang on that (node/engine/base/runtime/acting.h).
   NEEDS(X)  among the flags: a console user needs RIGHT_X (node/access/user_rights.h) and a second factor. NEEDS_TO_READ(X): only
             the right. The server checks both; the function only has to keep to the user's label and groups. BY_API needs the
             right too, and RIGHT_QUERY. READS_CASES: `records`, or else `cases`, which shows only incidents.

   IF_STOLEN(UNDONE, LISTED or HARMLESS)   among the flags of a request that changes something: what `node revoke --stolen` does to
             its effect. tests/world/test_stolen_requests.c makes each request of the first two kinds, and checks that.
   SECOND(when, shows, seen)   behind the function of a request that destroys, signs or closes: whether it waits for a second
             person, what that person reads, and who may see it waiting (node/engine/operation/approval/approval.h).

   The comment on a row gives its reply. Frames named ANSWER_... come first; an array [...] or a struct is the body of the
   ANSWER_DONE frame that ends every reply. An ANSWER_ERROR (told_error) may end it at any point. "A document" means one
   ANSWER_DOCUMENT, a map with string keys, and an empty ANSWER_DONE. In a set of labels or output channels, bit n is enum tlp n or
   enum policy_exit n.

   rights_good in node/engine/server.c enforces roles and rights; tests/unit/node/engine/test_requests.c lists each role's
   requests. */
#include "node/control/requests_api.h"
#include "node/control/requests_evidence.h"
#include "node/control/requests_fetcher.h"
#include "node/control/requests_guards.h"
#include "node/control/requests_ledger.h"
#include "node/control/requests_login.h"
#include "node/control/requests_node.h"
#include "node/control/requests_objects.h"
#include "node/control/requests_privacy.h"
#include "node/control/requests_processes.h"
#include "node/control/requests_publications.h"
#include "node/control/requests_publish.h"
#include "node/control/requests_reach.h"
#include "node/control/requests_records.h"
#include "node/control/requests_rules.h"
#include "node/control/requests_sharing.h"
#include "node/control/requests_tags.h"
#include "node/control/requests_users.h"
#include "node/control/requests_wholes.h"
