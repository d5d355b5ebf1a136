/* factions: finds sources that collude. Independent sources agree on claims of all kinds; a faction agrees mostly on disputed
   claims, because it causes the dispute. That takes repeated disputes: a group that lies once is not found. Pure. */
#ifndef NODE_FACTIONS_H
#define NODE_FACTIONS_H

#include "node/assess/rating.h"

/* `firsts`: the index of each claim's first vote, then the number of votes. Fills `same`, which is zeroed, with how far each pair
   of sources is one faction, and `shares` with the part of a whole vote that each vote counts for; both from 0 to 1. ERR_MEMORY. */
enum err factions_find(const struct votes *votes, const size_t *firsts, float *same, double *shares) MUST_USE;

#endif
