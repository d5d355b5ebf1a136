/* The known faults that take a lost or revoked node. */
#include "tests/world/histories/known.h"

#include <stdcountof.h>

/* clang-format off */
const struct known lost_histories[] = {
    {"a lost node's copy for a further reader, while two other nodes remain",
     "add a3 empty; settle; publish a2 o01 green b plain; settle; resend a2 o1 c newest; settle; revoke a2; settle; "
     "recall a1 o1 id; settle", CURED},
    {"a lost node's copy that is older than its payload",
     "add a3 empty; settle; publish a2 o0 green b plain; settle; resend a2 o0 c newest; days 31; days 31; days 31; revoke a2; "
     "settle; recall a1 o0 id; settle", CURED},
    {"the recalled file after a restore from before the recall",
     "publish b1 o0 green ac plain; backup b1; recall b1 o0 id; lose b1; restore b1; resend b1 o0 all first", CURED},
    {"narrowing what the lost node published after the backup",
     "backup b1; publish b1 o0 red acd plain; lose b1; restore b1; publish b1 o0 amber ad value", CURED},
    {"a recall of what a lost admin has passed on",
     "group b1 hidden; admit b1 a; admit b1 d; wait 1500; publish a1 o0 red group list; backup b1; lose b1; "
     "recall a1 o0 id", CURED},
    {"a restored node waits minutes for a sibling that was restored before it",
     "backup a1; lose a1; restore a1; stop a1; settle; backup a2; lose a2", CURED},
    {"a reader's added node gets an object hours after the author's restore",
     "publish a2 o0 amber all plain; backup a2; lose a2; add b2 copy", CURED},
    {"a restored only node recalls a publication whose part has a later version",
     "publish b1 o01 amber+strict ac plain; publish b1 o1 amber ac tied; backup b1; publish b1 o1 green acd plain; lose b1; "
     "restore b1; withdraw b1 o0", CURED},
    {"a restored only node does not know the publications since its backup",
     "backup b1; publish b1 o0 amber a plain; lose b1; restore b1; withdraw b1 o0", CURED},
    {"a twice restored reader requests a payload that a lost node's recall has dropped",
     "backup c1; lose c1; publish a1 o1 green all plain; restore c1; revoke a1; recall a2 o1 filter; lose c1", CURED},
    {"the payload of a kept list stays in transit when both nodes are lost",
     "edition a1 o0 c self; backup a2; revoke a1; lose a2", CURED},
    {"a restored reader lacks what was published again while it was lost",
     "group a1 hidden-history; admit a1 c; backup b1; publish a1 o4 green group plain; recall a1 o4 id; lose b1; "
     "resend a1 o4 bcd again; restore b1; unpin a1 b", CURED},
    {"a value leaves its list while the node that published it is lost and not yet revoked",
     "backup a2; edition a2 o5 bd first; lose a2; edition a1 o1 cd first", CURED},
    {"a restored reader, and a replaced author",
     "backup b1; publish a1 o0 green b plain; revoke a1; lose b1; restore b1", CURED},
    {"a restore from before an erasure",
     "publish b1 o0 green a plain; settle; backup a1; erase a2 o0 newest; lose a1; restore a1", CURED},
    {"a reader's restore after a recall",
     "backup b1; publish a1 o0 green b plain; settle; recall a1 o0 id; lose b1; restore b1", CURED},
    {"narrowing after a restore",
     "publish b1 o0 green acd plain; settle; publish b1 o0 green ac plain; backup b1; lose b1; restore b1; "
     "publish b1 o0 green a plain", CURED},
    {"a follower of a lost node, after the old withdrawals are pruned",
     "group a1 plain; admit a1 b; admit a1 c; settle; publish a2 o2 amber group plain; publish a1 o2 green b plain; settle; "
     "backup a1; publish b1 o1 green group plain; settle; poll; lose a1; publish b1 o1 amber group plain", CURED},
    {"two restores from one backup",
     "backup b1; lose b1; restore b1; settle; publish a1 o0 green all value; lose b1", CURED},
    {"a stolen node, two persons and an agreement",
     "two-persons a1; agree a1 b; settle; publish a1 o0 red b plain; publish a1 o1 green bc plain; settle; suspend a2 c; "
     "erase a2 o1 newest; plant a1; revoke a1", CURED},
    {"a thief's token in the backup of an only node",
     "plant d1; backup d1; lose d1; restore d1; lose d1", CURED},
    {"a lost node's object is narrowed while a reader is unpinned",
     "publish a2 o0 amber bd plain; settle; revoke a2; unpin a1 d; settle; publish a1 o0 green b plain; settle", CURED},
    {"a lost node's object is recalled while a reader cannot read it",
     "publish a2 o0 green c plain; settle; revoke a2; settle; unreadable c1 pages; recall a1 o0 id; settle", CURED},
    {"secrets that reach a restored node when the payloads have expired",
     "group a1 history; admit a1 b; settle; backup b1; publish a1 o0 amber group plain; settle; correct a2 o0; wait 1500; lose b1; "
     "restore b1; stop a2; days 76", CURED},
    {"a lost node's object is recalled while a reader is away for months",
     "publish a2 o0 green c plain; settle; revoke a2; settle; stop c1; recall a1 o0 id; days 76", CURED},
    {"two nodes make the same recall in a lost node's place",
     "publish a1 o01 green bd plain; settle; backup a1; lose a1; restore a1; backup a2; lose a2; recall a1 o1 id; "
     "settle; restore a2", CURED},
    {"a reader is restored after its author's only node",
     "backup b1; backup a2; publish b1 o5 amber all plain; lose b1; restore b1; lose a2", CURED},
    {"the same for a direct block",
     "backup b1; backup a1; publish b1 o6 red acd plain; lose b1; restore b1; lose a1", CURED},
    {"a group is closed while a node is lost",
     "group a1 hidden; admit a1 b; backup a1; publish a1 o3 red group plain; lose a1; close a2", CURED},
    {"a former member, when the group is closed after its author's node was lost",
     "group a1 plain; admit a1 b; settle; publish a1 o0 green group plain; settle; remove a1 b; revoke a1; close a2", CURED},
    {"the rest of a lost node's block, for a reader that was off",
     "backup d1; publish a1 o01 green all plain; revoke a1; recall a2 o1 id; lose d1", CURED},
    {"a crash while a thief's grants arrive",
     "plant a1; crash a2 1; settle; revoke a1", CURED},
    {"a correction for a removed member, while the admin's node that passed the object on is lost",
     "group a1 hidden-history; admit a1 b; admit a1 c; settle; publish b1 o6 green group plain; settle; remove a2 c; "
     "backup a1; lose a1; correct b1 o6", CURED},
    {"a restore from a backup that was made just after a restore",
     "backup b1; publish a1 o0 green bc plain; lose b1; restore b1; backup-anew b1; lose b1", CURED},
    {"a version for fewer readers follows a correction that waits to be passed on",
     "group b1 hidden-history; admit b1 c; admit b1 d; settle; backup d1; publish c1 o2 amber group plain; "
     "resend c1 o2 abd newest; lose d1; correct c1 o2; wait 15; publish c1 o2 green ab plain", CURED},
    {"a restored admin removes the author of a TLP:RED object",
     "group b1 plain; admit b1 a; backup b1; lose b1; publish a2 o4 red group plain; restore b1; remove b1 a", CURED},
    {"an only node is lost after a recall of what no reader had",
     "backup c1; publish c1 o2 amber ad plain; recall c1 o2 id; lose c1", CURED},
    {"a reader is restored while the author of a finished recall is off",
     "publish c1 o0 green ad plain; recall c1 o0 id; settle; backup d1; stop c1; lose d1", CURED},
    {"a second restore from one backup, after a replacement",
     "backup b1; publish c1 o23 green b plain; lose b1; restore b1; publish c1 o3 amber b expiring; lose b1", CURED},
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
    {"a lost node's object is recalled while its reader is unpinned",
     "publish a1 o0 amber+strict bc plain; revoke a1; wait 250; unpin a2 b; recall a2 o0 id; settle", CURED},
    {"a restored node shows what a version replaced that has expired since",
     "publish c1 o01 green b plain; backup c1; publish c1 o0 green all retained; lose c1", CURED},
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
    {"a node that is added just after a restore owes a receipt",
     "group b1 history; admit b1 a; settle; publish a1 o5 green group plain; backup a1; lose a1; withdraw a2 o5; restore a1; "
     "add a3 empty", CURED},
    {"a restored admin has lost the removal of a hidden group's member",
     "group b1 hidden-history; admit b1 d; admit b1 c; settle; backup b1; days 2; remove b1 d; settle; lose b1; restore b1; "
     "publish b1 o1 amber group plain", CURED},
    {"a restored admin has lost its hidden group",
     "backup b1; days 2; group b1 hidden; admit b1 d; admit b1 c; settle; lose b1; restore b1; "
     "publish c1 o1 amber group plain", CURED},
    {"a node crashes before it has told the id of a publication",
     "group a1 plain; admit a1 b; admit a1 c; publish a2 o01 green all plain; revoke a2; crash a1 9; settle; "
     "publish a1 o1 amber group plain; start a1; withdraw a1 o0", CURED},
    {"a second restore forgets the recall that the first made",
     "publish b1 o3 green all plain; backup b1; lose b1; restore b1; recall b1 o3 id; lose b1", CURED},
    {"a node that is left alone waits for a retired node's copy",
     "publish a2 o1 red bc plain; resend a2 o1 d newest; revoke a2; erase d1 o1 first; unreadable a1 pages", CURED},
    {"a reader that is pinned again is missing from a recall in a lost node's name",
     "publish a2 o01 amber bcd plain; settle; revoke a2; settle; unpin a1 b; stop b1; recall a1 o1 id; settle; pin a1 b; "
     "settle", CURED},
    {"a node that is restored twice waits for a payload that it had recalled",
     "group a1 history; admit a1 c; settle; backup c1; publish c1 o5 amber+strict group plain; lose c1; restore c1; "
     "recall c1 o5 filter; lose c1", CURED},
    {"an unpinned party never hears that an agreement has ended",
     "agree a1 c; backup a1; settle; unpin a2 c; terminate a2 c; lose a1; publish c1 o5 amber+strict ab plain", CURED},
    {"a restored only node waits for an own payload that its readers have dropped",
     "group a1 hidden-history; admit a1 b; wait 15; backup b1; publish b1 o1 amber+strict group plain; lose b1; "
     "close a2", CURED},
    {"a restored node's copies turn the order of two versions with one date",
     "publish b1 o0 amber+strict a plain; backup b1; resend b1 o0 c newest; publish b1 o0 green all tied; lose b1; "
     "add a3 copy", CURED},
    {"an older version shows between a recall in a lost node's name and its own",
     "stop a2; start a2; publish a2 o5 amber bcd plain; backup a2; plant a2; publish a2 o5 amber bcd plain; lose a2; "
     "restore a2; resend a1 o5 cd newest; withdraw a1 o5", CURED},
    {"a restored only node remembers the recall of the first version alone",
     "publish c1 o0 amber a plain; publish c1 o0 amber all value; settle; backup c1; recall c1 o0 id; lose c1; "
     "restore c1; resend c1 o0 ad newest; settle", CURED},
    {"a restored member is told of a gap in what a retired node of the hidden group's admin passed on",
     "group a1 hidden; admit a1 b; admit a1 c; settle; backup b1; backup a2; publish c1 o5 green group plain; lose a2; "
     "restore a2; lose b1", CURED},
    {"the only node of a hidden group's admin is restored, and then a member",
     "group b1 hidden; admit b1 c; admit b1 d; settle; backup d1; publish c1 o0 amber group plain; settle; backup b1; "
     "lose b1; restore b1; lose d1", CURED},
    {"a lost node's version is recalled while the node of the older one is off",
     "add a3 copy; settle; publish a1 o0 amber b plain; settle; publish a2 o0 amber b plain; revoke a2; settle; "
     "stop a1; recall a3 o0 id; settle", CURED},
    {"a restored member gets back a version that the hidden group's admin had taken from it",
     "group a1 hidden; admit a1 b; admit a1 c; settle; agree a1 c; settle; backup c1; publish b1 o0 amber group plain; "
     "settle; publish b1 o0 red group plain; settle; lose c1", CURED},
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
    {"a restored only node forgets a value that was recalled in a lost node's name",
     "edition a2 o01 b first; revoke a2; backup a1; unlist a1 o1; lose a1", CURED},
    {"the backup of a copied node is restored twice",
     "add a3 copy; backup a3; plant a3; add b2 empty; lose a3; restore a3; publish b1 o4 green acd value; lose a3", CURED},
    {"a restored node of a hidden group's admin passes an old object to a new member",
     "group a1 hidden; admit a1 b; settle; backup a2; publish b1 o0 amber group plain; days 1; admit a1 d; settle; "
     "lose a2; restore a2", CURED},
    {"a subscription from the start begins later at another node",
     "publish a1 o2 amber all plain; settle; correct a1 o2; add a3 copy; backup a3; poll; lose a3", CURED},
    {"a node that is restored twice reads a block after its recall in the lost node's name",
     "backup b1; publish c1 o1 amber+strict bd plain; edition a1 o126 bc newest; lose b1; restore b1; "
     "publish c1 o1 amber ab value; settle; backup c1; settle; correct c1 o1; settle; wait 35; lose c1; restore c1; "
     "suspend a1 c; settle; recall c1 o1 value; settle; lose c1; cut a1 a2", CURED},
    {"a restored admin passes an object to a member that joined seconds after it",
     "group a1 hidden; admit a1 b; settle; publish b1 o0 amber group plain; backup a1; settle; admit a2 d; lose a1", CURED},
    {"the backup's outbox brings back a weaker label, and what has expired",
     "stop c1; start c1; publish c1 o01 green ab plain; backup c1; settle; publish c1 o0 amber a tied; "
     "publish c1 o1 green ab expiring; lose c1", CURED},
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
    {"a lost node's copy of a value that leaves its list",
     "edition a2 o02 c first; agree a2 d; backup a2; edition a1 o2 d first; lose a2; restore a2; lose a2; "
     "edition a1 o1 b first", CURED},
    {"a new node announces its features after a lost node's recall",
     "group a1 hidden; settle; publish c1 o0 green d plain; settle; publish b1 o2 amber all plain; backup b1; "
     "backup a2; edition a1 o2 bc first; poll; settle; lose b1; restore b1; settle; lose a2; wait 250; restore a2; "
     "publish b1 o2 red cd value; add a3 empty; admit a3 b", CURED},
    {"a partner's node is off for the 75 days after a restore",
     "backup b1; publish a1 o2 amber+strict bc plain; lose b1; stop a1; restore b1; days 76", CURED},
    {"a new member has the later version as a sibling's copy",
     "group a1 history; admit a1 c; publish a1 o1 amber group plain; backup a1; lose a1; publish a2 o1 green group tied; "
     "admit a2 d", CURED},
    {"a sibling that was away has only the newer version, and leaves the older one hidden in its readers' stores",
     "stop a1; publish a2 o2 green bd plain; publish a2 o2 amber bcd value; days 76; revoke a2; recall a1 o2 value", CURED},
    {"a recalled share stays hidden in its reader's store, when the only node that shared it is restored after 75 days",
     "publish a2 o2 green bd plain; settle; backup d1; share d1 o2 b; days 76; lose d1; recall a1 o2 value", CURED},
    {"a share that is stored after its object has moved to another block ends with it",
     "publish a2 o35 green all plain; wait 35; backup d1; share d1 o3 b; publish a2 o5 green bc value; lose d1; "
     "restore d1; withdraw a2 o3", CURED},
    {"a sibling's copy of a revoked node's object does not go to a member that was suspended at its publication",
     "group a1 history; admit a1 b; admit a1 c; settle; suspend a2 c; settle; stop a1; days 76; publish a2 o1 amber "
     "group plain; settle; resume a2 c; settle; revoke a2", CURED},
    {"a node that is restored twice from one backup only relays what was sealed to the one between",
     "publish b1 o1 green d list; plant a2; backup a2; lose a2; restore a2; resend b1 o1 acd newest; settle; erase a2 "
     "o1 newest; lose a2", CURED},
    {"an erasure at a restored author brings back the version before an expired one",
     "backup c1; publish c1 o13 amber a plain; publish c1 o1 green abd expiring; lose c1; restore c1; erase a2 o3 "
     "newest; erase c1 o3 first", CURED},
    {"a restored author forgets an unpinned reader of a replacement",
     "group b1 hidden-history; admit b1 c; publish b1 o01 amber ad plain; backup b1; publish b1 o0 red group value; "
     "lose b1; restore b1; unpin b1 d; recall b1 o1 filter; settle", CURED},
    {"a share brings back what an expired version had replaced",
     "settle; backup c1; settle; publish c1 o1 amber+strict ab plain; settle; settle; backup b1; settle; publish c1 o1"
     " amber abd expiring; lose c1; restore c1; lose b1; restore b1; share b1 o1 a", CURED},
    {"a group's object stays after a crash in its closing",
     "two-persons a1; group a1 hidden-history; admit a1 b; publish a1 o0 red group plain; crash a1 4; close a1", CURED},
    {"a reader that is restored twice lacks the rest of a group's block",
     "group b1 history; admit b1 a; publish b1 o23 red group plain; backup d1; plant d1; admit b1 d; lose d1; restore "
     "d1; recall b1 o3 value; lose d1", CURED},
    {"a reader that is restored twice lacks a list's value",
     "edition a1 o6 bd first; edition a1 o56 d first; publish c1 o1 green d plain; backup b1; stop a1; lose b1; "
     "edition a1 o0156 bc first; restore b1; lose b1; edition a1 o1 cd first; crash a1 4; recall c1 o1 filter; restore"
     " b1", CURED},
    {"a node that is restored twice while unpinned lacks the rest of a block",
     "backup c1; add b2 empty; lose c1; publish b1 o123 red ac plain; backup a2; unpin b2 a; restore c1; recall b1 o2 "
     "id; lose a2; restore a2; lose a2; publish b2 o3 green c value", CURED},
    {"a recall in a revoked node's name is complete without a restored reader",
     "publish a1 o5 green all plain; revoke a1; backup d1; lose d1; recall a2 o5 id; stop a2; restore d1; settle; stop"
     " d1; start a2; edition a2 o5 b first; settle", CURED},
    {"the second heir of a copied node lacks an object that has two versions",
     "add a3 copy; backup a3; plant a3; lose a3; restore a3; publish b1 o4 green c plain; publish b1 o4 green acd "
     "value; lose a3", CURED},
    {"a restored node has asked for a RED payload before its author took it for an heir",
     "group a1 plain; admit a1 b; admit a1 c; admit a1 d; publish b1 o0 green all plain; settle; backup a1; publish b1"
     " o5 red group plain; lose a1; restore a1; remove a1 b", CURED},
    {"a value that was recalled in a revoked node's name returns in another list after a restore",
     "edition a2 o1 bcd self; edition a2 o1 bd first; revoke a2; backup a1; unlist a1 o1; lose a1", CURED},
    {"an edition in a backup's outbox brings back a value that has left the list",
     "crash a2 0; start a2; edition a2 o01 bd first; backup a2; edition a2 o0 bc first; lose a2", CURED},
    {"an object that was recalled in the backup's outbox stays at a node that is restored alone",
     "stop a2; stop b1; stop c1; stop d1; stop a1; start a1; publish a1 o1 green b plain; backup a1; recall a1 o1 id; "
     "lose a1; restore-alone a1", CURED},
    {"so does a value that has left its list there",
     "stop a2; stop b1; stop c1; stop d1; stop a1; start a1; edition a1 o12 b first; backup a1; edition a1 o1 b first;"
     " lose a1; restore-alone a1", CURED},
    {"the backup's outbox does not go to a partner that was suspended since",
     "stop a2; stop b1; stop c1; stop d1; stop a1; start a1; publish a1 o1 amber bc plain; backup a1; suspend a1 c; "
     "lose a1; restore-alone a1", CURED},
    {"a lost only node's copy of the weaker form does not outrank the stricter one",
     "publish b1 o2 green all plain; publish b1 o2 amber d tied; backup b1; days 76; lose b1", CURED},
    {"a restored only node knows the second recall of what --again had brought back",
     "publish c1 o0 green all plain; recall c1 o0 filter; settle; settle; resend c1 o0 ad again; backup c1; recall c1 "
     "o0 id; lose c1; restore-alone c1; resend c1 o0 a newest", CURED},
    {"a node is restored while another agency's restored node is off",
     "backup d1; backup c1; lose d1; publish c1 o3 amber b value; withdraw c1 o3; restore-alone d1; lose c1; stop d1; "
     "restore c1", CURED},
    {"a removed member's correction reaches a restored admin before what the lost one had passed on",
     "group b1 hidden-history; admit b1 a; admit b1 d; settle; publish a1 o0 amber group expiring; publish a2 o0 green all "
     "plain; settle; publish a2 o0 green group value; backup b1; settle; remove b1 a; correct a1 o0; lose b1", CURED},
    {"a removed member's correction reaches a restored admin that does not know of the removal",
     "group b1 hidden-history; admit b1 a; admit b1 d; settle; crash b1 0; start b1; publish a2 o0 green group value; backup"
     " b1; settle; remove b1 a; correct a1 o0; lose b1", CURED},
    {"a restored node reads of a theft in one log before it reads the confirmation in another",
     "group a1 plain; admit a1 b; settle; publish b1 o01 amber+strict cd plain; settle; backup a1; plant a1; remove a1 b;"
     " backup a2; settle; publish a1 o3 red group plain; lose a1; restore a1; lose a2; file c1 o1 green ab plain; restore"
     " a2; erase-file b1 o1; lose a2; recall b1 o0 id; resend b1 o0 all again", CURED},
    {"or reads that a confirmed token is back before it reads of its suspension",
     "publish b1 o0 green ac plain; plant b1; backup b1; lose b1; restore b1; settle; add b2 copy; settle; settle; lose "
     "b1; restore b1; settle; lose b1; restore b1", CURED},
    {"a node that was long off copies nothing that its sibling has recalled for a lost node",
     "group a1 history; admit a1 c; backup a2; publish a2 o3 green all plain; lose a2; restore-alone a2; settle; stop a2;"
     " publish a1 o3 green group value; wait 35; stop a1; days 76; start a2; settle; stop a2; start a2; settle", CURED},
    {"a restored node bars a value that had left a list which it does not know yet",
     "crash a2 9; backup a1; edition a1 o234 bd newest; unpin b1 c; wait 35; lose a1; restore a1; edition a1 o23 cd "
     "newest; edition a1 o1345 c newest; wait 250; unpin b1 d; lose a1; restore-alone a1", CURED},
    {"a lost node's log has a thief's grants, and not their suspension after the last sibling was revoked",
     "edition a1 o0 cd self; settle; edition a2 o0 bc newest; unpin a2 c; settle; backup a1; plant a2; revoke a2; lose a1", CURED},
    {"a reader unpins a restored node's agency before it has returned the lost node's objects",
     "publish c1 o1 green all plain; settle; backup c1; publish c1 o2 green b plain; lose c1; stop b1; restore c1; settle; "
     "start b1; wait 1500; unpin b1 c; settle; settle", CURED},
    {"or the restored node unpins the reader",
     "publish a1 o12 green all plain; settle; poll; publish a2 o2 red cd retained; wait 35; backup a2; publish c1 o3 amber "
     "all list; edition a1 o235 bcd self; settle; resend a2 o1 bcd newest; revoke a1; publish a2 o5 amber bd plain; settle; "
     "edition a2 o123 b newest; correct a2 o1; wait 250; wait 250; edition a2 o12 cd self; lose a2; crash b1 0; "
     "restore-alone a2; settle; unpin a2 b; wait 35; edition a2 o135 cd newest; settle", CURED},
    {"a revoked sibling's log has a thief's grants, and the backup is restored a second time",
     "unpin a1 b; backup a2; settle; plant a2; pin a2 b; lose a2; restore a2; revoke a1; lose a2", CURED},
    {"a node that was no reader of a lost node's block is asked for its receipt after 76 days",
     "group b1 hidden-history; admit b1 a; settle; publish a2 o23 amber group plain; revoke a2; recall a1 o2 id; backup a1; "
     "lose a1; days 76", CURED},
    {"a list's value is recalled by a restored node, whose backup is restored once more",
     "edition a2 o3 cd first; settle; backup a1; lose a1; restore a1; unlist a1 o3; revoke a2; lose a1", CURED},
    {"a copy above TLP:AMBER waits for a reader that is off, and its node is revoked",
     "publish a1 o0 red b plain; settle; stop d1; resend a1 o0 bd newest; settle; revoke-apart a1", CURED},
    {"history above TLP:AMBER waits for a new member that is off, and its node is revoked",
     "group a1 history; admit a1 b; settle; publish a1 o01 red group plain; settle; stop d1; admit a2 d; settle; "
     "revoke-apart a1", CURED},
    {"a restored node is lost before a partner has heard whom it replaced",
     "publish b1 o0 amber cd plain; backup a2; resend b1 o0 a newest; stop b1; lose-apart a2; restore-alone a2; backup-anew "
     "a2; lose-apart a2", CURED},
    {"a part of a revoked node's copy is recalled before its reader has it",
     "group a1 history; admit a1 c; settle; publish a1 o01 red group plain; settle; stop b1; admit a1 b; settle; "
     "revoke-apart a1; recall a2 o1 id", CURED},
    {"a backup has its node's claim, which waits for a partner that is off",
     "publish b1 o0 amber a plain; backup a2; stop b1; lose-apart a2; restore a2; backup-anew a2; "
     "lose-apart a2; restore a2", CURED},
    {"a revoked node's copy expires before its reader has it",
     "publish a1 o3 amber d plain; stop b1; resend a1 o3 bd newest; revoke-apart a1; days 76", CURED},
    {"a lost node's history expires before the new member has it",
     "group a1 history; admit a1 b; settle; backup a2; publish a2 o0 red group plain; stop d1; admit a1 d; lose-apart a2; "
     "days 76", CURED},
    {"all partners' nodes were replaced since an only node's backup",
     "revoke a2; backup a1; backup d1; lose d1; backup c1; restore d1; lose c1; restore c1; backup b1; lose b1; restore b1; "
     "lose a1", CURED},
    {"a revoked node's copy is recalled in part by a node that lacks the originals",
     "add a3 empty; publish a2 o34 amber c plain; settle; stop b1; resend a2 o34 bc newest; revoke-apart a2; days 1; recall "
     "a3 o4 id", CURED},
    {"a member that is added again gets what remains of a lost node's history copy",
     "group a1 history; admit a1 c; publish a1 o02 red group plain; stop b1; admit a1 b; revoke-apart a1; remove a2 b; "
     "publish a2 o0 red group plain; start b1; settle; admit a2 b", CURED},
    {"a restored node serves no copy that a sibling has narrowed",
     "publish a1 o1 amber+strict bd plain; stop c1; backup a1; resend a1 o1 bcd newest; lose-apart a1; publish a2 o1 green d "
     "expiring", CURED},
    {"a returning reader gets no lost node's copy of a narrowed version",
     "publish a1 o1 red d plain; publish a1 o5 green b plain; stop c1; backup a1; resend a1 o1 cd newest; lose-apart a1; "
     "publish a2 o1 red b plain; start c1; erase a2 o5 newest", CURED},
    {"a lost node's history waits for a new member that is not pinned",
     "group a1 hidden-history; admit a1 b; settle; publish a2 o3 amber group plain; admit a1 d; unpin a1 d; "
     "revoke-apart a2", CURED},
    {"the end of a group recalls a lost node's history copy",
     "group b1 history; admit b1 a; settle; publish a2 o1 red group plain; stop d1; backup a2; admit b1 d; lose-apart a2; "
     "close b1; settle", CURED},
    {"a value leaves its list while the sibling is off, and its node is lost",
     "edition a1 o012 bc first; settle; stop a2; edition a1 o123 bc first; revoke-unheard a1; settle", CURED},
    {"an edition ends a value that a lost node added while the sibling was off",
     "edition a1 o012 bc first; settle; stop a2; edition a1 o0123 bc first; revoke-unheard a1; edition a2 o012 bc first", CURED},
    {"a recall holds that a lost node made while the sibling was off",
     "publish a1 o01 amber bc plain; settle; stop a2; recall a1 o0 id; revoke-unheard a1; resend a2 o0 bc first", CURED},
};
/* clang-format on */
const size_t lost_count = countof(lost_histories);
static_assert(countof(lost_histories) <= KNOWN_MAX, "raise KNOWN_MAX");
