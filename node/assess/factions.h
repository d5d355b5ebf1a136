/* factions: finds sources that collude. Independent sources agree on claims of all kinds; a faction agrees mostly on disputed
   claims, because it causes the dispute. That takes repeated disputes: a group that lies once is not found. Pure. */
#ifndef NODE_FACTIONS_H
#define NODE_FACTIONS_H

#include "node/assess/rating.h"

/* Finds sources that collude. Fills `same`, which must be zeroed, with the degree to which each pair of sources is one faction, and
   `shares` with the fraction of a whole vote that each vote counts for; both from 0 to 1. `firsts`: the index of each claim's first
   vote, followed by the total number of votes. Fails with ERR_MEMORY. */
enum err factions_find(const struct votes *votes, const size_t *firsts, float *same, double *shares);

#endif
