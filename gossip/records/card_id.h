/* card_id: whose card is this? For a card that was checked before, such as the own one; card.c has the functions. */
#ifndef GOSSIP_CARD_ID_H
#define GOSSIP_CARD_ID_H

#include "crypto/agency.h"

/* Takes the text of a card's file. Checks its sum and its first record, from which the id is made, and no further signature. */
enum err card_id(uint8_t out[static AGENCY_ID_BYTES], struct bytes text);
/* The id that the card's second record states, as all but the first do. Checks no signature, so it only tells which cards are not
   worth verifying in a search. */
enum err card_id_stated(uint8_t out[static AGENCY_ID_BYTES], struct bytes text);

#endif
