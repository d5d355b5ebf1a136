#include "gossip/statements/preshared.h"

#include "crypto/hash.h"
#include "gossip/codec/schema_table.h"

SCHEMA(preshared_word, IS(1), BIN(proof, 0, HASH_BYTES), BOOL(asks));
