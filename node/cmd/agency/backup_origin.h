/* backup_origin: is a backup what the node wrote? Whoever can write to the backup's disk could add a stranger's card, or drop the
   policy. So the node seals the list of files (node/identity/backup_seal.h).

   A forger can remove that seal, and the backup then looks like one of an earlier release. Files that were sealed together with a
   list give that away. Otherwise a person has to confirm the backup's partners. The same holds if a node.key without a passphrase
   is no key of the agency's: it may have replaced the real one. */
#ifndef NODE_BACKUP_ORIGIN_H
#define NODE_BACKUP_ORIGIN_H

#include "node/cmd/agency/backup_source.h"

enum backup_origin {
    ORIGIN_SOUND,    /* the seal fits; or the node has no passphrase, so that whoever has the backup has its keys */
    ORIGIN_UNPROVEN, /* there is no seal */
    ORIGIN_CHANGED
};
/* Call before the staged files are decrypted. `there` names backup_source_files, and `keys` are those of its node.key. */
enum backup_origin backup_origin_of(const struct backup_source *source, const struct invocation *there, const struct keyfile *keys);
/* Lists the backup's partners. Succeeds if --confirm-partners is given, or a person at a terminal agrees. */
enum outcome backup_origin_confirm(const struct backup_source *source, const struct invocation *invocation) MUST_USE;

#endif
