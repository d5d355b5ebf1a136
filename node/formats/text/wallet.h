/* wallet: addresses of cryptocurrencies, with their checksums verified. Pure.

   Base58Check   Bitcoin, Litecoin, Dogecoin, Dash, Zcash, Tron; Ripple with its own alphabet   as written
   Bech32(m)     Bitcoin and Litecoin (BIP 173, BIP 350), Cardano, Cosmos and others            lower case
   CashAddr      Bitcoin Cash                                                                   lower case, without "bitcoincash:"
   Ethereum      and chains like it; mixed case is a checksum (EIP-55)                          lower case
   Monero        standard, integrated and subaddresses                                          as written */
#ifndef NODE_WALLET_H
#define NODE_WALLET_H

#include "node/formats/text/identifier.h"

#define WALLET_BYTES_MIN 25

/* Writes the normal form. Returns null, or why the text is no address. A URI's scheme ("bitcoin:") may stand before it. */
const char *wallet_read(char out[static IDENTIFIER_BYTES], struct bytes text) MUST_USE;

/* MISP's attribute type for an address in normal form: "btc", "dash" or "xmr"; null for other currencies. */
const char *wallet_misp_type(const char *address);

#endif
