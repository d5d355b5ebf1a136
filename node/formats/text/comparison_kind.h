/* comparison_kind: the kinds of values that agencies compare in hit/no-hit. */
#ifndef NODE_COMPARISON_KIND_H
#define NODE_COMPARISON_KIND_H

/* Each kind's number, which travels between nodes and is never reused; its word in agreements and the policy; its default budget;
   and the size and description of the narrowest range of values in which a guesser would look. Kinds whose range is small are
   answered only if the policy gives them a budget. A vehicle is a plate or a VIN. A network equals only the same network. */
#define COMPARISON_KINDS(KIND)                                                                                                     \
    KIND(COMPARISON_PERSON, 1, "person", 1024, 1e8, "10^8 common names with a year of birth")                                      \
    KIND(COMPARISON_PHONE, 2, "phone", 0, 1e8, "a mobile range of 10^8 numbers")                                                   \
    KIND(COMPARISON_IBAN, 3, "iban", 1024, 1e10, "10^10 account numbers of one bank")                                              \
    KIND(COMPARISON_WALLET, 4, "wallet", 1024, 1e9, "10^9 addresses of a public ledger")                                           \
    KIND(COMPARISON_VEHICLE, 5, "vehicle", 256, 1e7, "10^7 plates of one region")                                                  \
    KIND(COMPARISON_DOCUMENT, 6, "document", 1024, 1e8, "a series of 10^8 numbers")                                                \
    KIND(COMPARISON_EMAIL, 7, "email", 1024, 1e9, "10^9 known addresses")                                                          \
    KIND(COMPARISON_DOMAIN, 8, "domain", 1024, 1e8, "10^8 registered names")                                                       \
    KIND(COMPARISON_URL, 9, "url", 1024, 0, NULL)                                                                                  \
    KIND(COMPARISON_ADDRESS, 10, "address", 0, 4294967296.0, "all of IPv4")                                                        \
    KIND(COMPARISON_HASH, 11, "hash", 1024, 0, NULL)

#define COMPARISON_KIND_NUMBER(kind, number, ...) kind = (number),
enum comparison_kind { COMPARISON_KINDS(COMPARISON_KIND_NUMBER) COMPARISON_KIND_COUNT };

#endif
