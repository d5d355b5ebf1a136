#include "gossip/policy/policy_rule.h"

#include <string.h>

/* Agreements. Without one in force the other rules decide alone; with one, at least one clause must cover what is sent, and the
   refusal names the clause that came closest. Each rule adds one aspect to what a clause must cover. */

bool policy_in_force(const struct policy_question *question, const struct policy_agreement *agreement) {
    uint64_t now_ms = question->context->now_ms;
    return agreement->signed_by_all && !agreement->terminated && !agreement->suspended && agreement->text->from_ms <= now_ms &&
           (agreement->text->until_ms == 0 || agreement->text->until_ms > now_ms);
}

/* Its time is past, and nobody has decided what follows: it goes on closing what it closed, and what it let go needs another basis. */
static bool lapsed(const struct policy_question *question, const struct policy_agreement *agreement) {
    return agreement->signed_by_all && !agreement->terminated && agreement->text->until_ms != 0 &&
           agreement->text->until_ms <= question->context->now_ms;
}

/* Of agreements between two agencies those in force bind; where there are none, those that are over do. */
static bool binds(const struct policy_question *question, const struct policy_agreement *agreements, size_t count,
                  const struct policy_agreement *agreement) {
    if (policy_in_force(question, agreement)) return true;
    for (size_t i = 0; i < count; i++)
        if (policy_in_force(question, &agreements[i])) return false;
    return agreement->suspended || lapsed(question, agreement);
}

static bool binds_reader(const struct policy_question *question, const struct policy_agreement *agreement) {
    return binds(question, question->reader->agreements, question->reader->agreement_count, agreement);
}

static const struct policy_agreement *first_binding(const struct policy_question *question) {
    for (size_t i = 0; i < question->reader->agreement_count && !question->object->hit; i++)
        if (binds_reader(question, &question->reader->agreements[i])) return &question->reader->agreements[i];
    return NULL;
}

static bool any_in_force(const struct policy_question *question) {
    for (size_t i = 0; i < question->reader->agreement_count; i++)
        if (policy_in_force(question, &question->reader->agreements[i])) return true;
    return false;
}

bool rule_agreement_missing(struct policy_question *question) {
    return policy_to_agency(question) && question->settings->labels[question->object->tlp].agreement && !question->object->hit &&
           !any_in_force(question) &&
           policy_deny(question, "the policy file lets %s go only where an agreement is in force, and there is none with %s",
                       tlp_name(question->object->tlp), policy_reader_name(question));
}

/* An exception is made for recipients that a person has named. */
static bool excepted(struct policy_question *question) {
    return question->excepted = question->reader->exception && question->reader->named;
}

/* A reply passes on nothing of the person, and a hit is answered only while an agreement is in force. */
bool rule_third_country(struct policy_question *question) {
    const struct policy_object *object = question->object;
    const struct policy_context *context = question->context;
    if (!(question->reader->standing & STANDING_THIRD_COUNTRY) || !policy_to_agency(question) || object->reply || object->hit)
        return false;
    if (any_in_force(question)) return false;
    /* Only what is marked has a legal basis, and counts in the report of transfers. */
    if (!question->marks->personal)
        return context->about_person && context->about_person(object->type, object->text) &&
               policy_deny(question,
                           "it is about a person, and %s is a third country: it needs --personal, and an agreement or "
                           "--exception GROUNDS",
                           policy_reader_name(question));
    return !excepted(question) &&
           policy_deny(question,
                       "%s is a third country, and gets personal data only under an agreement, or by name with --exception GROUNDS",
                       policy_reader_name(question));
}

bool rule_agreement_over(struct policy_question *question) {
    const struct policy_agreement *agreement = policy_to_agency(question) ? first_binding(question) : NULL;
    for (size_t i = 0; agreement && !any_in_force(question) && i < question->reader->agreement_count; i++)
        if (question->reader->agreements[i].suspended)
            return policy_deny(question,
                               "agreement %s with %s is suspended, because a stolen node has signed or ended it: decide about it "
                               "in `comity grant list`",
                               question->reader->agreements[i].id, policy_reader_name(question));
    if (!agreement || !lapsed(question, agreement)) return false;
    /* These data always have a legal basis, so it shows no decision to send them without an agreement. */
    if ((question->marks->personal || question->marks->police) && !question->object->reply)
        return !excepted(question) &&
               policy_deny(question,
                           "agreement %s with %s has ended, so personal and police data are refused: sign a new one, or name the "
                           "recipient and give --exception GROUNDS, which the ledger records",
                           agreement->id, policy_reader_name(question));
    return question->marks->legal_basis.size == 0 &&
           policy_deny(question,
                       "agreement %s with %s has ended, so sharing under it is refused: sign a new one, name another legal basis "
                       "with --legal-basis, or end it permanently with `comity agreement terminate %s`",
                       agreement->id, policy_reader_name(question), agreement->id);
}

static bool among(const struct bytes *words, size_t count, struct bytes word) {
    for (size_t i = 0; i < count; i++)
        if (bytes_equal(words[i], word)) return true;
    return false;
}

static bool purposes_covered(const struct agreement_clause *clause, const struct marks_names *said) {
    if (clause->purpose_count == 0) return true;
    for (size_t i = 0; i < said->count; i++)
        if (!among(clause->purposes, clause->purpose_count, said->names[i])) return false;
    return said->count > 0;
}

/* Whatever ends it first: its author's term of validity or of keeping. */
static bool retention_covered(const struct policy_question *question, const struct agreement_clause *clause) {
    uint64_t until_ms = question->marks->retain_until_ms, valid_ms = question->object->valid_until_ms;
    if (clause->retention_ms == 0) return true;
    if (until_ms == 0 || (valid_ms != 0 && valid_ms < until_ms)) until_ms = valid_ms;
    return until_ms != 0 && (until_ms <= question->context->now_ms || until_ms - question->context->now_ms <= clause->retention_ms);
}

/* Kinds are types of objects: a request for information is none, and may be asked where anything may go. */
static bool kind_covered(const struct agreement_clause *clause, struct bytes type) {
    static const char messages[] = "comity-";
    const size_t size = sizeof messages - 1;
    bool message = type.size > size && memcmp(type.data, messages, size) == 0;
    return clause->kind_count == 0 || message || among(clause->kinds, clause->kind_count, type);
}

static bool covers(const struct policy_question *question, const struct policy_agreement *agreement,
                   const struct agreement_clause *clause, unsigned aspects) {
    const struct policy_object *object = question->object;
    bool away = agreement_clause_meets(clause, agreement->own, agreement->other);
    bool here = agreement_clause_meets(clause, agreement->other, agreement->own);
    if (here && object->reply) return true; /* it passes on nothing but that the object came, and was of use */
    if (!away && (!here || (aspects & ASPECT_DIRECTION))) return false;
    if ((aspects & ASPECT_KIND) && !kind_covered(clause, object->type)) return false;
    if ((aspects & ASPECT_LABEL) && object->tlp > clause->label_max) return false;
    if ((aspects & ASPECT_PURPOSE) && !purposes_covered(clause, &question->marks->purposes)) return false;
    return !(aspects & ASPECT_RETENTION) || retention_covered(question, clause);
}

/* Is there a clause that covers what was asked so far, but none that covers this aspect too? Then that clause is the refusal's. */
static bool uncovered(struct policy_question *question, enum policy_aspect aspect, const char *what, struct bytes value) {
    const struct policy_reader *reader = question->reader;
    const struct policy_agreement *named = NULL;
    const struct agreement_clause *closest = NULL;
    if (!policy_to_agency(question) || !first_binding(question)) return false;
    for (size_t i = 0; i < reader->agreement_count; i++) {
        const struct policy_agreement *agreement = &reader->agreements[i];
        if (!binds_reader(question, agreement)) continue;
        if (!named) named = agreement;
        for (size_t j = 0; j < agreement->text->clause_count; j++) {
            const struct agreement_clause *clause = &agreement->text->clauses[j];
            if (covers(question, agreement, clause, question->aspects | aspect)) {
                question->aspects |= aspect;
                /* The last aspect that is asked leaves the clause that covers all of them. */
                memcpy(question->verdict->agreement, agreement->id, sizeof agreement->id);
                question->verdict->clause = (unsigned)j + 1;
                return false;
            }
            if (closest || !covers(question, agreement, clause, question->aspects)) continue;
            named = agreement, closest = clause;
        }
    }
    question->aspects |= aspect;
    if (!closest)
        return policy_deny(question, "agreement %s: no clause covers what is sent to %s", named->id, policy_reader_name(question));
    return policy_deny(question, "agreement %s clause %u: %s%s%.*s is not covered", named->id,
                       (unsigned)(closest - named->text->clauses) + 1, what, value.size > 0 ? " " : "", POLICY_TEXT(value));
}

bool rule_agreement_direction(struct policy_question *question) {
    return uncovered(question, ASPECT_DIRECTION, "this direction", bytes_of(NULL, 0));
}

bool rule_agreement_kind(struct policy_question *question) {
    return uncovered(question, ASPECT_KIND, "kind", question->object->type);
}

bool rule_agreement_label(struct policy_question *question) {
    return uncovered(question, ASPECT_LABEL, "label", bytes_of_text(tlp_name(question->object->tlp)));
}

bool rule_agreement_purpose(struct policy_question *question) {
    static const char *const words[] = {"an object without a purpose", "purpose", "at least one of these purposes"};
    const struct marks_names *said = &question->marks->purposes;
    return uncovered(question, ASPECT_PURPOSE, words[said->count < 2 ? said->count : 2],
                     said->count == 1 ? said->names[0] : bytes_of(NULL, 0));
}

bool rule_agreement_retention(struct policy_question *question) {
    return uncovered(question, ASPECT_RETENTION, "keeping it longer than the clause allows (or without an end date)",
                     bytes_of(NULL, 0));
}

/* An agreement on hit/no-hit names its kinds of values itself, and a hit is no record that the reader keeps. So its clauses towards
   the reader bound only label and purpose; without such a clause it sets no bound. Returns one that does not cover the hit. */
static const struct policy_agreement *hit_uncovered(const struct policy_question *question, unsigned aspects) {
    for (size_t i = 0; i < question->reader->agreement_count && question->object->hit; i++) {
        const struct policy_agreement *agreement = &question->reader->agreements[i];
        bool bounds = false, covered = false;
        for (size_t j = 0; j < agreement->text->clause_count; j++) {
            bounds |= covers(question, agreement, &agreement->text->clauses[j], ASPECT_DIRECTION);
            covered |= covers(question, agreement, &agreement->text->clauses[j], ASPECT_DIRECTION | aspects);
        }
        if (bounds && !covered) return agreement;
    }
    return NULL;
}

bool rule_hit_label(struct policy_question *question) {
    const struct policy_agreement *agreement = hit_uncovered(question, ASPECT_LABEL);
    return agreement && policy_deny(question, "agreement %s lets no %s go to %s", agreement->id, tlp_name(question->object->tlp),
                                    policy_reader_name(question));
}

bool rule_hit_purpose(struct policy_question *question) {
    const struct policy_agreement *agreement = hit_uncovered(question, ASPECT_LABEL | ASPECT_PURPOSE);
    return agreement && policy_deny(question, "agreement %s with %s does not cover %s", agreement->id, policy_reader_name(question),
                                    question->marks->purposes.count > 0 ? "its purpose" : "a record without a purpose");
}

/* What the author's agency and ours agreed about passing its objects on. */
bool rule_agreement_reshare(struct policy_question *question) {
    const struct policy_context *context = question->context;
    if (question->reader->exit != POLICY_RESHARE) return false;
    for (size_t i = 0; i < context->author_agreement_count; i++) {
        const struct policy_agreement *agreement = &context->author_agreements[i];
        bool binding = binds(question, context->author_agreements, context->author_agreement_count, agreement);
        for (size_t j = 0; j < agreement->text->clause_count && binding; j++) {
            const struct agreement_clause *clause = &agreement->text->clauses[j];
            bool meant = agreement_clause_meets(clause, agreement->other, agreement->own) &&
                         (clause->kind_count == 0 || among(clause->kinds, clause->kind_count, question->object->type));
            if (!meant || clause->reshare == AGREEMENT_RESHARE_YES) continue;
            if (clause->reshare == AGREEMENT_RESHARE_PERMISSION && policy_permitted(question, 0)) continue;
            return policy_deny(question, "agreement %s clause %u: its author's objects are not passed on%s", agreement->id,
                               (unsigned)j + 1, clause->reshare == AGREEMENT_RESHARE_NO ? "" : " without its permission");
        }
    }
    return false;
}
