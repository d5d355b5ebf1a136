/* policy: may this object go to this reader or exit, and if not, which rule says so: a pure function. Default deny. PROTOCOL.md 5.5 */
#ifndef GOSSIP_POLICY_H
#define GOSSIP_POLICY_H

#include "gossip/records/entry.h"
#include "gossip/policy/policy_facts.h"
#include "gossip/records/strength.h"

/* What is decided about. */
struct policy_object {
    enum tlp tlp;              /* the most restrictive of the object's own label and the publisher's */
    uint64_t valid_until_ms;   /* 0: no end */
    struct bytes id, type;     /* STIX id and type */
    const struct marks *marks; /* null: none */
    struct bytes text;         /* read only by the context's functions; may be empty */
    bool foreign;              /* another agency is its author */
    bool author_removed;       /* from its group, before the object came */
    bool reply;                /* a report on the reader's own object, without any text: a sighting */
    bool hit;                  /* only a hit on its values would go; the reader's agreements are then those on hit/no-hit */
};

/* What this agency has decided about a partner; a member has none of these bits. */
enum policy_standing { STANDING_THIRD_COUNTRY = 1, STANDING_SUSPENDED = 2 };

/* Where it would go. To several agencies: one decision each. Pointers are borrowed; a fact that is not given is not known. */
struct policy_reader {
    enum policy_exit exit;
    const char *name; /* of the agency, user or exit, for reasons; null: the exit's */
    /* To agencies: */
    uint8_t agency_id[AGENCY_ID_BYTES];
    size_t recipients; /* agencies named or resolved, own one not counted */
    bool named;        /* each was named; false: "all that are pinned now" */
    /* What is declared about the agency. At exits that do not lead to another agency: about this node's own, or the local user. */
    const struct policy_agency *agency;
    bool suspended;          /* a stolen node pinned it, and no person has confirmed that: it gets no label at all */
    unsigned standing;       /* bits of enum policy_standing */
    enum tlp guest_max;      /* it is a guest, a recipient without a node, up to this label; TLP_NONE: it is none */
    bool unlisted;           /* only a followed group pinned it, and none lists it now: it gets no label at all */
    bool followed;           /* a followed group lists it, and may have TLP:GREEN: it counts as a member of a community */
    bool by_roster;          /* `label_max` is the ceiling of a followed group */
    bool exception;          /* a person has given grounds for sending personal data to it without an agreement, this once */
    unsigned strength;       /* of an epoch for it: the weakest slot among its nodes and those of this node's agency */
    unsigned strength_there; /* of the weakest slot among its nodes alone */
    const char *keyless;     /* names the nodes without a pre-shared key, if one is required; may be null */
    enum tlp label_max;      /* it came by an introduction that no person has accepted: nothing above; TLP_NONE: no bound */
    const struct policy_group *groups;
    size_t group_count;
    const struct policy_agreement *agreements; /* between this node's agency and the reader */
    size_t agreement_count;
};

struct policy_context {
    const struct policy_settings *settings;
    const struct policy_settings *edited; /* a policy file that is not in force yet, and must allow it too; null: none */
    uint64_t now_ms;
    const struct policy_permission *permissions; /* all that were given to this node; those that fit are looked for */
    size_t permission_count;
    const struct policy_agreement *author_agreements; /* between this node's agency and a foreign object's author */
    size_t author_agreement_count;
    unsigned (*roles_of)(struct bytes text); /* the roles that an object states (enum policy_role); null: none does */
    bool (*about_person)(struct bytes type, struct bytes text); /* evidently, though no mark says so; null: none is */
    bool (*sensitive)(struct bytes type, struct bytes text);    /* it is of a kind that no guest gets; null: none is */
};

#define POLICY_REASON_BYTES   320
#define POLICY_RULE_EXCEPTION "exception" /* allows what only policy_reader.exception lets go */
struct verdict {
    bool allow;
    const char *rule;                 /* stable name: "label.missing" */
    char reason[POLICY_REASON_BYTES]; /* a sentence for people, UTF-8 */
    enum carriage carriage;           /* when allowed to go to an agency */
    uint32_t looked;                  /* which inputs were looked at: for policy_inputs */
    char agreement[9]; /* when allowed: the one whose clause covers it, as its first digits; empty: none is in force */
    unsigned clause;
};

/* How objects with this label travel between nodes. */
enum carriage policy_carriage(enum tlp tlp);

/* Decides. Nothing of `out` need be set before. */
void policy_decide(struct verdict *out, const struct policy_object *object, const struct policy_reader *reader,
                   const struct policy_context *context);
/* For an author who is asked for a permission: decides by those rules alone that do not depend on the asker's policy file. It
   allows no disclosure. */
void policy_decide_for_grantee(struct verdict *out, const struct policy_object *object, const struct policy_reader *reader,
                               const struct policy_context *context);

/* The inputs that a decision looked at, by name. */
#define POLICY_INPUTS_MAX 24
struct policy_input {
    const char *name;
    char value[POLICY_REASON_BYTES];
};
/* Returns how many. The arguments are those of the decision. */
size_t policy_inputs(struct policy_input out[static POLICY_INPUTS_MAX], const struct verdict *verdict,
                     const struct policy_object *object, const struct policy_reader *reader, const struct policy_context *context);

/* A small table of decisions that must come out as they are written, tried at every start. ERR_SELFTEST with the failing row's name
   in *what. */
enum err policy_selftest(const char **what) MUST_USE;

#endif
