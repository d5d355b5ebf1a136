#include "tests/world/histories/known.h"

#include <stdcountof.h>

/* clang-format off */
const struct known known_histories[] = {
    {"narrowing what two nodes published",
     "publish a1 o0 green bc plain; settle; publish a2 o0 green bc plain; settle; publish a2 o0 green b plain", CURED},
    {"a correction at one node, after another has sent the object to a further reader",
     "publish a2 o0 green b plain; settle; resend a2 o0 c newest; settle; correct a1 o0; settle", CURED},
    {"a payload that waits for its epoch while its author is unpinned",
     "publish c1 o0 green all plain; unpin a2 c; settle; pin a1 c; settle; recall c1 o0 value", CURED},
    {"a correction of what one reader has lost with its publication",
     "publish a2 o0 amber cd plain; resend a2 o0 bc newest; withdraw a2 o0; correct a2 o0", CURED},
    {"a correction after the publication for a group was recalled",
     "group a1 plain; admit a1 b; publish a1 o0 green group plain; settle; resend a2 o0 c newest; withdraw a2 o0; settle; "
     "correct a1 o0", CURED},
    {"a recall is complete while a member of a hidden group is off",
     "group a1 hidden-history; admit a1 b; admit a1 c; settle; publish b1 o0 amber group plain; settle; stop c1; recall b1 o0 id; "
     "settle", CURED},
    {"a new pin does not reach a sibling that was away for months",
     "unpin a1 b; wait 1500; stop a2; days 76; pin a1 b; start a2; settle; publish a2 o6 red bd value", CURED},
    {"an unpinned reader lacks the rest of a block that another node narrows",
     "group a1 history; admit a1 b; admit a1 c; settle; publish a1 o01 green all plain; unpin a2 d; resend a2 o1 group newest; "
     "publish a2 o0 amber+strict group value", CURED},
    {"a roster that was missed while unpinned",
     "group a1 plain; admit a1 b; admit a1 c; settle; unpin a1 c; settle; remove a1 b; settle; pin a1 c; settle; "
     "publish c1 o0 green group plain", CURED},
    {"a follower below the new label",
     "publish a1 o0 green all plain; settle; poll; publish a1 o0 amber b plain", CURED},
    {"a version that ends while a reader is off",
     "publish a1 o0 green bc plain; settle; stop c1; publish a1 o0 green bc expiring; wait 30000", CURED},
    {"a revocation with an end date",
     "publish a1 o0 green bc plain; settle; publish a1 o0 green bc ended", CURED},
    {"a recalled file at the other node",
     "publish a1 o0 green bc plain; settle; recall a1 o0 id; settle; resend a2 o0 bc newest", CURED},
    {"a recall at the other node, with a reader off",
     "publish a1 o0 green bc plain; settle; stop c1; recall a2 o0 id; settle", CURED},
    {"erasing the newer of two versions",
     "publish a1 o0 green bc plain; settle; publish a1 o0 green bc value; settle; erase a1 o0 newest", CURED},
    {"erasing what a request names",
     "publish a2 o0 amber d plain; request a2 o0 b; settle; erase a1 o0 first", CURED},
    {"a recall before the first link",
     "stop a1; start a1; publish a1 o0 green b plain; recall a1 o0 id", CURED},
    {"the old file after a correction",
     "group a1 plain; admit a1 b; settle; publish a1 o0 green group plain; settle; correct a1 o0; settle; "
     "resend a1 o0 c first", CURED},
    {"narrowing while a reader is unpinned",
     "publish a1 o0 green bc plain; settle; unpin a1 c; publish a1 o0 amber b plain; settle; pin a1 c", CURED},
    {"a removed member of a hidden group",
     "group a1 hidden; admit a1 b; admit a1 c; settle; publish b1 o0 amber group plain; settle; remove a1 c", CURED},
    {"history for a member that is unpinned meanwhile",
     "group a1 history; admit a1 b; settle; publish a1 o0 green group plain; settle; stop a1; admit a2 c; unpin a2 c; "
     "start a1; settle; pin a2 c", CURED},
    {"correcting what went out twice",
     "group b1 plain; admit b1 c; publish b1 o0 amber group plain; resend b1 o0 a newest; correct b1 o0", CURED},
    {"one of two nodes is away for months",
     "publish b1 o0 red a plain; settle; stop a2; days 76; publish b1 o0 red ac plain", CURED},
    {"a second recall of one object",
     "publish a2 o0 amber cd plain; erase a1 o0 newest; publish a1 o0 green bc plain; settle; recall a2 o0 id", CURED},
    {"a sibling's erasure that has to wait",
     "group a1 hidden; admit a1 b; admit a1 c; settle; publish c1 o0 amber group plain; settle; erase a2 o0 first", CURED},
    {"a revocation that a reader misses for months",
     "publish b1 o0 green cd plain; settle; stop c1; publish b1 o0 green cd revoked; days 76", CURED},
    {"a version that ends when the older one's payload has expired",
     "publish b1 o0 green c plain; poll; publish b1 o0 green all retained; days 76", CURED},
    {"a recall that arrives while its author is being unpinned",
     "group a1 plain; admit a1 b; wait 250; publish b1 o0 amber group value; unpin a1 b; recall b1 o0 value", CURED},
    {"copies of two versions with one date",
     "publish c1 o0 amber+strict ab plain; publish c1 o0 green all tied; settle; days 76", CURED},
    {"recalling the later of two versions with one date",
     "publish a2 o0 amber bcd plain; settle; publish a1 o0 green b tied; settle; cut a1 a2; cut a2 b1; cut a2 c1; cut a2 d1; "
     "recall a1 o0 id; settle", CURED},
    {"a correction by a member that has left a hidden group",
     "group a1 hidden; admit a1 b; admit a1 c; settle; publish b1 o0 amber group plain; settle; leave b1; settle; correct b1 o0",
     CURED},
    {"narrowing and history while pages cannot be read",
     "group b1 history; publish b1 o1 green ac plain; settle; unreadable b1 pages; publish b1 o0 green group plain; "
     "publish b1 o1 green a plain; admit b1 c; settle", CURED},
    {"a version expires while the index cannot be read",
     "publish b1 o0 green ac plain; publish b1 o0 green ac expiring; settle; unreadable b1 index; wait 40000", CURED},
    {"a recall and a correction meet shares that cannot be read",
     "publish b1 o0 green c plain; publish b1 o1 green c plain; settle; share c1 o0 d; share c1 o1 d; settle; unreadable c1 index; "
     "recall b1 o0 id; correct b1 o1; settle", CURED},
    {"an old file while the newer version cannot be read",
     "publish b1 o0 green c plain; publish b1 o0 green c value; settle; unreadable b1 pages; resend b1 o0 d first", CURED},
    {"a suspension after all keys had lapsed",
     "days 76; suspend a2 c; settle; publish a1 o0 red bc plain", CURED},
    {"a block that arrives in the same round as its recall",
     "group a1 hidden-history; admit a1 b; stop c1; wait 1500; add b2 empty; wait 250; publish a1 o1 green group value; "
     "recall a1 o1 filter", CURED},
    {"a value leaves its list while its block is being replaced",
     "edition a2 o023 bcd first; stop a2; wait 1500; edition a1 o02 bd first; edition a1 o2 b first; start a2; unlist a2 "
     "o3", CURED},
    {"a reader that cannot open the epoch after months",
     "publish b1 o2 amber a plain; stop a2; days 76; recall b1 o2 id", CURED},
    {"a version expires before the older one has arrived",
     "group a1 hidden; admit a1 c; settle; publish a1 o0 green all plain; publish a2 o0 amber+strict group retained; crash "
     "a2 0; settle; wait 1500; settle; start a2; crash a2 4; settle", CURED},
    {"a hidden group's object is sent to its admin again, and its block is replaced",
     "group b1 hidden; admit b1 a; admit b1 c; settle; publish a1 o01 green group plain; resend a1 o0 b first; publish a1 "
     "o1 red b value", CURED},
    {"a second recall from a block, while a reader that missed the first is off",
     "publish a1 o012 amber bd plain; settle; unpin a1 b; recall a1 o1 id; settle; stop b1; pin a1 b; settle; recall a1 o2 "
     "id; settle", CURED},
    {"an erasure while a request about the value waits to be sent",
     "publish b1 o1 amber a plain; stop b1; start b1; request b1 o1 a; erase b1 o1 first", CURED},
    {"a part stays with a named reader that has left the group to which it also went",
     "group a1 history; admit a1 c; admit a1 d; publish c1 o0 amber a plain; publish c1 o0 amber ad value; settle; "
     "resend c1 o0 group newest; leave d1; settle; withdraw c1 o0", CURED},
    {"an object for all is sent to a group too, and crosses its author's removal",
     "group b1 history; admit b1 a; publish a1 o1 amber all value; settle; resend a2 o1 group newest; remove b1 a", CURED},
    {"a reader is unpinned before it has fetched, until the payload has expired",
     "publish c1 o02 amber b plain; stop b1; unpin c1 b; days 76", CURED},
    {"a part is passed on to a reader that lost it with a publication",
     "publish b1 o0 amber+strict ac plain; resend b1 o0 ad newest; wait 15; settle; withdraw b1 o0; share d1 o0 c", CURED},
    {"a version with the same date is passed on to a reader of the earlier one",
     "publish a2 o3 red cd plain; publish a2 o3 amber+strict b tied; settle; share b1 o3 d", CURED},
    {"a correction follows a share of an earlier version",
     "publish b1 o0 red d value; settle; share d1 o0 c; publish b1 o0 amber+strict ad value; correct b1 o0", CURED},
    {"one member returns to a group while another is removed",
     "group b1 plain; admit b1 a; settle; publish a1 o0 green group plain; remove b1 a; "
     "publish a2 o0 amber+strict group revoked; settle; admit b1 d; poll; admit b1 a; remove b1 d", CURED},
    {"a revocation at a node that has not got the object yet",
     "publish a2 o2 green b plain; publish a1 o2 red b ended", CURED},
    {"a publication is recalled at a node that has just been added",
     "publish b1 o2 amber a plain; add b2 empty; withdraw b2 o2", CURED},
    {"a sibling cannot open the first session after a long sleep, and news keep coming",
     "publish a1 o4 green bd plain; stop b1; days 76; resend a1 o4 bcd newest; settle; withdraw a2 o4", CURED},
    {"a sibling's copy for a new member outranks a version with the same date",
     "group b1 history; admit b1 a; settle; publish a2 o1 amber group plain; settle; publish a1 o1 green bc tied; admit b1 d",
     CURED},
    {"a revocation for a group without other members",
     "group b1 history; publish b1 o1 green all plain; publish b1 o1 green group revoked", CURED},
    {"a correction in the form for the readers of an earlier version with the same date",
     "group a1 history; admit a1 d; settle; publish a1 o1 amber+strict group plain; settle; publish a2 o1 green bc tied; "
     "correct a2 o1", CURED},
    {"a lapsed node is left out of a replacement",
     "stop a2; publish a1 o24 amber+strict bcd plain; days 76; publish a1 o4 red bd value", CURED},
    {"a part that stays with one reader is no history of its group",
     "group b1 history; admit b1 c; publish b1 o0 amber group plain; publish b1 o0 amber+strict group value; "
     "resend b1 o0 c first; withdraw b1 o0; admit b1 d", CURED},
    {"the file of a corrected version, after the end of its group",
     "group b1 history; admit b1 c; settle; publish c1 o6 amber group plain; correct c1 o6; close b1; settle; "
     "resend c1 o6 ad first", CURED},
    {"a sibling is off for longer than an order is kept",
     "publish a2 o1 green all plain; stop a1; recall a2 o1 value; days 76", CURED},
    {"a late copy in a hidden group without history",
     "group a1 hidden; admit a1 b; settle; publish b1 o3 red group plain; settle; unreadable b1 some; days 76; admit a2 c", CURED},
    {"an ended revocation is refused while its object waits in the outbox",
     "stop b1; start b1; publish b1 o3 green ac plain; publish b1 o3 red c ended", CURED},
    {"an older version arrives after the newer one has expired",
     "group a1 hidden-history; admit a1 b; publish a1 o1 green group plain; stop a1; publish a2 o1 green cd retained; settle; "
     "settle; settle; settle", CURED},
    {"a recalled publication turns the order of two versions with one date",
     "group b1 hidden-history; admit b1 a; settle; publish a2 o1 green group plain; settle; publish a1 o1 amber all plain; "
     "publish a1 o1 green b tied; withdraw a1 o1", CURED},
    {"siblings differ about an object that crossed a removal and a crash",
     "group b1 history; admit b1 a; settle; stop b1; slow a1 1500; crash a1 4; start b1; remove b1 a; "
     "publish a1 o2 amber+strict group plain", CURED},
    {"a reader is unpinned while its object waits in the outbox, and pinned again",
     "crash a2 0; start a2; publish a2 o5 amber+strict cd plain; unpin a2 c", CURED},
    {"an erasure at a reader crosses the same value on its way through a group",
     "group a1 hidden; admit a1 b; admit a1 c; publish b1 o3 amber+strict ac list; settle; resend b1 o3 group newest; "
     "erase c1 o3 newest", CURED},
    {"an erased value stays in the relayed payload of a sibling's copy",
     "publish c1 o6 amber a plain; days 76; erase a2 o6 newest", CURED},
    {"a correction is passed on under the label that the agency in between has",
     "publish b1 o0 amber ac plain; settle; share a1 o0 d; publish b1 o0 green a tied; correct b1 o0", CURED},
    {"a recall by filter misses what waits in the outbox",
     "crash c1 0; start c1; publish c1 o4 green abd list; recall c1 o4 filter", CURED},
    {"a stricter label for one date is lost on its way through a hidden group",
     "group a1 hidden-history; admit a1 b; admit a1 c; settle; publish b1 o0 amber all plain; "
     "publish b1 o0 amber+strict group tied", CURED},
    {"an erasure takes the proofs of the other objects of its block",
     "group a1 hidden-history; admit a1 b; settle; publish b1 o01 amber+strict group plain; erase a1 o1 newest; "
     "admit a2 c", CURED},
    {"two agencies pass a correction to each other for ever",
     "publish a1 o1 green bc plain; settle; share b1 o1 c; share c1 o1 b; settle; correct a1 o1", CURED},
    {"a restored node drops what it acknowledged with the outbox of its backup",
     "add a3 copy; publish a1 o2 green all plain; publish a2 o2 green d value; publish a3 o6 green bcd plain", CURED},
    {"a refused revocation counts as known in spite of --again",
     "group b1 hidden-history; admit b1 a; settle; publish a2 o0 amber group plain; publish a2 o0 red group revoked; "
     "settle; recall a1 o0 id; settle; resend a2 o0 all again", CURED},
    {"a node that was off copies what its sibling has recalled",
     "publish a1 o2 green bd plain; settle; recall a2 o2 id; stop a1; days 76; start a1; wait 250", CURED},
    {"a publication is recalled just after its node is back",
     "publish a2 o2 green all plain; stop a2; days 76; start a2; settle; withdraw a1 o2", CURED},
    {"a publication is recalled at a copy that is catching up",
     "publish a2 o0 green bc plain; add a3 copy; settle; withdraw a3 o0", CURED},
    {"a partner is unpinned at a copy that is catching up",
     "stop a2; add a3 copy; unpin a3 c", CURED},
    {"a reader that erased a part and was unpinned sends no receipt",
     "publish a2 o123 red cd plain; erase d1 o3 newest; publish a2 o2 green all ended; unpin a1 d; erase a1 o1 newest; "
     "settle; withdraw a2 o2", CURED},
    {"a hidden group's member misses a version after an agreement's end and three crashes",
     "group a1 hidden-history; admit a1 b; admit a1 d; publish a2 o0 amber group plain; settle; agree a1 b; settle; "
     "publish a1 o0 green all expiring; publish b1 o12 green all plain; resend b1 o2 group newest; settle; crash a2 0; "
     "settle; publish b1 o1 red c expiring; terminate b1 a; start a2; cut a1 b1; wait 15; crash a2 6; crash a1 2; "
     "settle; settle; start a2; wait 15; publish b1 o2 amber group plain", CURED},
    {"a replacement brings back the key of an erased object, and breaks the proofs",
     "group a1 hidden-history; admit a1 b; settle; publish b1 o012 amber+strict group plain; settle; "
     "erase a1 o1 newest; settle; recall b1 o2 id; settle; admit a2 c", CURED},
    {"a hidden group's member is away until what was passed on has expired",
     "group a1 hidden; admit a1 b; admit a1 c; settle; stop c1; publish b1 o0 amber group plain; days 26; days 26; "
     "days 26; publish b1 o1 amber group plain; settle; start c1", CURED},
    {"a reader is away until what was shared with it has expired",
     "publish b1 o0 green c plain; publish b1 o1 amber c plain; settle; stop d1; share c1 o0 d; share c1 o1 d; days 26; "
     "days 26; days 26; start d1", CURED},
    {"a replacement turns the order of two versions with one date",
     "publish b1 o46 red ac plain; publish b1 o6 green ad tied; recall b1 o4 id", CURED},
    {"a replacement gives a reader that was off the weaker of two labels",
     "stop d1; publish b1 o456 green cd plain; publish b1 o6 amber d tied; settle; recall b1 o4 id; recall b1 o5 id; "
     "settle", CURED},
    {"the erasure of a version in the outbox leaves the one before current",
     "crash a1 0; publish a2 o0 red bcd plain; start a1; publish a1 o0 green all value; erase a2 o0 newest", CURED},
    {"two acts wait for a second person",
     "two-persons b1; publish b1 o12 green a plain; crash b1 6; erase b1 o1 first; erase b1 o2 newest", CURED},
    {"a member leaves while the admin is off",
     "group a1 history; admit a1 c; admit a1 d; settle; leave d1; crash a1 8; stop a2; settle; "
     "publish c1 o2 green group list", CURED},
    {"two nodes copy two versions with one date for a reader that is back",
     "publish a1 o02 amber bd plain; stop b1; days 76; publish a2 o2 green bd tied; publish a2 o0 amber d value", CURED},
    {"a new node publishes before it has the prekeys of all nodes",
     "group a1 history; admit a1 b; settle; publish b1 o0 red group plain; add b2 empty; stop b2; settle; start b2; "
     "publish b2 o0 amber acd plain", CURED},
    {"two corrections follow two forms of a version",
     "publish a2 o3 amber+strict bd plain; settle; publish a1 o3 amber bc tied; correct a1 o3; correct a1 o3", CURED},
    {"a correction comes while the share of the wrong version waits",
     "publish c1 o1 green bd plain; settle; stop b1; correct c1 o1; start b1; share b1 o1 a", CURED},
    {"a publication is recalled after its only part has expired",
     "publish a1 o1 amber all retained; settle; slow d1 40; settle; settle; withdraw a1 o1", CURED},
    {"a hidden group's member shows the earlier of two versions with one date during their erasure",
     "group b1 hidden; admit b1 a; admit b1 c; settle; publish a2 o1 red group plain; settle; stop a2; "
     "publish a1 o1 amber group tied; settle; erase a1 o1 first", CURED},
    {"a member goes back to the older version, while the admin has yet to recall its copy",
     "group b1 hidden; admit b1 a; admit b1 c; settle; publish a2 o1 amber group plain; settle; stop a2; "
     "publish a1 o12 amber group value; settle; stop b1; recall a1 o2 id; settle; recall a1 o1 id; settle", CURED},
    {"a second-hand reader goes back to the version that it had from the author",
     "publish a2 o1 green bc plain; settle; stop a2; publish a1 o1 green b value; settle; share b1 o1 c; settle; "
     "recall a1 o1 id; settle", CURED},
    {"a second-hand reader's last receipt is lost while it has unpinned the author",
     "publish b1 o0 green ac plain; settle; share c1 o0 a; settle; unpin a2 b; stop a1; settle; recall b1 o0 id", CURED},
    {"a correction does not follow a share to an unpinned reader",
     "publish a1 o0 green b plain; settle; share b1 o0 c; settle; unpin b1 c; correct a1 o0; settle", CURED},
    {"an own share outlives the copy that it was made of",
     "publish a1 o0 green b plain; settle; share b1 o0 c; settle; share c1 o0 d; settle; erase b1 o0 first; "
     "correct a1 o0", CURED},
    {"a sharer's erasure uncovers an older version",
     "publish a1 o0 green bc plain; settle; share b1 o0 d; publish a1 o0 green bc value; settle; share c1 o0 d; settle; "
     "erase c1 o0 newest", CURED},
    {"--again lets an older version return too",
     "publish a1 o0 green b plain; publish a1 o0 green b value; recall a1 o0 id; resend a1 o0 b again; "
     "resend a1 o0 b first", CURED},
    {"a hidden group's history has a form that a stricter one has replaced",
     "group a1 hidden-history; admit a1 b; admit a1 c; settle; publish b1 o0 amber group plain; settle; "
     "publish b1 o0 red a tied; settle; admit a1 d", CURED},
    {"a missed share is not made up once there is a later version",
     "publish a1 o0 green b plain; settle; share b1 o0 d; publish a1 o0 green b value; settle; stop d1; share b1 o0 d; "
     "publish a1 o0 green b value; days 26; days 26; days 26", CURED},
    {"a sibling that has an object from a replacement does not know its readers",
     "group a1 hidden-history; admit a1 c; settle; publish a2 o12 red group plain; "
     "publish a2 o1 amber+strict bcd plain; settle; resend a1 o2 b newest; correct a1 o2", CURED},
    {"the parts that stay are sealed again in the order of their arrival",
     "group a1 history; admit a1 d; settle; publish a2 o02 green group plain; settle; publish a1 o2 green bc plain; "
     "publish a1 o2 amber d tied; settle; withdraw a2 o0", CURED},
    {"the author goes back to a weaker label, since the stricter has no reader left",
     "publish a1 o0 green b plain; resend a1 o0 c newest; publish a1 o0 amber d tied; settle; unpin a1 d; "
     "withdraw a1 o0", CURED},
    {"a share's source is recalled while the share waits",
     "publish a1 o0 green b plain; settle; share b1 o0 c; settle; stop c1; erase b1 o0 newest; settle; start c1; "
     "share c1 o0 d; settle; correct a1 o0", CURED},
    {"a correction and a later version overtake a share",
     "publish a1 o0 green b plain; settle; stop b1; correct a1 o0; publish a1 o0 green b value; start b1; "
     "share b1 o0 c", CURED},
    {"a member goes back to a version of the same millisecond",
     "group b1 hidden-history; admit b1 c; admit b1 a; settle; publish a1 o6 red group plain; correct a1 o6; "
     "publish a2 o6 green group plain; settle; stop a1; recall a2 o6 id; settle", CURED},
    {"a recall overtakes that of the replaced block at an unreadable admin",
     "group b1 hidden; admit b1 a; admit b1 c; settle; publish c1 o012 amber+strict group plain; settle; "
     "unreadable b1 pages; publish c1 o2 green all plain; wait 35; recall c1 o0 id", CURED},
    {"a copy crosses its value's leaving",
     "edition a1 o23 bcd newest; settle; stop a2; days 76; start a2; edition a2 o2 bcd newest; edition a1 o23 d newest", CURED},
    {"a reader is unpinned while the word of a leaving waits",
     "edition a2 o13 bc newest; settle; stop c1; days 76; settle; edition a2 o3 bcd newest; unpin a1 c", CURED},
    {"a correction crosses the history that a sibling sends",
     "group a1 hidden-history; admit a1 c; settle; publish a2 o1 red group plain; settle; admit a1 b; correct a1 o1", CURED},
    {"both nodes of a hidden group's admin sign a leaving",
     "group a1 hidden-history; admit a1 b; publish c1 o0 amber+strict ad plain; settle; stop a1; admit a2 c; settle; "
     "leave c1; settle; publish a2 o3 amber group list; start a1; settle; admit a2 c", CURED},
    {"a form that crossed a removal replaces no other",
     "group b1 plain; admit b1 a; publish a2 o24 green b plain; settle; remove b1 a; resend a1 o2 group newest; settle; "
     "recall a2 o4 value; settle; resend a1 o2 all newest; wait 35", CURED},
    {"a recall crosses --again",
     "group a1 history; admit a1 b; publish a2 o0 amber all plain; settle; recall a1 o0 filter; settle; "
     "resend a2 o0 group again; publish a1 o0 green group plain; recall a1 o0 filter", CURED},
    {"an older version comes after the recall of a later one",
     "publish a1 o0 red bc value; resend a2 o0 bd newest; crash a2 0; publish a1 o0 green bd plain; settle; start a2; "
     "crash c1 12; publish a1 o0 amber d plain; unpin a2 d; wait 1500", CURED},
    {"an erasure meets a request whose agency was unpinned",
     "publish a1 o1 red c plain; stop a2; start a2; request a2 o1 d; unpin a2 d; settle; erase a2 o1 first", CURED},
    {"a narrower version waits in the outbox while its group ends",
     "group a1 history; settle; admit a2 b; publish b1 o0 green all plain; settle; add b2 copy; "
     "publish b2 o0 red group retained; close a1", CURED},
    {"a later version overtakes what stays of a group's publication",
     "group b1 hidden-history; admit b1 d; publish b1 o13 green group plain; publish b1 o1 amber group value; stop b1; "
     "start b1; publish b1 o1 green c value; withdraw b1 o3", CURED},
    {"a later version overtakes what stays of a publication",
     "publish b1 o01 green cd plain; publish b1 o0 green a plain; unreadable b1 pages; mend b1; crash b1 10; settle; "
     "start b1; resend b1 o1 d newest; publish b1 o1 amber c value; withdraw b1 o1", CURED},
    {"a recall under an expired certificate is said to have stopped, and is carried out after the renewal",
     "publish c1 o4 green all plain; stop c1; days 76; days 31; start c1; recall c1 o4 id", CURED},
    {"a recall is noted, its entry is lost in a crash, and the object expires",
     "settle; crash a2 7; settle; wait 1500; poll; settle; start a2; poll; settle; unpin a2 d; crash a2 8; "
     "publish c1 o0 green all expiring; wait 35; settle; crash c1 5; share d1 o0 a; start a2; publish c1 o0 amber all ended; "
     "settle; settle; start c1; recall c1 o0 id", CURED},
    {"a sibling's share that this node has taken back holds up no receipt for another object",
     "group a1 hidden; admit a1 b; admit a1 c; settle; publish b1 o02 red group plain; stop a2; correct b1 o0; start "
     "a2; unpin a2 c; wait 1500; recall b1 o2 id", CURED},
    {"a recall waits for a reader's restored node that only a sibling had heard of",
     "publish a2 o0 amber b plain; settle; add b2 copy; crash a2 0; settle; recall a1 o0 value; start a2; crash b2 0; "
     "settle", CURED},
    {"a recall is called complete without a reader's restored node that never had a link to the author",
     "publish c1 o0 amber b plain; settle; add b2 copy; crash c1 0; settle; wait 30000; stop b2; start c1; recall c1 o0 value; "
     "settle", CURED},
    {"a revoked node's group object does not go to a member that was suspended at its publication",
     "group a1 history; admit a1 b; admit a1 c; settle; backup a2; suspend a2 c; publish a2 o1 amber group value; lose"
     " a2; resume a1 c", CURED},
    {"a recall is complete that a sibling had made 76 days before",
     "publish a1 o0 amber b plain; settle; stop a1; recall a2 o0 filter; days 76; start a1; recall a1 o0 id", CURED},
    {"a restored reader that reopens a recall is asked for its last receipt",
     "publish b1 o0 amber+strict ac plain; settle; stop a1; days 76; unpin a2 b; start a1; recall b1 o0 value; add a3 "
     "copy; stop a3; settle", CURED},
    {"a correction at a sibling misses a reader of the second sending",
     "add a3 empty; publish a3 o4 green cd plain; resend a3 o4 bd first; settle; correct a2 o4", CURED},
    {"a replacement block puts the earlier of two forms first at a sibling, after 76 days",
     "publish a1 o01 amber bd plain; publish a1 o0 green d tied; days 76; publish a2 o1 amber+strict bc value", CURED},
    {"narrowing reaches a hidden group's member, although the version last went to somebody else",
     "group a1 hidden; admit a1 b; admit a1 d; settle; publish b1 o3 red group plain; resend b1 o3 c first; publish b1"
     " o3 green ac value", CURED},
    {"a correction at an added node misses a reader of the second sending",
     "add a3 empty; settle; publish a2 o2 red b plain; resend a2 o2 d newest; settle; correct a3 o2", CURED},
    {"a group keeps its own form, when the publication of a later form with the same date is recalled",
     "group a1 history; admit a1 b; settle; publish b1 o0 green all plain; publish b1 o0 amber group value; publish b1"
     " o0 green all tied; withdraw b1 o0", CURED},
    {"a reader that was unpinned lacks what remains of a block, if that also went to a group",
     "group a1 plain; admit a1 c; publish a1 o012 red cd plain; unpin a1 d; publish a1 o1 green bc value; resend a1 o2"
     " group newest; publish a2 o0 amber+strict c plain", CURED},
    {"a share of the earlier of two forms counts at one node, after 76 days",
     "publish c1 o0 amber all plain; publish c1 o0 green ad tied; days 76; share b1 o0 a", CURED},
    {"a correction at a sibling misses a reader that is away and waits for a second sending",
     "stop b1; days 76; publish a2 o0 green c plain; settle; resend a2 o0 b newest; settle; correct a1 o0", CURED},
    {"history waits half a minute for the first message from an added sibling",
     "group a1 hidden-history; admit a1 b; settle; publish a2 o0 green group plain; add a3 empty; settle; admit a1 d; "
     "settle; leave d1", CURED},
    {"an acknowledged object is dropped for all because one reader is barred",
     "publish a1 o2 green all plain; agree a1 b; crash a1 0; start a1; publish a1 o2 red bcd retained", CURED},
    {"a value that crossed a removal hides the same value for all",
     "group b1 history; admit b1 a; publish a1 o3 green all list; settle; resend a2 o3 group first; remove b1 a", CURED},
    {"a member that is removed at once gets an old version alone",
     "group b1 history; admit b1 c; publish b1 o01 amber group plain; publish b1 o1 amber+strict group value; settle; "
     "publish b1 o1 amber group plain; admit b1 a; remove b1 a; publish b1 o0 red group value", CURED},
    {"the search for a sibling's end skips unreadable pages",
     "edition a1 o34 bd first; settle; crash a2 5; unreadable a1 pages; edition a2 o3 bcd first; settle", CURED},
    {"a copy keeps a value on its list",
     "edition a2 o3 d first; unpin a2 c; stop a2; days 76; edition a1 o1 b first; cut a2 a1; start a2; settle", CURED},
    {"an admin that passed an object on twice never confirms its recall",
     "group a1 hidden-history; admit a1 b; admit a1 d; settle; publish b1 o012 amber+strict group plain; wait 250; "
     "wait 35; crash a1 6; publish b1 o1 red group value; settle; withdraw b1 o0", CURED},
    {"a share that a crash has doubled survives an erasure",
     "group b1 history; admit b1 d; publish b1 o2 red ad plain; settle; crash d1 12; request b1 o2 d; share d1 o2 c; "
     "start d1; settle; erase b1 o2 first", CURED},
    {"the readers of a recalled original count as having its copy",
     "edition a1 o45 bc first; settle; stop a1; days 76; edition a2 o4 cd first; start a1; edition a1 o5 bcd first; "
     "edition a2 o45 cd first", CURED},
    {"a value stays only in the form of a group that its author has left",
     "group a1 history; admit a1 b; admit a1 c; publish b1 o4 green all list; settle; resend b1 o4 group newest; "
     "resend b1 o4 c newest; leave b1; withdraw b1 o4", CURED},
    {"an admin passes on a version that was replaced",
     "group b1 hidden-history; admit b1 a; admit b1 d; settle; publish a2 o6 amber group plain; agree a1 b; publish a2"
     " o6 amber group plain; settle; terminate b1 a; resend a1 o6 group first; wait 35", CURED},
    {"an old version is published again after the end of a group",
     "group b1 history; admit b1 a; settle; publish a1 o1 red group plain; stop a2; wait 250; start a2; publish a2 o1 "
     "amber group revoked; close b1; settle; resend a2 o1 bcd first", CURED},
    {"only one node gets the object of an author that was long away",
     "publish b1 o0 green all plain; stop b1; days 76; settle; days 31; start b1; settle; settle; days 76", CURED},
    {"a corrected version goes to a new reader after a crash in the correction",
     "publish a2 o0 amber c plain; settle; crash a1 2; correct a1 o0; settle; resend a2 o0 b first", CURED},
    {"a pin stays removed at a sibling after a crash",
     "crash a2 0; start a2; wait 35; unpin a2 c; publish c1 o2 green all value", CURED},
    {"an added node gets a corrected version that is published again",
     "publish a1 o5 green all plain; settle; correct a2 o5; add a3 empty; settle; resend a2 o5 d first", CURED},
    {"a part stays for two publications that were recalled at two nodes at once",
     "publish a2 o5 amber all list; agree b1 c; resend a1 o5 bd newest; settle; cut a1 a2; withdraw a2 o5; withdraw a1"
     " o5", CURED},
    {"an older version comes late to a reader that had shared the recalled one",
     "publish a1 o0 red bc value; resend a2 o0 bd newest; crash a2 0; publish a1 o0 green bd plain; settle; start a2; "
     "crash c1 12; stop d1; publish a1 o0 amber d plain; share b1 o0 c; wait 1500", CURED},
    {"a hidden group's member returns while its admin has unpinned the author",
     "group a1 hidden; admit a1 b; admit a1 c; settle; stop c1; publish b1 o0 amber group plain; days 26; days 26; "
     "days 26; unpin a2 b", CURED},
    {"a follower polls while an author is unpinned for less than a second",
     "publish a2 o2 green d plain; agree a1 b; share d1 o2 b; wait 250; unpin b1 a; poll; pin b1 a", CURED},
    {"the recall of its neighbour takes an object that was also sent to a group",
     "group a1 plain; admit a1 b; admit a1 c; admit a1 d; settle; publish b1 o012 green all plain; resend b1 o1 group "
     "newest; settle; resend b1 o1 c newest; remove a2 c; settle; erase b1 o0 newest; withdraw b1 o2", CURED},
    {"history crosses a sibling's stricter form with the same date",
     "group a1 hidden-history; admit a1 d; settle; wait 250; publish a1 o3 green group plain; settle; publish a2 o3 "
     "red bd tied; admit a2 b", CURED},
    {"a hidden group's history is due while its admin awaits the replacement of a block",
     "group c1 hidden-history; admit c1 b; settle; publish b1 o012 red group plain; settle; cut b1 c1; recall b1 o2 "
     "id; settle; admit c1 d; settle", CURED},
    {"a version expires in the outbox of an added node, and the older one stays",
     "group a1 history; admit a1 b; settle; add a3 empty; publish a2 o6 amber+strict group plain; stop a1; publish a3 "
     "o6 amber+strict bcd expiring; settle", CURED},
    {"a share of the earlier of two forms counts, after a copy that waited",
     "publish c1 o3 amber+strict a plain; crash c1 0; start c1; resend c1 o3 all newest; publish c1 o3 amber a tied; "
     "settle; share d1 o3 a", CURED},
    {"a sibling copies the stricter form of a correction for a reader of both",
     "publish a2 o0 amber bcd plain; settle; publish a1 o0 green b tied; settle; cut a1 a2; correct a2 o0; days 76", CURED},
    {"the earlier of two forms returns if the later is recalled while the index cannot be read",
     "publish a2 o1 red b plain; settle; publish a1 o1 green b tied; settle; stop a2; unreadable b1 index; recall a1 "
     "o1 id; settle; mend b1; settle", CURED},
    {"an older share returns if the later is recalled while pages cannot be read",
     "publish a2 o5 green d plain; settle; share d1 o5 c; settle; correct a1 o5; settle; stop a2; stop d1; unreadable "
     "c1 pages; recall a1 o5 id; settle; stop c1; mend c1; start c1; settle", CURED},
    {"an older share returns if the later is recalled while the index cannot be read",
     "publish a2 o5 green d plain; settle; share d1 o5 c; settle; correct a1 o5; settle; stop a2; stop d1; unreadable "
     "c1 index; recall a1 o5 id; settle; stop c1; mend c1; start c1; settle", CURED},
    {"an older share is shown in the second after the disk can be read again",
     "publish a2 o5 green d plain; settle; share d1 o5 c; settle; correct a1 o5; settle; stop a2; stop d1; unreadable "
     "c1 pages; recall a1 o5 id; settle; mend c1; settle", CURED},
    {"an older share is shown after a recall in a lost node's name, which came while its reader could not read",
     "publish a1 o5 red d plain; settle; share d1 o5 c; settle; correct a2 o5; settle; add a3 copy; settle; revoke a2; "
     "settle; stop a1; stop d1; unreadable c1 pages; recall a3 o5 id; settle; mend c1; settle", CURED},
    {"a recall never completes, because a second-hand reader holds the object as evidence",
     "publish a1 o0 green d plain; settle; share d1 o0 c; settle; hold c1 o0; recall a1 o0 id", CURED},
    {"a recall is called complete although the admin of a hidden group has unpinned a member that is off",
     "group a1 hidden-history; admit a1 b; admit a1 d; settle; publish b1 o0 green group plain; settle; recall b1 o0 id; "
     "crash d1 0; stop a2; settle; start a2; unpin a1 d; settle", CURED},
    {"an object that crossed its author's removal reaches a member by name",
     "group a1 plain; admit a1 d; settle; admit a2 b; wait 35; publish b1 o0 green ac plain; remove a2 b; resend b1 o0"
     " group newest; resend b1 o0 ad newest", CURED},
    {"a reader leaves for 76 days just as an older object comes from an author that was off",
     "publish c1 o1 green all plain; stop c1; days 1; start c1; stop a2; days 76", CURED},
    {"a payload expires during a reader's short absence, after its author's long one",
     "publish c1 o1 green all plain; stop c1; days 70; stop b1; start c1; days 6", CURED},
    {"a RED payload expires because author and reader are off in turn",
     "stop b1; publish c1 o1 red b plain; settle; stop c1; start b1; days 40; stop b1; start c1; days 40", CURED},
    {"an older version is on its way over a working link when the newer one is recalled",
     "group a1 history; admit a1 b; admit a1 c; settle; publish a1 o1 amber+strict bc plain; publish a2 o1 green group"
     " plain; wait 15; recall a2 o1 id; wait 15", CURED},
    {"a replacement brings the share of a corrected version to the admin's added node",
     "group b1 hidden-history; admit b1 a; admit b1 c; settle; publish a2 o02 red group plain; settle; correct a2 o0; settle; "
     "add b2 empty; publish a2 o2 red b plain", CURED},
    {"and to a second-hand reader's",
     "publish a1 o012 green c plain; settle; stop c1; start c1; share c1 o0 b; share c1 o1 b; share c1 o2 b; settle; "
     "correct a1 o0; settle; add b2 empty; settle; recall a1 o2 id", CURED},
    {"an order turns the end of a part that stays into a recall, and the sibling then takes it from all",
     "publish b1 o34 green all plain; add b2 copy; settle; resend b1 o3 all newest; settle; resend b2 o4 a newest; crash b1 0; "
     "withdraw b2 o4; start b1; withdraw b1 o3", CURED},
    {"a new member gets an older version, while the node of the newer one is off",
     "group b1 history; admit b1 a; settle; publish a2 o1 amber group plain; settle; publish a1 o1 amber group plain; settle; "
     "stop a1; admit b1 c; settle", CURED},
    {"--again-to sends an older version, because a sibling has published the newer one",
     "unpin a1 c; settle; publish a2 o2 amber all plain; settle; publish a1 o2 amber all plain; settle; pin a1 c; settle; "
     "again-to a2 c; settle", CURED},
    {"a value leaves its list while the certificate of a reader's second node has expired",
     "add b2 empty; days 31; edition a2 o23 bcd first; days 76; edition a1 o02 b first", CURED},
    {"a reader is restored twice from one backup, and a revoked node had copied an object for it in between",
     "group b1 history; admit b1 a; settle; publish a2 o1 green group plain; backup c1; lose c1; restore c1; settle; "
     "admit b1 c; revoke a2; lose c1", CURED},
    {"a node that has only a copy recalls, and a revoked sibling had copied a copy for a reader",
     "stop a1; publish a2 o2 green bd plain; add b2 empty; days 76; revoke a2; recall a1 o2 value", CURED},
    {"a restored node sends as history what the lost one kept from a suspended member",
     "backup a2; group a1 history; admit a1 b; admit a1 c; settle; suspend a2 c; publish a2 o1 amber group value; lose a2; "
     "restore a2; resume a1 c", CURED},
    {"an author is unpinned before its ML-KEM ciphertexts have come",
     "publish c1 o0 red ad plain; unpin a1 c; days 1", CURED},
    {"a reader is unpinned while its request for an epoch's secret waits",
     "publish c1 o0 red ad plain; wait 15; stop c1; days 1; start c1; settle; unpin c1 d", CURED},
    {"a weaker label is published again after a crash kept it in",
     "publish c1 o3 amber+strict ad value; crash c1 3; publish c1 o3 green ab tied", CURED},
    {"a node copies for a new member, while another recalls the group's publication",
     "group a1 history; admit a1 b; settle; publish a1 o0 amber group plain; settle; cut a1 a2; cut a2 b1; cut a2 c1; cut a2"
     " d1; resend a2 o0 d newest; withdraw a2 o0; wait 250; admit a1 c; settle", CURED},
    {"a node copies for a new partner, while another recalls the publication for all",
     "unpin a1 c; settle; publish a1 o0 amber all plain; resend a1 o0 d newest; settle; pin a1 c; settle; cut a1 a2; cut a2 "
     "b1; cut a2 c1; cut a2 d1; withdraw a2 o0; wait 250; again-to a1 c; settle", CURED},
    {"a node copies for a sibling that is back, which recalls one of the publications",
     "group a1 history; admit a1 c; settle; publish a2 o01 amber all plain; publish a2 o0 red group plain; stop a2; days 76;"
     " resend a1 o0 bd newest; start a2; withdraw a2 o0", CURED},
    {"a sibling's copy of the earlier label comes to the node that changed it",
     "publish a1 o0 green b plain; settle; publish a2 o0 amber+strict bc tied; crash a2 0; days 76", CURED},
    {"a node copies the earlier label before it knows the readers of the later one",
     "publish a1 o0 green b plain; settle; cut a2 a1; publish a2 o0 red b tied; days 76", CURED},
    {"a node that was cut off for months copies the earlier label",
     "publish a1 o0 green b plain; settle; cut a1 a2; cut a1 b1; cut a1 c1; cut a1 d1; publish a2 o0 red b tied; days 76", CURED},
    {"a replacement brings an added node a version whose correction is still on its way",
     "publish a1 o01 amber bc plain; settle; correct a2 o0; stop a2; add b2 empty; settle; recall a1 o1 id", CURED},
    {"a second-hand reader is first heard of after the recall was complete, and its last receipt was dropped",
     "publish b1 o1 green a plain; wait 250; share a2 o1 c; unpin a2 c; recall b1 o1 id; wait 35; unpin c1 b; settle", CURED},
    {"a node that was cut off for months has an older order for the same object",
     "publish a1 o0 amber bc plain; settle; cut a2 a1; cut a2 b1; cut a2 c1; cut a2 d1; recall a2 o0 id; add a3 empty; days "
     "76", CURED},
    {"a weaker label is cut off by a crash while it continues an earlier publication",
     "group b1 hidden; admit b1 d; publish b1 o0 amber group plain; publish b1 o0 amber+strict a plain; crash b1 3; "
     "publish b1 o0 green group tied", CURED},
    {"an author is unpinned before it is asked for an expired payload",
     "unpin c1 a; settle; publish a1 o0 amber c plain; days 31; days 76; pin c1 a; settle; wait 20000; unpin c1 a; wait "
     "90000", CURED},
    {"an author is unpinned and pinned while such a request waits for its link",
     "unpin c1 a; settle; publish a1 o0 amber c plain; days 31; days 76; pin c1 a; settle; wait 20000; stop a1; wait "
     "70000; unpin c1 a; pin c1 a", CURED},
    {"such a copy is recalled, and hides the later label",
     "publish a1 o01 amber bc plain; resend a2 o0 all newest; settle; cut a1 a2; cut a1 b1; cut a1 c1; cut a1 d1; publish"
     " a1 o0 red bc tied; withdraw a1 o0; days 76", CURED},
    {"a subscriber keeps a recalled object that it had not confirmed",
     "publish a1 o0 green all plain; settle; poll; recall a1 o0 id", CURED},
    {"or one whose next version it may not see",
     "publish a1 o0 green all plain; settle; poll; publish a1 o0 red bcd plain", CURED},
    {"or the second of two, if it is cut off after the first withdrawal",
     "publish a1 o012 green all plain; settle; poll; recall a1 o0 id; recall a1 o1 id", CURED},
    {"a publication is recalled before the narrowing of its part has been judged",
     "publish c1 o0 green ad value; resend c1 o0 bd newest; publish c1 o0 amber+strict ab value; withdraw c1 o0; "
     "unreadable c1 some; publish c1 o0 amber bd plain; mend c1; withdraw c1 o0", CURED},
    {"a request that waited for a reader's key goes when that reader is back, not a minute later",
     "publish b1 o1 amber all plain; stop d1; days 76; start d1; request b1 o1 d; settle; erase d1 o1 first", CURED},
    {"a hidden group is closed while a sibling removes a member",
     "group a1 hidden; admit a1 b; admit a1 d; settle; publish b1 o0 amber group plain; settle; wait 1; remove a1 d; "
     "close a2", CURED},
    {"a member returns that was out while part of a block was recalled",
     "group a1 history; admit a1 b; admit a1 c; settle; publish a2 o01 amber group plain; remove a2 b; recall a2 o1 id; "
     "settle; admit a1 b", CURED},
    {"a member that was off and out during a recall returns to another member's objects",
     "group a1 history; admit a1 b; admit a1 c; settle; stop b1; publish c1 o01 amber group plain; settle; remove a1 b; "
     "settle; recall c1 o1 id; settle; start b1; settle; admit a1 b", CURED},
    {"two nodes each recall one of a corrected object's two publications",
     "publish a2 o2 green all plain; settle; resend a1 o2 b newest; correct a1 o2; settle; stop a2; withdraw a1 o2; start"
     " a2; withdraw a2 o2", CURED},
    {"a part stays for a third publication, and with the readers of two that were recalled at two nodes at once",
     "add b2 copy; publish b1 o0 amber ac plain; publish b1 o0 red cd value; settle; resend b1 o0 ac newest; resend b1 o0"
     " d newest; wait 35; withdraw b1 o0; withdraw b2 o0", CURED},
    {"a sibling's late erasure spares a later version that the hidden group's admin has passed on",
     "group a1 hidden; admit a1 b; admit a1 c; settle; publish c1 o0 green all plain; crash a1 0; erase a2 o0 newest; "
     "publish c1 o0 green group revoked", CURED},
    {"a recall that meets an unreadable index leaves the same version from another publication",
     "group a1 history; admit a1 b; publish b1 o1 green acd plain; settle; resend b1 o1 group newest; close a2; "
     "unreadable a1 index; settle", CURED},
    {"a version that waits for a closed group still goes to the readers that are named for it",
     "group a1 history; admit a1 c; settle; publish c1 o3 green all plain; settle; stop c1; close a1; start c1; "
     "publish c1 o3 amber group value; publish c1 o3 green abd tied", CURED},
    {"followers lose an object whose author is removed while a sibling closes the group",
     "group a1 history; admit a1 b; admit a1 c; settle; publish b1 o0 amber group plain; settle; poll; "
     "remove a1 b; close a2", CURED},
    {"all nodes forget alike that a value had left its list",
     "edition a2 o12 cd first; edition a1 o12 bc first; stop a1; edition a2 o2 bcd first; days 76; days 76; edition a2 o1 "
     "b first", CURED},
    {"a follower keeps the form that it gets last",
     "group a1 history; admit a1 c; publish a1 o0 amber group plain; settle; crash a1 6; publish a2 o0 green all tied; "
     "wait 15; poll; start a1; withdraw a1 o0", CURED},
    {"an old file that crosses a sibling's narrowing brings no older version back",
     "publish a1 o0 amber b plain; publish a1 o0 green b plain; settle; cut a1 a2; publish a1 o0 red c plain; wait 1; "
     "resend a2 o0 b first; wait 15; wait 5", CURED},
    {"a blocklist that is made anew leaves out an old file that has crossed a narrowing",
     "publish a1 o0 green bc plain; publish a1 o0 green bc plain; settle; publish a1 o0 amber b plain; stop a1; stop b1; "
     "resend a2 o0 bc first; settle; stop a2; start a1; crash c1 0; start c1; settle", CURED},
    {"a correction reaches a new member after a neighbour's recall, if the other members also got the object by name",
     "group b1 history; admit b1 a; admit b1 d; settle; publish a2 o02 amber group plain; remove b1 d; admit b1 c; "
     "resend a1 o0 bd newest; settle; correct a2 o2; correct a2 o0", CURED},
    {"blocklists and followers lose a share when its author recalls it, although the sharer is off",
     "publish b1 o0 green c plain; settle; share c1 o0 d; settle; poll; stop c1; recall b1 o0 id; settle; poll", CURED},
    {"a blocklist does not keep a recalled value while the index cannot be read",
     "publish a2 o0 amber b plain; settle; unreadable a2 index; recall a1 o0 value; settle", CURED},
    {"the author's recall reaches the blocklist through the first of two shares, when the second has gone",
     "group a1 hidden-history; admit a1 b; admit a1 c; settle; publish b1 o0 green group plain; settle; poll; "
     "recall b1 o0 value; stop b1; start b1; wait 15; stop a1; settle", CURED},
    {"the correction of a version for fewer readers is not passed on to one that was left out",
     "group a1 hidden-history; admit a1 b; admit a1 c; settle; publish c1 o0 amber+strict group plain; correct c1 o0; settle; "
     "publish c1 o0 green a value; correct c1 o0", CURED},
    {"nor is it, to a member that has lost the wrong version because an earlier correction could not follow",
     "group a1 hidden; admit a1 b; admit a1 c; settle; publish c1 o0 amber group plain; settle; leave c1; settle; correct c1 o0; "
     "settle; publish c1 o0 green a value; correct c1 o0", CURED},
};
/* clang-format on */
const size_t known_count = countof(known_histories);
static_assert(countof(known_histories) <= KNOWN_MAX, "raise KNOWN_MAX");

/* A change of generator.c gives these seeds other histories. */
const unsigned known_seeds[] = {200, 201, 202, 203, 205, 207, 210, 211, 212, 213, 215, 216, 217, 218, 219, 220, 221, 222, 224, 225};
const size_t known_seed_count = countof(known_seeds);
