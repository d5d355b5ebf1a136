/* Histories that needed no cure: their outcome is a stated limit, or the model or the driver was wrong. */
#include "tests/world/histories/known.h"

#include <stdcountof.h>

/* clang-format off */
const struct known allowed_histories[] = {
    {"`only-node`: readers keep what their author has lost after 75 days",
     "backup b1; publish b1 o0 green ad plain; days 76; lose b1; restore b1; erase b1 o0 newest", false},
    {"`only-node`: a second restore from one backup loses the rest of a partly recalled block",
     "backup b1; publish b1 o12 amber acd plain; lose b1; restore b1; publish b1 o1 green all retained; lose b1; "
     "restore b1; publish b1 o2 green a revoked", false},
    {"`passed-on`: a restored admin takes a copy for new",
     "group b1 hidden; admit b1 a; settle; backup b1; publish a1 o0 green group plain; days 1; admit b1 c; revoke a1; "
     "lose b1", false},
    {"`passed-on`: the admin takes a part that stays for new",
     "group b1 hidden; admit b1 a; settle; publish a1 o0 green d plain; resend a1 o0 group newest; days 1; admit b1 c; "
     "settle; withdraw a1 o0", false},
    {"`passed-on`: a member's unchanged object goes no further",
     "group a1 hidden; admit a1 b; settle; publish b1 o0 green group plain; settle; admit a1 c; settle; "
     "resend b1 o0 group newest", false},
    {"`unpinned`: a share that waits is dropped",
     "publish a1 o0 green b plain; settle; stop b1; start b1; share b1 o0 c; unpin b1 c", false},
    {"`only-node`: --again is forgotten",
     "publish c1 o0 green ab plain; backup c1; recall c1 o0 id; resend c1 o0 a again; lose c1; restore c1", false},
    {"`only-node`: a reader's erasure takes the last payload",
     "backup c1; publish c1 o01 red b plain; settle; erase b1 o0 newest; lose c1", false},
    {"model: a value from another node is a new version",
     "publish a1 o01 green b list; settle; erase b1 o0 first; settle; resend a2 o0 bc newest; resend a2 o1 c newest; "
     "recall a1 o1 value", false},
    {"model: the earlier form of a tie is still history",
     "group a1 history; admit a1 b; admit a1 c; settle; publish b1 o01 amber group plain; settle; "
     "publish b1 o01 green c tied; settle; correct b1 o1; admit a1 d", false},
    {"model: the backup's outbox counts as published later",
     "stop c1; start c1; publish c1 o01 green ab plain; backup c1; settle; recall c1 o0 id; recall c1 o1 id; lose c1", false},
    {"model: shares cross a correction and --again",
     "publish a1 o01 green b plain; settle; publish a1 o0 green b value; correct a1 o0; share b1 o0 c; settle; "
     "recall a1 o1 id; resend a1 o1 c again; share b1 o1 d", false},
    {"model: a sibling has not heard of --again",
     "publish a1 o0 green b plain; recall a1 o0 id; settle; resend a1 o0 d again; resend a2 o0 c newest", false},
    {"model: a tie's correction comes in two ways",
     "publish a1 o0 amber bc plain; publish a1 o0 green b tied; settle; share b1 o0 c; settle; correct a1 o0", false},
    {"model: the admin has erased what goes to the group",
     "group a1 hidden-history; admit a1 b; admit a1 c; settle; publish b1 o0 green a plain; settle; erase a1 o0 first; "
     "settle; resend b1 o0 group newest", false},
    {"driver: a node is lost before it has caught up",
     "group a1 plain; admit a1 b; publish a1 o1 red group plain; recall a1 o1 id; resend a1 o1 bcd again; wait 15; "
     "add b2 copy; backup b2; lose b2", false},
    {"`only-node`: an added node lacks what came before it",
     "backup b1; publish b1 o0 amber c plain; add b2 empty; days 76; lose b1", false},
    {"`only-node`: a lost copy",
     "publish b1 o0 amber c plain; backup b1; resend b1 o0 d newest; days 76; lose b1; restore b1; recall b1 o0 id", false},
    {"`only-node`: a lost edition",
     "edition a1 o01 b first; backup a1; revoke a2; edition a1 o1 b first; days 76; lose a1", false},
    {"`same-date`: a tie waits in the outbox while a publication is recalled",
     "publish b1 o2 amber all plain; settle; stop b1; start b1; publish b1 o2 green acd tied; withdraw b1 o2", false},
    {"`same-date`: a sibling's tie crosses the recall of a publication",
     "group a1 hidden; admit a1 b; settle; publish a1 o46 amber+strict cd plain; "
     "publish a2 o6 amber+strict group value; settle; publish a2 o6 green b tied; withdraw a1 o4", false},
    {"driver: --again in the millisecond of the recall",
     "publish a1 o0 green b plain; settle; stop a2; recall a1 o0 id; resend a1 o0 c again", false},
    {"model: a revocation for a barred reader recalls",
     "agree a1 c; publish a1 o0 red b plain; settle; publish a1 o0 red b revoked; resend a2 o0 c newest", false},
    {"model: a member's narrowing crosses its leaving",
     "group b1 hidden-history; admit b1 a; admit b1 c; settle; publish a1 o0 green group plain; settle; remove b1 c; "
     "settle; publish a1 o0 green group value; leave a1", false},
    {"model: a removed member gets the correction of its own form",
     "group a1 history; admit a1 b; admit a1 c; settle; publish a1 o0 amber b plain; publish a1 o0 green group tied; "
     "settle; remove a1 b; settle; correct a1 o0", false},
    {"model: a new member gets the correction of the group's form",
     "group b1 hidden; admit b1 a; settle; publish a1 o0 amber group plain; publish a1 o0 green d tied; settle; "
     "admit b1 c; settle; correct a1 o0", false},
    {"model: history waits during a suspension",
     "group a1 history; admit a1 c; suspend a1 b; settle; admit a2 b; publish a1 o3 amber group plain; resume a2 b", false},
    {"model: a recall does not wait for the members behind an unpinned admin",
     "group a1 hidden-history; admit a1 b; admit a1 d; settle; publish b1 o5 amber group value; settle; unpin b1 a; "
     "recall b1 o5 id; stop d1; settle", false},
    {"`same-date`: the forms that stay arrive one after the other",
     "group a1 plain; admit a1 b; publish a2 o1 amber all plain; publish a1 o3 green group plain; settle; "
     "publish a2 o1 green group plain; resend a2 o3 group newest; publish a2 o3 amber+strict c tied; settle; "
     "withdraw a2 o3; withdraw a2 o1", false},
    {"`only-node`: a reader's nodes differ about a lost object",
     "group b1 history; admit b1 a; backup b1; publish b1 o3 green group plain; stop a1; days 76; lose b1; restore b1; "
     "recall b1 o3 id", false},
    {"model: a new member refuses the share of a removed one's object",
     "group a1 history; admit a1 b; settle; publish b1 o4 green group plain; settle; remove a2 b; admit a2 c; settle; "
     "share a1 o4 c", false},
    {"`only-node`: author and reader have both lost an object",
     "group b1 history; admit b1 a; settle; backup a2; backup b1; publish a1 o0 green group plain; revoke a1; lose a2; "
     "days 76; restore a2; lose b1", false},
    {"`only-node`: a member joins while the node is lost",
     "group b1 history; admit b1 a; settle; backup a1; publish a1 o0 amber group plain; revoke a2; lose a1; admit b1 d", false},
    {"driver: a recall after a publication that an unreadable node has refused",
     "publish a1 o0 amber+strict cd value; wait 35; unreadable a2 pages; publish a2 o0 green bd value; mend a2; "
     "recall a2 o0 id; settle; resend a1 o0 all newest", false},
    {"driver: history after a publication that an unreadable node has refused",
     "group b1 history; admit b1 c; publish b1 o3 amber group plain; settle; unreadable b1 pages; "
     "publish b1 o3 green all value; admit b1 a", false},
    {"`race`: a sibling sends history before it has heard of a tie",
     "group b1 history; admit b1 a; settle; publish a2 o0 red group plain; settle; publish a1 o0 amber group tied; "
     "admit b1 c", false},
    {"model: a member leaves while the admin's node is lost",
     "group b1 history; admit b1 a; admit b1 d; backup b1; lose b1; leave d1; settle; publish a1 o5 amber group plain", false},
    {"`only-node`: a correction is lost after 75 days",
     "publish c1 o0 amber+strict abd plain; backup c1; correct c1 o0; lose c1; days 76", false},
    {"`only-node`: a restored author misses an expiry, and copies the older version for a restored reader",
     "publish b1 o2 red a plain; backup b1; publish b1 o2 amber all expiring; lose b1; restore b1; backup a2; lose a2", false},
    {"`race`: a restored node erases while the node that wrote a request is off",
     "publish a2 o2 amber bd plain; add a3 empty; backup b1; request a3 o2 b; lose b1; crash a3 0; restore b1; "
     "erase b1 o2 first", false},
    {"`only-node`: a restored author misses an expiry, and copies the older version after a long absence",
     "backup b1; publish b1 o1 amber a plain; publish b1 o1 amber acd expiring; lose b1; restore b1; days 76", false},
    {"`only-node`: an object is recalled in the outbox that the backup has",
     "stop c1; start c1; publish c1 o0 green ab plain; backup c1; recall c1 o0 id; lose c1", false},
    {"`barred`: the admin of a hidden group never got what a new member would get",
     "group a1 hidden-history; admit a1 b; settle; publish b1 o01 amber+strict group plain; suspend b1 a; "
     "publish b1 o1 green c ended; wait 35; resume b1 a; admit a2 c", false},
    {"`removal`: an object crosses its author's removal, and the author is added again",
     "group b1 history; admit b1 a; admit b1 c; settle; unpin a1 b; settle; publish c1 o3 green group plain; remove b1 c; "
     "settle; pin a2 b; wait 250; admit b1 c; settle", false},
    {"model: an object expires before its recall has gone out, while a reader is off",
     "publish c1 o0 green all expiring; settle; crash c1 5; share d1 o0 a; settle; settle; stop d1; start c1; "
     "recall c1 o0 id", false},
    {"model: a stolen node's backup is restored twice, and its grants are confirmed each time",
     "publish a2 o1 green bc plain; wait 1500; plant b1; backup b1; share c1 o1 b; wait 15; stop c1; "
     "publish a1 o234 amber d plain; settle; lose b1; restore b1; unreadable d1 some; stop c1; backup a1; plant a1; "
     "wait 1500; start c1; poll; settle; mend d1; poll; lose a1; restore a1; crash d1 0; lose a1", false},
    {"`passed-on`: a share brings back an object until the author's second node has recalled it too",
     "publish a2 o0 green d plain; resend a1 o0 bcd newest; settle; stop a2; recall a1 o0 id; settle; share d1 o0 b; "
     "settle", false},
    {"`only-node`: a restored reader lacks what its restored author had brought back since the backup",
     "publish b1 o1 green d plain; backup a2; recall b1 o1 filter; backup b1; resend b1 o1 all again; lose b1; restore"
     " b1; lose a2", false},
    {"`only-node`: an author serves a restored reader before it is lost",
     "group a1 history; admit a1 c; admit a1 d; backup c1; backup d1; settle; publish c1 o2 amber group plain; lose "
     "d1; stop c1; restore d1; lose c1", false},
    {"a new member of a hidden group keeps the stricter of two forms",
     "group b1 hidden-history; admit b1 c; settle; publish c1 o1 amber a plain; publish c1 o1 green group tied; "
     "settle; admit b1 a", false},
    {"an added node publishes only when it has caught up",
     "publish c1 o2 amber+strict ad plain; wait 1500; correct c1 o2; add a3 copy; publish a3 o6 amber c plain; settle;"
     " recall a2 o6 id", false},
    {"a recall crosses a sibling's new version after a publication's recall",
     "group a1 history; admit a1 b; settle; publish a2 o12 amber group plain; publish a1 o1 green all value; recall a2"
     " o2 filter; wait 15; publish a2 o1 green all plain; withdraw a1 o2; recall a1 o1 id", false},
    {"a copy of the stricter form crosses a sibling's weaker one",
     "publish a2 o13 amber all plain; unpin a2 c; settle; erase a1 o1 newest; pin a1 c; publish a1 o3 green cd tied", false},
    {"two nodes recall one publication, and each seals another version of a part again",
     "publish a2 o01 green all plain; settle; publish a1 o1 amber bd plain; publish a2 o1 amber bd retained; withdraw "
     "a1 o1; withdraw a2 o0", false},
    {"a later backup does not bring back a recall that was made in a lost node's name",
     "backup b1; publish b1 o2 amber+strict ac plain; lose b1; restore b1; recall b1 o2 id; lose b1; restore b1; "
     "backup-anew b1", false},
    {"a value that crossed its recall is published --again for other readers",
     "publish a2 o1 green bc list; settle; recall a2 o1 value; resend a1 o1 all newest; settle; resend a1 o1 c again", false},
    {"a revocation goes out, and its node crashes before it has named the publication",
     "group a1 hidden-history; admit a1 d; publish a1 o1 amber group plain; suspend a2 c; crash a1 10; publish a1 o1 "
     "green all revoked", false},
    {"a value that another node publishes to the group again is recalled from a removed member",
     "group b1 hidden-history; admit b1 a; admit b1 d; settle; add a3 copy; publish a1 o4 amber+strict group list; "
     "settle; remove b1 d; resend a3 o4 group newest", false},
    {"the notice of a list value's recall expires before its only node is restored",
     "revoke a2; edition a1 o6 b first; backup a1; unlist a1 o6; lose a1; days 76", CURED},
    {"the notice of a recall expires before its only node is restored",
     "backup c1; publish c1 o1 green a plain; settle; recall c1 o1 id; lose c1; days 76", CURED},
    {"the copy of a restored only node cannot recall a publication that was made after the backup",
     "revoke a2; backup a1; publish a1 o2 amber+strict d plain; lose a1; restore a1; add a3 copy; wait 1500; settle; "
     "withdraw a3 o2", CURED},
    {"`only-node`: an erasure in a lost node's name is forgotten after 75 days",
     "publish c1 o1 red bd plain; backup c1; lose c1; restore c1; erase c1 o1 newest; lose c1; days 76", CURED},
    {"`only-node`: so is that of a file",
     "file c1 o1 red bd parts; backup c1; lose c1; restore c1; erase-file c1 o1; lose c1; days 76", CURED},
    {"`only-node`: so is a recall in a revoked sibling's name",
     "publish a2 o1 green bd plain; settle; backup a1; revoke a2; recall a1 o1 id; lose a1; days 76", CURED},
    {"`only-node`: and one in the name of the node before",
     "publish c1 o1 red bd plain; backup c1; lose c1; restore c1; recall c1 o1 id; lose c1; days 76", CURED},
    {"`only-node`: a group gets the recall of what went to it since the backup, and not the correction",
     "group a1 plain; admit a1 c; admit a1 b; backup b1; settle; publish b1 o2 amber group value; lose b1; restore b1; "
     "resend b1 o2 a first; correct b1 o2", CURED},
    {"`passed-on`: a restored reader gets a retired node's share of a file, or `verify` says that it misses it",
     "file a1 o0 green cd plain; settle; share-file d1 o0 c; backup c1; backup d1; lose d1; restore d1; lose c1", CURED},
    {"a copied node suspends a partner while it catches up, and its sibling resumes that partner once it has heard",
     "wait 1500; add a3 copy; suspend a3 c; settle; resume a2 c; settle; publish a3 o4 green bcd value", CURED},
    {"a restored node takes the end of a group for a recall, and publishes no other label with that date",
     "group b1 history; admit b1 c; settle; publish c1 o2 amber+strict group plain; backup c1; close b1; lose c1; "
     "restore c1; publish c1 o2 green all tied", CURED},
    {"a sibling's erasure keeps its value while it waits for a payload that was lost",
     "group a1 hidden; admit a1 c; settle; publish a2 o5 green group list; settle; erase a1 o5 newest; revoke a1; "
     "edition a2 o5 c self; backup a2; edition a2 o1 bcd self; lose a2", CURED},
    {"`barred`: an agreement comes into force while a revocation waits in the outbox",
     "publish a1 o1 green all plain; wait 15; agree a1 b; crash a1 4; publish a1 o1 amber+strict bcd revoked", CURED},
    {"driver: a revocation that has recalled its object is repeated after a crash",
     "publish a1 o1 green all plain; agree a1 b; settle; crash a1 4; publish a1 o1 amber+strict bcd revoked", CURED},
    {"`only-node`: the older version that is copied for a restored reader also reaches its sibling",
     "backup c1; backup a2; publish c1 o13 amber a plain; publish c1 o1 green abd expiring; lose c1; restore c1; "
     "erase c1 o3 first; lose a2", CURED},
    {"`only-node`: after 75 days the backup's outbox undoes a label that was changed since",
     "stop c1; start c1; publish c1 o0 green ab plain; backup c1; publish c1 o0 amber a tied; lose c1; days 76", CURED},
    {"`barred`: a new member is suspended again before its history has gone",
     "group a1 history; admit a1 b; suspend a2 d; settle; admit a1 d; resume a2 d; suspend a2 d; settle; publish a1 o2 green"
     " group plain; resume a2 d", CURED},
    {"`barred`: a member is suspended before a node has heard of its admission",
     "group a1 history; admit a1 b; settle; admit a1 d; suspend a2 d; settle; publish a2 o2 green group plain; resume a2 d", CURED},
    {"a restored reader only relays the payload of a lost author that it has erased",
     "backup c1; backup a1; publish c1 o5 amber a plain; lose c1; restore c1; erase b1 o5 newest; lose a1; erase a2 o5 "
     "newest", CURED},
    {"`only-node`: a forgotten narrowing lets a reader that was long away get the version again",
     "backup b1; publish b1 o0 green all plain; settle; publish b1 o0 amber cd value; settle; lose b1; restore b1; "
     "backup-anew b1; publish b1 o0 amber a plain; lose b1; stop c1; days 76", CURED},
    {"`late-node`: an added node gets a correction only through the group, under the label that it has there",
     "group a1 hidden; admit a1 c; settle; publish c1 o0 amber+strict group plain; publish c1 o0 amber bd tied; settle; "
     "admit a1 b; correct c1 o0; add b2 empty", CURED},
    {"a direct payload that cannot pass a cut line takes some seconds through a sibling",
     "group a1 plain; admit a1 b; settle; publish a2 o0 green group plain; add a3 empty; settle; publish a1 o0 amber c "
     "plain; wait 35; cut a2 a3; publish a2 o3 red group plain; settle; settle; recall a3 o3 filter", CURED},
    {"`other-node`: a value is sent by the node that published its list last",
     "unpin a1 d; settle; publish a1 o1 green all list; settle; resend a2 o1 all newest; pin a1 d; settle; again-to a1 d", CURED},
    {"`removal`: an author publishes before it hears of its removal, and is added again",
     "group b1 plain; admit b1 a; admit b1 c; settle; remove b1 a; stop b1; publish a1 o3 red group value; settle; start b1; "
     "admit b1 a; wait 250", CURED},
    {"`same-date`: a new member has the weaker label from a share, and gets the stricter one as history",
     "group a1 history; admit a1 b; publish a1 o1 amber group plain; publish a1 o1 green bd tied; settle; share b1 o1 c; "
     "admit a2 c", CURED},
    {"`removal`: a part was sealed anew since the backup, and its author is removed",
     "group a1 hidden; admit a1 c; settle; publish c1 o02 red group plain; publish c1 o0 amber+strict group plain; settle; "
     "backup a2; withdraw c1 o2; lose a2; remove a1 c", CURED},
    {"`only-node`: a pin that was removed and made again since the backup has to be made once more",
     "group a1 hidden-history; admit a1 b; settle; publish a2 o2 green group plain; recall a2 o2 id; backup a2; unpin a2 b; "
     "revoke a1; lose a2", CURED},
    {"`only-node`: a list's value is lost with the block from which another one was recalled in a revoked node's name",
     "backup a2; edition a1 o15 bcd first; edition a1 o5 d first; revoke a1; lose a2; restore a2; edition a2 o1 bd first", CURED},
    {"a restored only node does not list an unpinned reader of what it published since the backup",
     "backup b1; publish b1 o3 green all plain; lose b1; restore-alone b1; unpin b1 a; recall b1 o3 id; settle", CURED},
    {"a follower that polls in the second of an object's end is told at its next poll",
     "wait 250; wait 1500; stop a2; start a2; crash d1 1; settle; wait 250; publish b1 o2 green all retained; cut d1 a1; "
     "start d1; unpin b1 a; settle; settle; pin b1 a; poll; settle; poll", CURED},
};
/* clang-format on */
const size_t allowed_count = countof(allowed_histories);
static_assert(countof(allowed_histories) <= KNOWN_MAX, "raise KNOWN_MAX");
