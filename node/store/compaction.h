/* compaction: the rewriting of tables that the store asks for. RocksDB stops writing for good when a compaction meets damage, so
   the tables are checked first. Damage is recorded (rocks_damage), and then nothing is rewritten. */
#ifndef NODE_COMPACTION_H
#define NODE_COMPACTION_H

#include "node/store/rocks.h"

/* Rewrites all tables that overlap the range, to the last level. Null bounds: the whole family. False: one is damaged.
   The C call drops other errors, and a lack of room does not stop the next write either: only RocksDB's count tells. */
bool compaction_range(struct rocks *rocks, enum rocks_family family, struct bytes low, struct bytes high);

/* Checks the tables that RocksDB would merge by itself after one more flush. */
void compaction_before_flush(struct rocks *rocks);

/* Merges runs of small tables. Each flush leaves one, and RocksDB only moves those that overlap no other. */
void compaction_tidy(struct rocks *rocks);

#endif
