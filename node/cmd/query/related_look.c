#include "node/cmd/query/related_look.h"

#include "node/control/requests_objects.h"
#include "node/formats/values/observable.h"
#include "node/formats/stix/references.h"
#include "node/formats/text/uuid.h"
#include "node/base/dir.h"
#include "node/export/export_value.h"
#include "node/formats/stix/properties.h"
#include "node/formats/values/scoid.h"
#include "node/formats/values/valueset.h"
#include "node/neverblock/collect.h"
#include "node/neverblock/hosted.h"
#include "node/neverblock/front_ends.h"
#include "node/neverblock/shipped.h"
#include "node/neverblock/suffixes.h"
#include "node/engine/base/ledger/ledger_scan.h"

#include <stdlib.h>
#include <string.h>

/* The STIX types that tie objects together: all objects that refer to the same object of such a type count as related. */
static const char *const asserting[] = {"malware", "campaign",       "intrusion-set", "threat-actor",
                                        "tool",    "infrastructure", "incident"};

/* Id prefixes of STIX types that are general reference entries, such as attack patterns, and that unrelated cases therefore have in
   common. */
static const char *const general[] = {"attack-pattern--", "course-of-action--", "location--", "vulnerability--"};

/* Stands for an observable's kind in an object's neighbours: the term of a person, which leads straight to the other records. */
#define END_PERSON UINT8_MAX

struct related_held {
    bool known;
    struct bytes ends; /* the object's neighbours in the graph, each as u8 kind (0: an object), u16 length, value or id */
    double hosted;
};

/* The node's never-block lists, or the shipped ones if this user cannot read them. */
static enum err lists_load(struct lists **out, const char *dir) {
    SCOPED struct buf notes = {0};
    struct lists_writer writer = {0};
    if (collect_made(out, dir) == OK) return OK;
    shipped_write(&writer, true);
    front_ends_write(&writer, nullptr, &notes);
    enum err err = lists_write_end(&writer);
    if (err == OK) err = lists_read(out, bytes_of_buf(&writer.out));
    buf_free(&writer.out);
    return err;
}

enum outcome related_look_open(struct related_look *look, const struct invocation *invocation) {
    *look = (struct related_look){0};
    look->client.link.channel.fd = -1;
    suffixes_open();
    if (jsontree_init(&look->tree) != OK || lists_load(&look->lists, invocation->dir) != OK)
        return command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY));
    return client_open(&look->client, invocation);
}

void related_look_close(struct related_look *look) {
    client_close(&look->client);
    jsontree_free(&look->tree);
    related_free(&look->related);
    arena_free(&look->arena);
    lists_free(look->lists);
    free(look->held);
    free(look->ends);
}

/* --- nodes --- */

/* True if the value is no evidence that two objects are related, because it appears in unrelated cases: a never-block value, a
   private address, a public suffix or a hash of the empty file. */
static bool meaningless(const struct related_look *look, struct observable value) {
    const enum export_reason reason = export_value_judge(value);
    if (reason == EXPORT_LOCAL || reason == EXPORT_WIDE || reason == EXPORT_SUFFIX || reason == EXPORT_NOTHING) return true;
    return lists_judge(look->lists, value).word == LISTS_STOPPED;
}

/* An identifier that the user typed has one graph node, however it was spelled. */
static struct observable as_typed(const struct related_look *look, struct observable value) {
    if (value.kind != OBSERVABLE_TEXT || term_kind_of(value.value) == TERM_NONE) return value;
    for (size_t i = 1; i < look->typed_count; i++)
        if (bytes_equal(look->typed[i].value, value.value)) return look->typed[0];
    return value;
}

static uint32_t value_node(struct related_look *look, struct observable value) {
    uint8_t key[1 + ITEM_VALUE_BYTES_MAX];
    SCOPED struct buf label = {0};
    value = as_typed(look, value);
    key[0] = (uint8_t)value.kind;
    memcpy(key + 1, value.value.data, value.value.size);
    observable_text(&label, value);
    uint32_t node =
        label.failed ? 0 : related_node(&look->related, false, bytes_of(key, 1 + value.value.size), bytes_of_buf(&label));
    return node;
}

uint32_t related_look_node(struct related_look *look, struct bytes text) {
    if (references_is_id(text)) return related_node(&look->related, true, text, text);
    look->typed_count = observable_guess(look->typed, text, &look->arena);
    return look->typed_count > 0 ? value_node(look, look->typed[0]) : 0;
}

static struct related_held *held_of(struct related_look *look, uint32_t node) {
    if (node >= look->held_count) {
        size_t count = 2 * (size_t)node + 64;
        struct related_held *held = reallocarray(look->held, count, sizeof *held);
        if (held == NULL) {
            look->related.failed = true;
            return NULL;
        }
        memset(held + look->held_count, 0, (count - look->held_count) * sizeof *held);
        look->held = held;
        look->held_count = count;
    }
    return &look->held[node];
}

static void end_add(struct related_look *look, uint32_t node) {
    uint32_t *ends = array_room(look->ends, look->end_count, &look->end_capacity, sizeof *ends);
    look->related.failed |= ends == NULL;
    if (ends == NULL) return;
    look->ends = ends;
    for (size_t i = 0; i < look->end_count; i++)
        if (look->ends[i] == node) return;
    if (node != 0) look->ends[look->end_count++] = node;
}

/* --- an object's references --- */

static void end_put(struct buf *ends, uint8_t kind, struct bytes text) {
    buf_put_u8(ends, kind);
    buf_put_u16(ends, (uint16_t)text.size);
    buf_put(ends, text);
}

static void on_reference(void *context, struct bytes id, enum reference_kind kind) {
    for (size_t i = 0; i < countof(general); i++)
        if (id.size > strlen(general[i]) && memcmp(id.data, general[i], strlen(general[i])) == 0) return;
    if (kind != REFERENCE_HOST) end_put(context, 0, id);
}

static void on_term(void *context, struct bytes term) {
    const enum term_kind kind = term_kind_of(term);
    if (kind != TERM_NATIONAL) end_put(context, kind == TERM_PERSON ? END_PERSON : OBSERVABLE_TEXT, term);
}

/* Is the value a spelling of an identifier that is among these neighbours already? */
static bool identifier_among(struct bytes ends, struct observable value) {
    for (struct cursor in = cursor_of(ends); value.kind == OBSERVABLE_TEXT && in.left > 0 && !in.failed;) {
        (void)cursor_u8(&in);
        if (term_spelled(cursor_take(&in, cursor_u16(&in)), value.value)) return true;
    }
    return false;
}

/* Appends an object's display name, such as "malware Emotet (cert.example)". */
static void label_put(struct related_look *look, struct buf *out, const struct answer *answer) {
    struct jsonwalk_fault fault;
    uint32_t root;
    jsontree_clear(&look->tree);
    buf_put(out, answer->item.type);
    bool read = jsontree_add(&look->tree, answer->item.text, &root, &fault) == OK,
         joins = bytes_equal_text(answer->item.type, "relationship");
    struct bytes name = read ? jsontree_string(&look->tree, root, joins ? "relationship_type" : "name") : bytes_of(NULL, 0);
    if (name.size > 0 && !bytes_equal_text(answer->item.type, "indicator")) {
        buf_put_u8(out, ' ');
        buf_put(out, name);
    }
    buf_put_text(out, " (");
    buf_put(out, answer->author);
    buf_put_text(out, ")");
}

static uint32_t object_take(struct related_look *look, const struct answer *answer) {
    const struct item *item = &answer->item;
    SCOPED struct buf ends = {0}, label = {0};
    size_t names = 0, hosted_names = 0;
    label_put(look, &label, answer);
    uint32_t node = related_node(&look->related, true, item->id, bytes_of_buf(&label));
    struct related_held *held = node ? held_of(look, node) : NULL;
    if (held && !held->known && !item->revoked) {
        struct related_node *read = &look->related.nodes[node];
        /* until now the graph node may have shown only the object's id; give it the object's display name */
        read->label = arena_copy(&look->arena, bytes_of_buf(&label));
        for (size_t i = 0; i < countof(asserting); i++) read->asserts |= bytes_equal_text(item->type, asserting[i]);
        const bool correlated = !property_uncorrelated(item->text);
        if (correlated && !particular_terms(item, on_term, &ends)) look->related.failed = true;
        const size_t terms = ends.size;
        for (size_t i = 0; correlated && i < item->observable_count; i++) {
            const struct observable *value = &item->observables[i];
            if (observable_doubles(item, i) || meaningless(look, *value) || identifier_among(bytes_of(ends.data, terms), *value))
                continue;
            end_put(&ends, (uint8_t)value->kind, value->value);
            names += value->kind == OBSERVABLE_DOMAIN;
            hosted_names += value->kind == OBSERVABLE_DOMAIN && hosted(suffixes(), value->value);
        }
        if (!references_indexed(item, on_reference, &ends)) look->related.failed = true;
        *held = (struct related_held){true, arena_copy(&look->arena, bytes_of_buf(&ends)),
                                      names ? (double)hosted_names / (double)names : 0};
        look->related.failed = look->related.failed || ends.failed || label.failed || held->ends.size != ends.size;
    }
    return node;
}

/* --- requests to the node --- */

/* How the objects that a search returns are added to the graph of related values. */
struct asking {
    struct related_look *look;
    enum {
        /* the objects found only describe the value or object that is being looked up; they are not added to the graph of related
           values as its neighbours */
        ASKING_ITSELF,
        ASKING_NEIGHBOURS, /* each object found becomes a neighbour of the graph node that is being looked up */
        /* each object found is added to the graph of related values, as a neighbour of the one being looked up, unless its author
           disabled MISP's correlation for its value */
        ASKING_CORRELATED,
        /* in this kind of lookup, each URL in the objects found that is on the host `host` becomes a neighbour in the graph of
           related values */
        ASKING_URLS
    } wants;
    struct bytes host;
    uint32_t except;                    /* the graph vertex of the object that is being looked up; 0: none */
    const struct person_wanted *person; /* only records of this person count; null: all objects do */
};

static void urls_take(const struct asking *asking, const struct item *item) {
    for (size_t i = 0; i < item->observable_count && !item->revoked; i++) {
        const struct observable value = item->observables[i];
        if (value.kind == OBSERVABLE_URL && !observable_doubles(item, i) &&
            bytes_equal(valueset_url_host(value.value), asking->host))
            end_add(asking->look, value_node(asking->look, value));
    }
}

static enum err answer_take(void *context, const struct answer *answer) {
    const struct asking *asking = context;
    asking->look->objects++;
    if (asking->wants >= ASKING_CORRELATED && property_uncorrelated(answer->item.text)) return OK;
    if (asking->wants == ASKING_URLS) {
        urls_take(asking, &answer->item);
        return OK;
    }
    if (asking->person) {
        const struct particular_match match = particular_match_of(asking->person, &answer->item, answer->item.text);
        if (!match.own_name || match.birth == BIRTH_DIFFERS || match.closeness < PERSON_CONSONANTS) return OK;
    }
    const uint32_t node = object_take(asking->look, answer);
    if (asking->wants != ASKING_ITSELF && node != asking->except) end_add(asking->look, node);
    return OK;
}

static enum outcome ask(struct asking asking, const struct link_question *question) {
    struct client_answers answers = {&asking.look->client, answer_take, &asking};
    return client_exchange(&asking.look->client, question, client_answer, &answers, NULL);
}

static enum outcome search(struct asking asking, struct observable value) {
    SCOPED struct buf list = {0};
    return ask(asking, QUESTION(SEARCH, ask_values, observables_list(&list, &value, 1)));
}

/* Finds the objects that refer to this id, and adds them as neighbours of the graph node that is being looked up. */
static enum outcome referrers_look(struct related_look *look, struct bytes id) {
    return search((struct asking){.look = look, .wants = ASKING_NEIGHBOURS}, (struct observable){OBSERVABLE_TEXT, id});
}

/* Returns the graph node for an object id, creating it if needed. The node is displayed as that id until the object has been
   read. */
static uint32_t id_node(struct related_look *look, struct bytes id) {
    static const char event[] = "MISP event ";
    char label[sizeof event + UUID_CHARS];
    bool is_event =
        id.size == sizeof REFERENCES_EVENT - 1 + UUID_CHARS && memcmp(id.data, REFERENCES_EVENT, sizeof REFERENCES_EVENT - 1) == 0;
    if (!is_event) return related_node(&look->related, true, id, id);
    memcpy(label, event, sizeof event - 1);
    memcpy(label + sizeof event - 1, id.data + sizeof REFERENCES_EVENT - 1, UUID_CHARS);
    return related_node(&look->related, true, id, bytes_of((const uint8_t *)label, sizeof event - 1 + UUID_CHARS));
}

/* Looks up an object's neighbours in the graph of related values: what the object refers to, and the objects that refer to it. */
static enum outcome object_look(struct related_look *look, uint32_t number, struct bytes id) {
    enum outcome outcome = OUTCOME_SUCCESS;
    struct related_held *held = held_of(look, number);
    if (held && !held->known)
        outcome = ask((struct asking){.look = look, .wants = ASKING_ITSELF}, QUESTION(GET, ask_get, .id = id));
    held = held_of(look, number);
    if (outcome != OUTCOME_SUCCESS || !held) return outcome;
    struct cursor in = cursor_of(held->ends);
    while (in.left > 0 && outcome == OUTCOME_SUCCESS) {
        const uint8_t kind = cursor_u8(&in);
        struct bytes text = cursor_take(&in, cursor_u16(&in));
        if (in.failed) break;
        if (kind == END_PERSON)
            outcome = search((struct asking){.look = look, .wants = ASKING_CORRELATED, .except = number},
                             (struct observable){OBSERVABLE_TEXT, text});
        else
            end_add(look, kind == 0 ? id_node(look, text) : value_node(look, (struct observable){kind, text}));
    }
    return outcome == OUTCOME_SUCCESS ? referrers_look(look, id) : outcome;
}

static void host_link(struct related_look *look, uint32_t number, struct bytes url) {
    struct observable candidates[OBSERVABLE_CANDIDATES_MAX];
    const size_t count = observable_guess(candidates, valueset_url_host(url), &look->arena);
    if (count > 0 && candidates[0].kind <= OBSERVABLE_DOMAIN && !meaningless(look, candidates[0]))
        related_host(&look->related, number, value_node(look, candidates[0]));
}

/* In the graph of related values, links a URL to its host, or a host to its URLs. These links are not counted among the value's
   neighbours, so they do not weaken its other links. */
static enum outcome host_look(struct related_look *look, uint32_t number, struct observable value, struct bytes text) {
    char id[REFERENCES_HOST_BYTES];
    if (value.kind == OBSERVABLE_URL) host_link(look, number, value.value);
    if (value.kind > OBSERVABLE_DOMAIN) return OUTCOME_SUCCESS;
    look->end_count = 0;
    const enum outcome outcome = search((struct asking){.look = look, .wants = ASKING_URLS, .host = text},
                                        (struct observable){OBSERVABLE_TEXT, references_host(id, text)});
    related_urls(&look->related, number, look->ends, look->end_count);
    return outcome;
}

/* For a text that the user starts from: adds the objects with an identifier that it may be, and the records of a person so
   named. */
static enum outcome typed_look(struct related_look *look, struct bytes text) {
    struct person_wanted wanted;
    struct asking asking = {.look = look, .wants = ASKING_NEIGHBOURS};
    struct client_answers answers = {&look->client, answer_take, &asking};
    enum outcome outcome = OUTCOME_SUCCESS;
    uint64_t counts[4] = {0};
    for (size_t i = 1; i < look->typed_count && outcome == OUTCOME_SUCCESS; i++)
        if (term_kind_of(look->typed[i].value) != TERM_NONE) outcome = search(asking, look->typed[i]);
    person_wanted_of(&wanted, text);
    asking.person = &wanted;
    for (bool more = wanted.named && wanted.name_words > 1; more && outcome == OUTCOME_SUCCESS; more = counts[2] != 0) {
        struct buf list = {0};
        const struct ask_values ask = {ledger_scan_question(&list, counts[2], text)};
        outcome = client_counts(&look->client, QUESTION_OF(SEARCH, ask_values, &ask), client_answer, &answers, counts, 4);
        buf_free(&list);
    }
    return outcome;
}

/* Looks up a value's neighbours in the graph of related values: the objects that contain it, and the relationships that name it by
   its STIX id. */
static enum outcome value_look(struct related_look *look, struct observable value, bool start) {
    char id[SCOID_BYTES_MAX];
    enum outcome outcome = search((struct asking){.look = look, .wants = start ? ASKING_NEIGHBOURS : ASKING_CORRELATED}, value);
    if (outcome == OUTCOME_SUCCESS && start && value.kind == OBSERVABLE_TEXT) outcome = typed_look(look, value.value);
    return outcome == OUTCOME_SUCCESS && scoid_of(id, value) ? referrers_look(look, bytes_of_text(id)) : outcome;
}

enum outcome related_look_at(struct related_look *look, uint32_t number) {
    const struct related_node node = look->related.nodes[number];
    const struct observable value = {(enum observable_kind)node.key.data[0], bytes_of(node.key.data + 1, node.key.size - 1)};
    look->end_count = 0;
    enum outcome outcome = node.object ? object_look(look, number, node.key) : value_look(look, value, node.from == 0);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    const struct related_held *held = node.object ? held_of(look, number) : NULL;
    related_found(&look->related, number, (uint32_t)look->end_count, held ? held->hosted : 0);
    for (size_t i = 0; i < look->end_count; i++) related_link(&look->related, number, look->ends[i]);
    if (!node.object) outcome = host_look(look, number, value, node.label);
    if (outcome != OUTCOME_SUCCESS || !look->related.failed) return outcome;
    return command_fail(look->client.invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY));
}
