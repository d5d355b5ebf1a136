#include "gossip/statements/introduction.h"

#include "gossip/codec/schema_table.h"

SCHEMA(introduction, IS(1), BIN(card, 1, INTRODUCTION_CARD_MAX), STR(note, 0, INTRODUCTION_NOTE_BYTES));
