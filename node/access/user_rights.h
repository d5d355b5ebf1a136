/* user_rights: what a console user may do besides reading objects, and who set up the account. Pure. Both are kept in
   DIR/web.rights rather than in DIR/web.users, because a node of release 0.2.0 drops further fields when it rewrites that file.
   A line has these tab-separated fields: the user's name; the user's salt, so that a later user of the same name inherits
   nothing; the rights; the persons who set up the account. The lists have commas between their parts; "-" is none. */
#ifndef NODE_USER_RIGHTS_H
#define NODE_USER_RIGHTS_H

#include "crypto/bytes.h"

enum user_right {
    RIGHT_RECORDS = 1,            /* see the agency's own records */
    RIGHT_SHARE = 2,              /* publish, correct and recall objects, report sightings, send alerts */
    RIGHT_REQUESTS = 4,           /* ask partners and answer them */
    RIGHT_DECIDE = 8,             /* grant permissions, decide on the quarantine, acknowledge matters */
    RIGHT_EVIDENCE = 16,          /* export evidence */
    RIGHT_GROUPS = 32,            /* manage groups */
    RIGHT_PIN = 64,               /* invite and pin partners */
    RIGHT_ACCOUNTS = 128,         /* manage users and tokens */
    RIGHT_CONFIRM = 256,          /* confirm as second person */
    RIGHT_CASES = 512,            /* open and close cases, add records, offer them for hit/no-hit; see incidents */
    RIGHT_HOLD = 1024,            /* place a legal hold */
    RIGHT_PASS_ON = 2048,         /* ask an author for permission, and pass a partner's object on */
    RIGHT_JOIN = 4096,            /* use a partner's invitation code, and pin that partner */
    RIGHT_AMEND = 8192,           /* correct and remove the records of a case */
    RIGHT_PRIVACY = 16384,        /* find all data about a person, and erase them */
    RIGHT_SUSPEND = 1 << 15,      /* suspend a partner; only the command line resumes one */
    RIGHT_POLICY = 1 << 16,       /* read the policy file and the agreements' terms */
    RIGHT_CASE_EXPORT = 1 << 17,  /* export a whole case */
    RIGHT_TAGS = 1 << 18,         /* read, filter by and write private tags */
    RIGHT_ASK = 1 << 19,          /* ask a community blindly whether it knows a value */
    RIGHT_CONSTITUENTS = 1 << 20, /* read and change the table of constituents, and decide on their answers */
    RIGHT_ROUTES = 1 << 21,       /* accept members' claims for a routing table, and remove its entries */
    RIGHT_GROUNDS = 1 << 22,      /* replace a case's grounds, and delete an empty case */
    RIGHT_QUERY = 1 << 23,        /* a token uses /api/v1. No user has it: every user may read */
    RIGHT_FINDINGS = 1 << 24,     /* a token gets findings there. No user has it either */
    RIGHT_TABLES = 1 << 25,       /* replace a routing table, or the table of constituents, with a file's */
    RIGHT_ADVISE = 1 << 26,       /* send alerts to constituents, see who was mailed, and get a constituent's link */
    RIGHT_SIGN = 1 << 27,         /* propose, sign and end agreements */
};
/* Those of users. A request that waits for a second person is stored with these numbers, so none ever changes. */
#define RIGHTS_ALL ((2u * RIGHT_SIGN - 1) & ~(unsigned)(RIGHT_QUERY | RIGHT_FINDINGS))
#define RIGHTS_ACT (RIGHT_SHARE | RIGHT_REQUESTS | RIGHT_DECIDE) /* the daily work; "act" in a list of rights */
/* All that a token can have. */
#define RIGHTS_TOKEN                                                                                                               \
    (RIGHT_QUERY | RIGHT_FINDINGS | RIGHT_TAGS | RIGHTS_ACT | RIGHT_RECORDS | RIGHT_CASES | RIGHT_CASE_EXPORT | RIGHT_ASK |        \
     RIGHT_CONSTITUENTS | RIGHT_ADVISE)
/* Using one of these rights needs a second factor from the last few minutes. */
#define RIGHTS_FRESH (RIGHT_PIN | RIGHT_JOIN | RIGHT_SUSPEND | RIGHT_ACCOUNTS | RIGHT_CONFIRM | RIGHT_SIGN)

#define USER_RIGHTS_FILE "web.rights"
#define USER_RIGHTS_WORDS                                                                                                          \
    "act (share, requests and decide), records, cases, amend, case-export, hold, pass-on, evidence, privacy, groups, pin, join, "  \
    "suspend, policy, sign, tags, ask, constituents, advise, routes, tables, grounds, accounts, confirm, or none"
#define USER_SET_UP_BY_BYTES 512

const char *user_right_name(enum user_right right);
/* Reads names with commas between them, "act" or "none". False: a name is unknown. */
bool user_rights_parse(unsigned *out, struct bytes text) MUST_USE;
/* The same for a token, which has only those of RIGHTS_TOKEN. */
bool user_rights_parse_token(unsigned *out, struct bytes text) MUST_USE;
/* Appends the names as MessagePack strings, and returns how many there are. */
uint32_t user_rights_pack(struct buf *out, unsigned rights);
/* Appends the names with commas between them, or "none". */
void user_rights_text(struct buf *out, unsigned rights);

struct user;
struct users;

/* Gives the users their lines of DIR/web.rights. Lines of unknown users are skipped, and so are rights that only a later release
   knows. False: line *line is damaged, and nobody has a right. */
bool user_rights_read(struct users *users, struct bytes file, size_t *line) MUST_USE;
void user_rights_write(struct buf *out, const struct users *users);

/* Notes that `person` ("login 1000", "user anna") created the account or reset its credentials, and so could log in to it. The same
   goes for everybody who set up that person's own account, `own` (null: the person has none). */
void user_set_up_note(struct user *user, const char *person, const struct user *own);
/* Did this person set up the account, directly or through other accounts? True for everybody once the list has overflowed. */
bool user_set_up_by(const struct user *user, struct bytes person);

#endif
