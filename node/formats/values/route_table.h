/* route_table: finds the one member that answers for a host. Pure.

   A country's team has AT, a provider AS64496, and its customer 192.0.2.0/24. A host that all three cover goes to the customer:
   a network decides before an AS number, that before a domain, and that before a country. Within a kind, the entry with the fewest
   addresses or numbers wins, or the longest name. If equally narrow entries name two members, the answer is a tie, and no wider
   entry is asked. A member is a number of the caller's.

   A registry's delegations only say in which country an address lies, so they must not take a provider's hosts. They are a table
   of their own, which decides just before the country.

   Finishing takes n log n steps, and a look-up log n. */
#ifndef NODE_ROUTE_TABLE_H
#define NODE_ROUTE_TABLE_H

#include "node/formats/values/route_scope.h"

struct route_entry {
    struct route_scope scope;
    uint32_t member;
};

/* Zero-initialise, add the entries, finish, and look up. Release with route_table_free. */
struct route_table {
    struct route_entry *entries; /* once finished: in the order of route_scope_compare, without repetitions */
    size_t count, capacity;
    struct arena names;
    struct route_table *registry;                  /* null: none */
    struct route_stretch *stretches[ROUTE_DOMAIN]; /* for each kind of numbers: where the answer changes */
    size_t stretch_count[ROUTE_DOMAIN];
};

/* What is known of a host. Any member may be empty or 0. */
struct route_host {
    struct bytes address; /* the value of an address or network observable */
    uint32_t asn;
    struct bytes domain;  /* in normal form */
    struct bytes country; /* two letters, of either case */
};

/* `entry` null: no entry fits. Else the host goes to `entry->member`, unless there is a `rival`: a tie. */
struct route_answer {
    const struct route_entry *entry, *rival;
    bool delegated; /* they are a registry's */
};

void route_table_free(struct route_table *table);
/* The table of delegations, which is made if there is none. Null: out of memory, which route_table_add then returns. */
struct route_table *route_table_registry(struct route_table *table);
/* Copies the name. */
enum err route_table_add(struct route_table *table, const struct route_scope *scope, uint32_t member);
/* Adds each line that is an entry. */
enum err route_table_add_lines(struct route_table *table, struct bytes lines, uint32_t member);
/* May be called again, after more entries were added. */
enum err route_table_finish(struct route_table *table);

/* Of a network, only the first address counts. */
struct route_answer route_table_find(const struct route_table *table, const struct route_host *host);
/* Lists each member once that answers for one of the addresses; `members` has room for all members. If one address has
   no entry or a tie, that is the answer, and the list is incomplete. Takes a look-up for each entry that lies in the network. */
struct route_answer route_table_members(const struct route_table *table, const struct route_host *host, uint32_t *members,
                                        size_t *count);
bool route_table_has(const struct route_table *table, enum route_kind kind);
/* The narrowest entry of the same kind that covers the scope's name or first number. */
struct route_answer route_table_at(const struct route_table *table, const struct route_scope *scope);

#endif
