#include "tests/world/histories/known.h"

#define OPEN  true
#define CURED false

/* clang-format off */
const struct known known_histories[] = {
    {"narrowing what two nodes published",
     "publish a1 o0 green bc plain; settle; publish a2 o0 green bc plain; settle; publish a2 o0 green b plain", CURED},
    {"a correction at one node, after another has sent the object to a further reader",
     "publish a2 o0 green b plain; settle; resend a2 o0 c newest; settle; correct a1 o0; settle", CURED},
    {"a lost node's copy for a further reader, while two other nodes remain",
     "add a3 empty; settle; publish a2 o01 green b plain; settle; resend a2 o1 c newest; settle; revoke a2; settle; "
     "recall a1 o1 id; settle", CURED},
    {"a lost node's copy that is older than its payload",
     "add a3 empty; settle; publish a2 o0 green b plain; settle; resend a2 o0 c newest; days 31; days 31; days 31; revoke a2; "
     "settle; recall a1 o0 id; settle", CURED},
    {"a payload that waits for its epoch while its author is unpinned",
     "publish c1 o0 green all plain; unpin a2 c; settle; pin a1 c; settle; recall c1 o0 value", CURED},
    {"a correction of what one reader has lost with its publication",
     "publish a2 o0 amber cd plain; resend a2 o0 bc newest; withdraw a2 o0; correct a2 o0", CURED},
    {"the recalled file after a restore from before the recall",
     "publish b1 o0 green ac plain; backup b1; recall b1 o0 id; lose b1; restore b1; resend b1 o0 all first", CURED},
    {"narrowing what the lost node published after the backup",
     "backup b1; publish b1 o0 red acd plain; lose b1; restore b1; publish b1 o0 amber ad value", CURED},
    {"a recall of what a lost admin has passed on",
     "group b1 hidden; admit b1 a; admit b1 d; wait 1500; publish a1 o0 red group list; backup b1; lose b1; "
     "recall a1 o0 id", CURED},
    {"a correction after the publication for a group was recalled",
     "group a1 plain; admit a1 b; publish a1 o0 green group plain; settle; resend a2 o0 c newest; withdraw a2 o0; settle; "
     "correct a1 o0", CURED},
    {"a restored node waits minutes for a sibling that was restored before it",
     "backup a1; lose a1; restore a1; stop a1; settle; backup a2; lose a2", CURED},
    {"a reader's added node gets an object hours after the author's restore",
     "publish a2 o0 amber all plain; backup a2; lose a2; add b2 copy", CURED},
    {"a restored only node recalls a publication whose part has a later version",
     "publish b1 o01 amber+strict ac plain; publish b1 o1 amber ac tied; backup b1; publish b1 o1 green acd plain; lose b1; "
     "restore b1; withdraw b1 o0", CURED},
    {"a restored only node does not know the publications since its backup",
     "backup b1; publish b1 o0 amber a plain; lose b1; restore b1; withdraw b1 o0", CURED},
    {"a recall is complete while a member of a hidden group is off",
     "group a1 hidden-history; admit a1 b; admit a1 c; settle; publish b1 o0 amber group plain; settle; stop c1; recall b1 o0 id; "
     "settle", CURED},
    {"a new pin does not reach a sibling that was away for months",
     "unpin a1 b; wait 1500; stop a2; days 76; pin a1 b; start a2; settle; publish a2 o6 red bd value", CURED},
    {"a twice restored reader requests a payload that a lost node's recall has dropped",
     "backup c1; lose c1; publish a1 o1 green all plain; restore c1; revoke a1; recall a2 o1 filter; lose c1", CURED},
    {"the payload of a kept list stays in transit when both nodes are lost",
     "edition a1 o0 c self; backup a2; revoke a1; lose a2", CURED},
    {"an unpinned reader lacks the rest of a block that another node narrows",
     "group a1 history; admit a1 b; admit a1 c; settle; publish a1 o01 green all plain; unpin a2 d; resend a2 o1 group newest; "
     "publish a2 o0 amber+strict group value", CURED},
    {"a restored reader lacks what was published again while it was lost",
     "group a1 hidden-history; admit a1 c; backup b1; publish a1 o4 green group plain; recall a1 o4 id; lose b1; "
     "resend a1 o4 bcd again; restore b1; unpin a1 b", CURED},
    {"a value leaves its list while the node that published it is lost and not yet revoked",
     "backup a2; edition a2 o5 bd first; lose a2; edition a1 o1 cd first", CURED},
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
    {"a restored reader, and a replaced author",
     "backup b1; publish a1 o0 green b plain; revoke a1; lose b1; restore b1", CURED},
    {"a restore from before an erasure",
     "publish b1 o0 green a plain; settle; backup a1; erase a2 o0 newest; lose a1; restore a1", CURED},
    {"a recall before the first link",
     "stop a1; start a1; publish a1 o0 green b plain; recall a1 o0 id", CURED},
    {"the old file after a correction",
     "group a1 plain; admit a1 b; settle; publish a1 o0 green group plain; settle; correct a1 o0; settle; "
     "resend a1 o0 c first", CURED},
    {"narrowing while a reader is unpinned",
     "publish a1 o0 green bc plain; settle; unpin a1 c; publish a1 o0 amber b plain; settle; pin a1 c", CURED},
    {"a reader's restore after a recall",
     "backup b1; publish a1 o0 green b plain; settle; recall a1 o0 id; lose b1; restore b1", CURED},
    {"a removed member of a hidden group",
     "group a1 hidden; admit a1 b; admit a1 c; settle; publish b1 o0 amber group plain; settle; remove a1 c", CURED},
    {"history for a member that is unpinned meanwhile",
     "group a1 history; admit a1 b; settle; publish a1 o0 green group plain; settle; stop a1; admit a2 c; unpin a2 c; "
     "start a1; settle; pin a2 c", CURED},
    {"narrowing after a restore",
     "publish b1 o0 green acd plain; settle; publish b1 o0 green ac plain; backup b1; lose b1; restore b1; "
     "publish b1 o0 green a plain", CURED},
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
    {"a follower of a lost node, after the old withdrawals are pruned",
     "group a1 plain; admit a1 b; admit a1 c; settle; publish a2 o2 amber group plain; publish a1 o2 green b plain; settle; "
     "backup a1; publish b1 o1 green group plain; settle; poll; lose a1; publish b1 o1 amber group plain", CURED},
    {"a version that ends when the older one's payload has expired",
     "publish b1 o0 green c plain; poll; publish b1 o0 green all retained; days 76", CURED},
    {"a recall that arrives while its author is being unpinned",
     "group a1 plain; admit a1 b; wait 250; publish b1 o0 amber group value; unpin a1 b; recall b1 o0 value", CURED},
    {"two restores from one backup",
     "backup b1; lose b1; restore b1; settle; publish a1 o0 green all value; lose b1", CURED},
    {"copies of two versions with one date",
     "publish c1 o0 amber+strict ab plain; publish c1 o0 green all tied; settle; days 76", CURED},
    {"a stolen node, two persons and an agreement",
     "two-persons a1; agree a1 b; settle; publish a1 o0 red b plain; publish a1 o1 green bc plain; settle; suspend a2 c; "
     "erase a2 o1 newest; plant a1; revoke a1", CURED},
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
    {"a thief's token in the backup of an only node",
     "plant d1; backup d1; lose d1; restore d1; lose d1", CURED},
    {"a lost node's object is narrowed while a reader is unpinned",
     "publish a2 o0 amber bd plain; settle; revoke a2; unpin a1 d; settle; publish a1 o0 green b plain; settle", CURED},
    {"a lost node's object is recalled while a reader cannot read it",
     "publish a2 o0 green c plain; settle; revoke a2; settle; unreadable c1 pages; recall a1 o0 id; settle", CURED},
    {"a suspension after all keys had lapsed",
     "days 76; suspend a2 c; settle; publish a1 o0 red bc plain", CURED},
    {"secrets that reach a restored node when the payloads have expired",
     "group a1 history; admit a1 b; settle; backup b1; publish a1 o0 amber group plain; settle; correct a2 o0; wait 1500; lose b1; "
     "restore b1; stop a2; days 76", CURED},
    {"a lost node's object is recalled while a reader is away for months",
     "publish a2 o0 green c plain; settle; revoke a2; settle; stop c1; recall a1 o0 id; days 76", CURED},
    {"two nodes make the same recall in a lost node's place",
     "publish a1 o01 green bd plain; settle; backup a1; lose a1; restore a1; backup a2; lose a2; recall a1 o1 id; "
     "settle; restore a2", CURED},
    {"a block that arrives in the same round as its recall",
     "group a1 hidden-history; admit a1 b; stop c1; wait 1500; add b2 empty; wait 250; publish a1 o1 green group value; "
     "recall a1 o1 filter", CURED},
    {"a reader is restored after its author's only node",
     "backup b1; backup a2; publish b1 o5 amber all plain; lose b1; restore b1; lose a2", CURED},
    {"the same for a direct block",
     "backup b1; backup a1; publish b1 o6 red acd plain; lose b1; restore b1; lose a1", CURED},
    {"a value leaves its list while its block is being replaced",
     "edition a2 o023 bcd first; stop a2; wait 1500; edition a1 o02 bd first; edition a1 o2 b first; start a2; unlist a2 "
     "o3", CURED},
    {"a group is closed while a node is lost",
     "group a1 hidden; admit a1 b; backup a1; publish a1 o3 red group plain; lose a1; close a2", CURED},
    {"a former member, when the group is closed after its author's node was lost",
     "group a1 plain; admit a1 b; settle; publish a1 o0 green group plain; settle; remove a1 b; revoke a1; close a2", CURED},
    {"the rest of a lost node's block, for a reader that was off",
     "backup d1; publish a1 o01 green all plain; revoke a1; recall a2 o1 id; lose d1", CURED},
    {"a reader that cannot open the epoch after months",
     "publish b1 o2 amber a plain; stop a2; days 76; recall b1 o2 id", CURED},
    {"a crash while a thief's grants arrive",
     "plant a1; crash a2 1; settle; revoke a1", CURED},
    {"a version expires before the older one has arrived",
     "group a1 hidden; admit a1 c; settle; publish a1 o0 green all plain; publish a2 o0 amber+strict group retained; crash "
     "a2 0; settle; wait 1500; settle; start a2; crash a2 4; settle", CURED},
    {"a hidden group's object is sent to its admin again, and its block is replaced",
     "group b1 hidden; admit b1 a; admit b1 c; settle; publish a1 o01 green group plain; resend a1 o0 b first; publish a1 "
     "o1 red b value", CURED},
    {"a correction for a removed member, while the admin's node that passed the object on is lost",
     "group a1 hidden-history; admit a1 b; admit a1 c; settle; publish b1 o6 green group plain; settle; remove a2 c; "
     "backup a1; lose a1; correct b1 o6", CURED},
    {"a second recall from a block, while a reader that missed the first is off",
     "publish a1 o012 amber bd plain; settle; unpin a1 b; recall a1 o1 id; settle; stop b1; pin a1 b; settle; recall a1 o2 "
     "id; settle", CURED},
    {"a restore from a backup that was made just after a restore",
     "backup b1; publish a1 o0 green bc plain; lose b1; restore b1; backup-anew b1; lose b1", CURED},
    {"an erasure while a request about the value waits to be sent",
     "publish b1 o1 amber a plain; stop b1; start b1; request b1 o1 a; erase b1 o1 first", CURED},
    {"a version for fewer readers follows a correction that waits to be passed on",
     "group b1 hidden-history; admit b1 c; admit b1 d; settle; backup d1; publish c1 o2 amber group plain; "
     "resend c1 o2 abd newest; lose d1; correct c1 o2; wait 15; publish c1 o2 green ab plain", CURED},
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
    {"a restored admin removes the author of a TLP:RED object",
     "group b1 plain; admit b1 a; backup b1; lose b1; publish a2 o4 red group plain; restore b1; remove b1 a", CURED},
    {"an only node is lost after a recall of what no reader had",
     "backup c1; publish c1 o2 amber ad plain; recall c1 o2 id; lose c1", CURED},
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
    {"a reader is restored while the author of a finished recall is off",
     "publish c1 o0 green ad plain; recall c1 o0 id; settle; backup d1; stop c1; lose d1", CURED},
    {"a lapsed node is left out of a replacement",
     "stop a2; publish a1 o24 amber+strict bcd plain; days 76; publish a1 o4 red bd value", CURED},
    {"a second restore from one backup, after a replacement",
     "backup b1; publish c1 o23 green b plain; lose b1; restore b1; publish c1 o3 amber b expiring; lose b1", CURED},
    {"a part that stays with one reader is no history of its group",
     "group b1 history; admit b1 c; publish b1 o0 amber group plain; publish b1 o0 amber+strict group value; "
     "resend b1 o0 c first; withdraw b1 o0; admit b1 d", CURED},
    {"a removed member's late copy hides the original",
     "group a1 history; admit a1 b; settle; publish b1 o3 green group plain; settle; backup b1; backup a1; leave b1; lose b1; "
     "restore b1; lose a1", CURED},
    {"a node is added after a recall in a lost node's name",
     "backup a1; publish a1 o2 amber all list; lose a1; withdraw a2 o2; restore a1; settle; add b2 empty", CURED},
    {"an own node is added after a recall in a lost node's name",
     "backup a1; publish a1 o2 amber all list; lose a1; withdraw a2 o2; restore a1; settle; add a3 empty", CURED},
    {"a sibling has only a copy of what the lost node published",
     "stop a1; settle; publish a2 o2 green bd plain; settle; days 76; start a1; settle; wait 30000; revoke a2; "
     "recall a1 o2 value; settle", CURED},
    {"a correction follows what a lost node passed on",
     "publish b1 o2 green cd plain; settle; share d1 o2 a; backup d1; lose d1; correct b1 o2", CURED},
    {"the file of a corrected version, after the end of its group",
     "group b1 history; admit b1 c; settle; publish c1 o6 amber group plain; correct c1 o6; close b1; settle; "
     "resend c1 o6 ad first", CURED},
    {"a sibling is off for longer than an order is kept",
     "publish a2 o1 green all plain; stop a1; recall a2 o1 value; days 76", CURED},
    {"a lost node's object is recalled while its reader is unpinned",
     "publish a1 o0 amber+strict bc plain; revoke a1; wait 250; unpin a2 b; recall a2 o0 id; settle", CURED},
    {"a late copy in a hidden group without history",
     "group a1 hidden; admit a1 b; settle; publish b1 o3 red group plain; settle; unreadable b1 some; days 76; admit a2 c", CURED},
    {"an ended revocation is refused while its object waits in the outbox",
     "stop b1; start b1; publish b1 o3 green ac plain; publish b1 o3 red c ended", CURED},
    {"a restored node shows what a version replaced that has expired since",
     "publish c1 o01 green b plain; backup c1; publish c1 o0 green all retained; lose c1", CURED},
    {"an older version arrives after the newer one has expired",
     "group a1 hidden-history; admit a1 b; publish a1 o1 green group plain; stop a1; publish a2 o1 green cd retained; settle; "
     "settle; settle; settle", CURED},
    {"a recalled publication turns the order of two versions with one date",
     "group b1 hidden-history; admit b1 a; settle; publish a2 o1 green group plain; settle; publish a1 o1 amber all plain; "
     "publish a1 o1 green b tied; withdraw a1 o1", CURED},
    {"a lost node's recalls are repeated for an hour after two restores",
     "publish b1 o01 amber acd plain; backup b1; days 76; lose b1; restore b1; backup d1; lose d1; "
     "publish b1 o1 amber d value", CURED},
    {"a restored only node does not know its recall in a hidden group",
     "group a1 hidden-history; admit a1 b; settle; backup b1; publish b1 o5 amber group plain; wait 1500; recall b1 o5 id; "
     "lose b1", CURED},
    {"a restored only node does not know the readers of a block that it recalled twice",
     "publish b1 o01 amber ad plain; backup b1; publish b1 o0 green ac revoked; recall b1 o1 id; lose b1", CURED},
    {"a restored only node blocks a value that left its list since the backup",
     "revoke a2; backup a1; edition a1 o06 bd first; edition a1 o6 cd first; lose a1", CURED},
    {"siblings differ about an object that crossed a removal and a crash",
     "group b1 history; admit b1 a; settle; stop b1; slow a1 1500; crash a1 4; start b1; remove b1 a; "
     "publish a1 o2 amber+strict group plain", CURED},
    {"a node that is added just after a restore owes a receipt",
     "group b1 history; admit b1 a; settle; publish a1 o5 green group plain; backup a1; lose a1; withdraw a2 o5; restore a1; "
     "add a3 empty", CURED},
    {"a reader is unpinned while its object waits in the outbox, and pinned again",
     "crash a2 0; start a2; publish a2 o5 amber+strict cd plain; unpin a2 c", CURED},
    {"an erasure at a reader crosses the same value on its way through a group",
     "group a1 hidden; admit a1 b; admit a1 c; publish b1 o3 amber+strict ac list; settle; resend b1 o3 group newest; "
     "erase c1 o3 newest", CURED},
    {"an erased value stays in the relayed payload of a sibling's copy",
     "publish c1 o6 amber a plain; days 76; erase a2 o6 newest", CURED},
    {"a restored admin has lost the removal of a hidden group's member",
     "group b1 hidden-history; admit b1 d; admit b1 c; settle; backup b1; days 2; remove b1 d; settle; lose b1; restore b1; "
     "publish b1 o1 amber group plain", CURED},
    {"a restored admin has lost its hidden group",
     "backup b1; days 2; group b1 hidden; admit b1 d; admit b1 c; settle; lose b1; restore b1; "
     "publish c1 o1 amber group plain", CURED},
    {"a correction is passed on under the label that the agency in between has",
     "publish b1 o0 amber ac plain; settle; share a1 o0 d; publish b1 o0 green a tied; correct b1 o0", CURED},
    {"a recall by filter misses what waits in the outbox",
     "crash c1 0; start c1; publish c1 o4 green abd list; recall c1 o4 filter", CURED},
    {"a node crashes before it has told the id of a publication",
     "group a1 plain; admit a1 b; admit a1 c; publish a2 o01 green all plain; revoke a2; crash a1 8; settle; "
     "publish a1 o1 amber group plain; start a1; withdraw a1 o0", CURED},
    {"a stricter label for one date is lost on its way through a hidden group",
     "group a1 hidden-history; admit a1 b; admit a1 c; settle; publish b1 o0 amber all plain; "
     "publish b1 o0 amber+strict group tied", CURED},
    {"an erasure takes the proofs of the other objects of its block",
     "group a1 hidden-history; admit a1 b; settle; publish b1 o01 amber+strict group plain; erase a1 o1 newest; "
     "admit a2 c", CURED},
    {"a second restore forgets the recall that the first made",
     "publish b1 o3 green all plain; backup b1; lose b1; restore b1; recall b1 o3 id; lose b1", CURED},
    {"a node that is left alone waits for a retired node's copy",
     "publish a2 o1 red bc plain; resend a2 o1 d newest; revoke a2; erase d1 o1 first; unreadable a1 pages", CURED},
    {"a reader that is pinned again is missing from a recall in a lost node's name",
     "publish a2 o01 amber bcd plain; settle; revoke a2; settle; unpin a1 b; stop b1; recall a1 o1 id; settle; pin a1 b; "
     "settle", CURED},
    {"two agencies pass a correction to each other for ever",
     "publish a1 o1 green bc plain; settle; share b1 o1 c; share c1 o1 b; settle; correct a1 o1", CURED},
    {"a node that is restored twice waits for a payload that it had recalled",
     "group a1 history; admit a1 c; settle; backup c1; publish c1 o5 amber+strict group plain; lose c1; restore c1; "
     "recall c1 o5 filter; lose c1", CURED},
    {"an unpinned party never hears that an agreement has ended",
     "agree a1 c; backup a1; settle; unpin a2 c; terminate a2 c; lose a1; publish c1 o5 amber+strict ab plain", CURED},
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
    {"a restored only node waits for an own payload that its readers have dropped",
     "group a1 hidden-history; admit a1 b; wait 15; backup b1; publish b1 o1 amber+strict group plain; lose b1; "
     "close a2", CURED},
    {"a restored node's copies turn the order of two versions with one date",
     "publish b1 o0 amber+strict a plain; backup b1; resend b1 o0 c newest; publish b1 o0 green all tied; lose b1; "
     "add a3 copy", CURED},
    {"an older version shows between a recall in a lost node's name and its own",
     "stop a2; start a2; publish a2 o5 amber bcd plain; backup a2; plant a2; publish a2 o5 amber bcd plain; lose a2; "
     "restore a2; resend a1 o5 cd newest; withdraw a1 o5", CURED},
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
    {"a restored only node remembers the recall of the first version alone",
     "publish c1 o0 amber a plain; publish c1 o0 amber all value; settle; backup c1; recall c1 o0 id; lose c1; "
     "restore c1; resend c1 o0 ad newest; settle", CURED},
    {"a restored member is told of a gap in what a retired node of the hidden group's admin passed on",
     "group a1 hidden; admit a1 b; admit a1 c; settle; backup b1; backup a2; publish c1 o5 green group plain; lose a2; "
     "restore a2; lose b1", CURED},
    {"a hidden group's member is away until what was passed on has expired",
     "group a1 hidden; admit a1 b; admit a1 c; settle; stop c1; publish b1 o0 amber group plain; days 26; days 26; "
     "days 26; publish b1 o1 amber group plain; settle; start c1", CURED},
    {"the only node of a hidden group's admin is restored, and then a member",
     "group b1 hidden; admit b1 c; admit b1 d; settle; backup d1; publish c1 o0 amber group plain; settle; backup b1; "
     "lose b1; restore b1; lose d1", CURED},
    {"a lost node's version is recalled while the node of the older one is off",
     "add a3 copy; settle; publish a1 o0 amber b plain; settle; publish a2 o0 amber b plain; revoke a2; settle; "
     "stop a1; recall a3 o0 id; settle", CURED},
    {"a restored member gets back a version that the hidden group's admin had taken from it",
     "group a1 hidden; admit a1 b; admit a1 c; settle; agree a1 c; settle; backup c1; publish b1 o0 amber group plain; "
     "settle; publish b1 o0 red group plain; settle; lose c1", CURED},
    {"a reader is away until what was shared with it has expired",
     "publish b1 o0 green c plain; publish b1 o1 amber c plain; settle; stop d1; share c1 o0 d; share c1 o1 d; days 26; "
     "days 26; days 26; start d1", CURED},
    {"a value stays in a list because its node could not read it when it left",
     "backup c1; lose c1; edition a1 o4 cd newest; restore c1; edition a2 o4 cd newest; unreadable a2 pages; "
     "edition a1 o0 bd newest; wait 35", CURED},
    {"a second-hand reader's last receipt is lost with the author's node",
     "group a1 hidden-history; admit a1 b; admit a1 c; settle; publish b1 o1 amber+strict group plain; settle; "
     "recall b1 o1 id; wait 35; backup b1; lose b1", CURED},
    {"a restored reader is told of a gap in a retired node's copies",
     "publish a2 o0 amber+strict bd plain; backup d1; days 76; revoke a2; lose d1", CURED},
    {"a restored reader lacks the history that a retired node had copied for it",
     "group a1 history; admit a1 b; settle; publish a2 o01 amber group plain; days 1; backup d1; admit a1 d; settle; "
     "revoke a2; lose d1", CURED},
    {"a receipt that is repeated after 75 days is dropped as too old",
     "publish b1 o0 amber a plain; settle; backup b1; recall b1 o0 id; days 76; lose b1", CURED},
    {"a restored only node does not know what was for all, or for later members",
     "group b1 history; admit b1 a; unpin b1 d; settle; backup b1; publish b1 o0 amber group plain; "
     "publish b1 o1 green all plain; lose b1; restore b1; again-to b1 d; admit b1 c", CURED},
    {"a restored only node's files are published again for later readers",
     "group b1 history; admit b1 a; settle; backup b1; publish b1 o0 amber group plain; lose b1; restore b1; "
     "admit b1 c; settle; resend b1 o0 group newest", CURED},
    {"an only node is restored after its payloads have expired",
     "backup b1; publish b1 o4 amber a plain; lose b1; days 76", CURED},
    {"an added node asks for ever for a payload that was recalled in a lost node's name",
     "edition a2 o4 bcd first; publish c1 o0 green b plain; edition a1 o0 c self; edition a1 o04 bd first; "
     "edition a2 o0 bd first; revoke a1; publish b1 o4 amber ac plain; backup a2; lose a2; restore a2; add a3 empty", CURED},
    {"a restored only node's values since the backup never leave their list",
     "backup a1; edition a1 o05 cd first; revoke a2; lose a1; restore a1; edition a1 o0 bd first", CURED},
    {"a restored only node's next edition brings back a recalled value",
     "revoke a2; edition a1 o6 b first; backup a1; unlist a1 o6; lose a1", CURED},
    {"an object that crosses a removal reaches one of the removed member's nodes",
     "group b1 plain; admit b1 a; admit b1 c; backup a1; lose a1; restore a1; remove b1 a; stop c1; days 76; start c1; "
     "publish c1 o4 green group plain", CURED},
    {"a replacement turns the order of two versions with one date",
     "publish b1 o46 red ac plain; publish b1 o6 green ad tied; recall b1 o4 id", CURED},
    {"a replacement gives a reader that was off the weaker of two labels",
     "stop d1; publish b1 o456 green cd plain; publish b1 o6 amber d tied; settle; recall b1 o4 id; recall b1 o5 id; "
     "settle", CURED},
    {"a restored only node forgets a value that was recalled in a lost node's name",
     "edition a2 o01 b first; revoke a2; backup a1; unlist a1 o1; lose a1", CURED},
    {"the backup of a copied node is restored twice",
     "add a3 copy; backup a3; plant a3; add b2 empty; lose a3; restore a3; publish b1 o4 green acd value; lose a3", CURED},
    {"the erasure of a version in the outbox leaves the one before current",
     "crash a1 0; publish a2 o0 red bcd plain; start a1; publish a1 o0 green all value; erase a2 o0 newest", CURED},
    {"a restored node of a hidden group's admin passes an old object to a new member",
     "group a1 hidden; admit a1 b; settle; backup a2; publish b1 o0 amber group plain; days 1; admit a1 d; settle; "
     "lose a2; restore a2", CURED},
    {"two acts wait for a second person",
     "two-persons b1; publish b1 o12 green a plain; crash b1 6; erase b1 o1 first; erase b1 o2 newest", CURED},
    {"a member leaves while the admin is off",
     "group a1 history; admit a1 c; admit a1 d; settle; leave d1; crash a1 8; stop a2; settle; "
     "publish c1 o2 green group list", CURED},
    {"a subscription from the start begins later at another node",
     "publish a1 o2 amber all plain; settle; correct a1 o2; add a3 copy; backup a3; poll; lose a3", CURED},
    {"two nodes copy two versions with one date for a reader that is back",
     "publish a1 o02 amber bd plain; stop b1; days 76; publish a2 o2 green bd tied; publish a2 o0 amber d value", CURED},
    {"a new node publishes before it has the prekeys of all nodes",
     "group a1 history; admit a1 b; settle; publish b1 o0 red group plain; add b2 empty; stop b2; settle; start b2; "
     "publish b2 o0 amber acd plain", CURED},
    {"two corrections follow two forms of a version",
     "publish a2 o3 amber+strict bd plain; settle; publish a1 o3 amber bc tied; correct a1 o3; correct a1 o3", CURED},
    {"a correction comes while the share of the wrong version waits",
     "publish c1 o1 green bd plain; settle; stop b1; correct c1 o1; start b1; share b1 o1 a", CURED},
    {"a node that is restored twice reads a block after its recall in the lost node's name",
     "backup b1; publish c1 o1 amber+strict bd plain; edition a1 o126 bc newest; lose b1; restore b1; "
     "publish c1 o1 amber ab value; settle; backup c1; settle; correct c1 o1; settle; wait 35; lose c1; restore c1; "
     "suspend a1 c; settle; recall c1 o1 value; settle; lose c1; cut a1 a2", CURED},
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
    {"a restored admin passes an object to a member that joined seconds after it",
     "group a1 hidden; admit a1 b; settle; publish b1 o0 amber group plain; backup a1; settle; admit a2 d; lose a1", CURED},
    {"a correction does not follow a share to an unpinned reader",
     "publish a1 o0 green b plain; settle; share b1 o0 c; settle; unpin b1 c; correct a1 o0; settle", CURED},
    {"the backup's outbox brings back a weaker label, and what has expired",
     "stop c1; start c1; publish c1 o01 green ab plain; backup c1; settle; publish c1 o0 amber a tied; "
     "publish c1 o1 green ab expiring; lose c1", CURED},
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
    {"a retired node's object that came in a replacement is no history",
     "group a1 history; admit a1 d; settle; stop a1; publish a2 o012 amber group plain; admit a2 b; settle; recall a2 o0 id; "
     "revoke a2; recall a1 o1 id; admit a1 c", CURED},
    {"a retired node's copy of a replaced item is not recalled",
     "group a1 history; admit a1 b; admit a1 c; settle; backup a2; publish a2 o01 amber group plain; settle; "
     "recall a2 o0 id; lose a2; restore a2; settle; stop a1; admit a2 d; settle; revoke a2; recall a1 o1 id", CURED},
    {"the backup's outbox publishes an old edition",
     "stop a1; start a1; edition a1 o01 b first; backup a1; settle; edition a1 o1 b first; settle; lose a1", CURED},
    {"the backup's outbox brings back what was recalled in a lost node's name",
     "stop c1; start c1; publish c1 o0 green all plain; backup c1; lose c1; restore c1; recall c1 o0 id; lose c1", CURED},
    {"a restored sibling gets no block whose readers are unknown",
     "backup b1; publish b1 o01 amber c plain; lose b1; restore b1; add b2 copy; recall b2 o0 id; lose b1", CURED},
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
    {"a node that is restored after 75 days lacks its own objects, which its sibling has",
     "backup a1; publish a1 o0 green bcd plain; lose a1; days 76", CURED},
    {"a sibling that was away does not know what a retired node has sent",
     "group a1 history; admit a1 c; backup c1; stop a2; days 76; revoke a1; lose c1", CURED},
    {"a sibling that has only copies serves no restored reader",
     "backup a1; backup b1; publish a1 o1 red bc plain; correct a1 o1; stop a2; days 76; lose a1; restore a1; lose b1", CURED},
    {"a sibling that has only copies has no history",
     "group a1 history; admit a1 b; admit a1 c; settle; stop a2; publish a1 o0 amber group plain; days 76; start a2; "
     "settle; revoke a1; admit a2 d", CURED},
    {"a restored reader is unpinned before its copies are made",
     "backup c1; publish b1 o0 green ac plain; lose c1; stop b1; days 76; restore c1; start b1; settle; unpin b1 c", CURED},
    {"a restored reader leaves for 75 days before it has fetched all",
     "group a1 history; admit a1 c; settle; backup c1; publish a1 o0 red group plain; lose c1; restore c1; stop c1; "
     "days 76", CURED},
    {"a sibling's copy expires while it is away",
     "revoke a1; edition a2 o0 bc first; add a3 empty; stop a3; days 76", CURED},
    {"a recall overtakes that of the replaced block at an unreadable admin",
     "group b1 hidden; admit b1 a; admit b1 c; settle; publish c1 o012 amber+strict group plain; settle; "
     "unreadable b1 pages; publish c1 o2 green all plain; wait 35; recall c1 o0 id", CURED},
    {"a lost node's copy of a value that leaves its list",
     "edition a2 o02 c first; agree a2 d; backup a2; edition a1 o2 d first; lose a2; restore a2; lose a2; "
     "edition a1 o1 b first", CURED},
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
    {"a new node announces its features after a lost node's recall",
     "group a1 hidden; settle; publish c1 o0 green d plain; settle; publish b1 o2 amber all plain; backup b1; "
     "backup a2; edition a1 o2 bc first; poll; settle; lose b1; restore b1; settle; lose a2; wait 250; restore a2; "
     "publish b1 o2 red cd value; add a3 empty; admit a3 b", CURED},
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
    {"a partner's node is off for the 75 days after a restore",
     "backup b1; publish a1 o2 amber+strict bc plain; lose b1; stop a1; restore b1; days 76", CURED},
    {"a new member has the later version as a sibling's copy",
     "group a1 history; admit a1 c; publish a1 o1 amber group plain; backup a1; lose a1; publish a2 o1 green group tied; "
     "admit a2 d", CURED},
    {"a sibling that was away has only the newer version, and leaves the older one hidden in its readers' stores",
     "stop a1; publish a2 o2 green bd plain; publish a2 o2 amber bcd value; days 76; revoke a2; recall a1 o2 value", OPEN},
    {"a recalled share stays hidden in its reader's store, when the only node that shared it is restored after 75 days",
     "publish a2 o2 green bd plain; settle; backup d1; share d1 o2 b; days 76; lose d1; recall a1 o2 value", OPEN},
    {"a sibling's share that this node has taken back holds up no receipt for another object",
     "group a1 hidden; admit a1 b; admit a1 c; settle; publish b1 o02 red group plain; stop a2; correct b1 o0; start "
     "a2; unpin a2 c; wait 1500; recall b1 o2 id", CURED},
    {"a share that is stored after its object has moved to another block ends with it",
     "publish a2 o35 green all plain; wait 35; backup d1; share d1 o3 b; publish a2 o5 green bc value; lose d1; "
     "restore d1; withdraw a2 o3", CURED},
    {"a recall waits for a reader's restored node that only a sibling had heard of",
     "publish a2 o0 amber b plain; settle; add b2 copy; crash a2 0; settle; recall a1 o0 value; start a2; crash b2 0; "
     "settle", CURED},
    {"a recall is called complete without a reader's restored node that never had a link to the author",
     "publish c1 o0 amber b plain; settle; add b2 copy; crash c1 0; settle; crash b2 0; start c1; recall c1 o0 value; "
     "settle", OPEN},
    {"a revoked node's group object does not go to a member that was suspended at its publication",
     "group a1 history; admit a1 b; admit a1 c; settle; backup a2; suspend a2 c; publish a2 o1 amber group value; lose"
     " a2; resume a1 c", CURED},
    {"a sibling's copy of a revoked node's object does not go to a member that was suspended at its publication",
     "group a1 history; admit a1 b; admit a1 c; settle; suspend a2 c; settle; stop a1; days 76; publish a2 o1 amber "
     "group plain; settle; resume a2 c; settle; revoke a2", CURED},
};
/* clang-format on */
const size_t known_count = sizeof known_histories / sizeof *known_histories;
_Static_assert(sizeof known_histories / sizeof *known_histories <= KNOWN_MAX, "raise KNOWN_MAX");

/* A change of generator.c gives these seeds other histories. */
const unsigned known_seeds[] = {200, 201, 202, 203, 205, 207, 210, 211, 212, 213, 215, 216, 217, 218, 219, 220, 221, 222, 224, 225};
const size_t known_seed_count = sizeof known_seeds / sizeof *known_seeds;
