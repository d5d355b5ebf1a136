#define _GNU_SOURCE /* memmem */
#include "node/engine/sharing/publish/stricter.h"

#include "node/control/items_body.h"
#include "node/engine/holdings/objects/valueids.h"
#include "node/engine/holdings/objects/versions.h"
#include "node/engine/holdings/objects/walk.h"
#include "node/engine/base/ownlog/publisher.h"
#include "node/engine/base/policy/secrecy_of.h"
#include "node/engine/sharing/publish/holding.h"
#include "node/engine/base/runtime/acting.h"
#include "node/engine/base/runtime/records.h"
#include "node/engine/base/runtime/runtime.h"
#include "gossip/statements/inquiry.h"
#include "node/formats/json/document_map.h"
#include "node/formats/stix/file_object.h"
#include "node/formats/stix/file_words.h"
#include "node/formats/stix/request_object.h"
#include "node/formats/affected/finding_part.h"
#include "node/formats/derived.h"
#include "node/formats/json/jsonpick.h"
#include "node/formats/markings/typed_label.h"
#include "node/formats/stix/about.h"
#include "node/formats/stix/message.h"
#include "node/formats/stix/named.h"
#include "node/formats/stix/properties.h"
#include "node/formats/stix/references.h"
#include "node/formats/values/observable.h"
#include "node/formats/values/scoid.h"
#include "node/formats/values/search_key.h"
#include "node/formats/values/stixid.h"

#include <ctype.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#define MARKING_RULE "derived.marking"
#define ANSWER_RULE  "derived.answer"
#define FREED_MORE   "further values of this object"
#define SHOWN_BYTES  100 /* most bytes of a value that a refusal quotes */
#define WHOLES_MAX   32  /* most values of an item among which a host's URL is looked for */

/* The state of the check of one item. */
struct look {
    struct engine *engine;
    const struct stricter_question *question;
    struct sender *user;
    const struct item *item;
    struct stricter_answer *answer;
    struct holding_ask ask;
};

/* --- what the reader has said itself --- */

struct recalling {
    struct walk walk;
    struct observable name;
    bool said;
};

static void on_replied(void *context, struct observable id, enum message_part part) {
    (void)part;
    walk_find(&((struct recalling *)context)->walk, id);
}

static void on_said(void *context, struct observable name, enum message_part part) {
    struct recalling *recalling = context;
    (void)part;
    recalling->said |= name.kind ? search_key_equal(name, recalling->name) : bytes_equal(name.value, recalling->name.value);
}

/* Does the item reply to a message in which its reader has named this? */
static bool reader_said(const struct look *look, struct observable name) {
    struct recalling recalling = {.walk = {.engine = look->engine, .depth = WALK_STORED}, .name = name};
    struct object_view view;
    if (!look->ask.reader) return false;
    message_replied(look->item, on_replied, &recalling);
    while (recalling.walk.among && !recalling.said && walk_next(&recalling.walk, &view))
        if (memcmp(view.head.agency_id, look->ask.reader, AGENCY_ID_BYTES) == 0 && message_is(&view.item) &&
            item_within(&view.item, look->user->labels, &look->user->scope))
            (void)message_names(&view.item, on_said, &recalling);
    walk_leave(&recalling.walk);
    return recalling.said;
}

static bool reader_knows(const struct look *look, struct observable name, const struct holding *holding) {
    return holding->readers_own || reader_said(look, name);
}

/* --- the user's statement of an independent source for a value --- */

static const char *policy_source(const struct policy_settings *settings, struct bytes name) {
    for (size_t i = 0; name.size > 0 && i < settings->own_sources.count; i++)
        if (bytes_equal_text(name, settings->own_sources.names[i])) return settings->own_source_texts.names[i];
    return NULL;
}

/* The declaration that the item's values came from a source other than the stored objects with a stricter label; null: none. It
   is made on the command line or, for this token or the item's creator, in the policy file. */
static const char *source_of(const struct look *look) {
    const struct sender *user = look->user;
    const struct policy_settings *settings = &look->engine->policy;
    const char *text = user->own_source[0] ? user->own_source : policy_source(settings, bytes_of_text(user->who));
    uint8_t room[UUID_CHARS];
    struct bytes uuid = property_creator(look->item->text, room);
    if (!text && uuid.size > 0) {
        char creator[sizeof "identity--" + UUID_CHARS];
        snprintf(creator, sizeof creator, "identity--%.*s", (int)uuid.size, (const char *)uuid.data);
        text = policy_source(settings, bytes_of_text(creator));
    }
    return text;
}

static bool source_said(const struct look *look) {
    const char *text = source_of(look);
    if (text) look->user->relied = text;
    look->answer->relies |= text != NULL;
    return text != NULL;
}

/* --- values and references --- */

static bool decided(const struct look *look) { return look->answer->err != OK; }

__attribute__((format(printf, 3, 4))) static void refuse(const struct look *look, const char *rule, const char *format, ...) {
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(look->answer->reason, sizeof look->answer->reason, format, arguments);
    va_end(arguments);
    pack_utf8_mend(look->answer->reason);
    look->answer->err = ERR_DENIED;
    look->answer->rule = rule;
}

static const char *shown(char out[static SHOWN_BYTES + 1], struct observable name) {
    SCOPED struct buf text = {0};
    if (name.kind)
        observable_text(&text, name);
    else
        buf_put(&text, name.value);
    snprintf(out, SHOWN_BYTES + 1, "%.*s", (int)text.size, text.size > 0 ? (const char *)text.data : "");
    pack_utf8_mend(out);
    return out;
}

struct seeking {
    struct observable name;
    const struct observable *whole;
    bool found;
};

static void on_source_value(void *context, struct observable named) {
    struct seeking *seeking = context;
    char id[SCOID_BYTES_MAX];
    if (named.kind == 0)
        seeking->found |= bytes_equal(named.value, seeking->name.value);
    else if (seeking->name.kind == 0)
        seeking->found |= scoid_of(id, named) && bytes_equal_text(seeking->name.value, id);
    else
        seeking->found |= search_key_equal(named, seeking->name) || (seeking->whole && search_key_equal(named, *seeking->whole));
}

/* `text`: as a refusal shows the value, which must be enough. */
static bool source_names(const char *source, struct seeking seeking, const char *text) {
    struct naming naming = {.visit = on_source_value, .context = &seeking};
    named_in_text(&naming, bytes_of_text(source));
    const bool verbatim = seeking.name.kind == OBSERVABLE_TEXT || strlen(text) + 4 > SHOWN_BYTES;
    return (naming_end(&naming) == OK && seeking.found) || (verbatim && strstr(source, text));
}

static void freed_note(const struct look *look, const char *text, const struct holder *holder) {
    char *freed = look->answer->freed, line[STRICTER_REASON_BYTES];
    const size_t used = strlen(freed);
    snprintf(line, sizeof line, "%s (%s %s %s)\n", text, tlp_name(holder->tlp), holder->notified ? "to" : "of",
             engine_agency_name(look->engine, holder->author));
    for (const char *at = freed; (at = strstr(at, line)) != NULL; at++)
        if (at == freed || at[-1] == '\n') return;
    if (used + strlen(line) + sizeof FREED_MORE <= STRICTER_FREED_BYTES)
        memcpy(freed + used, line, strlen(line) + 1);
    else if (freed[used - 1] == '\n')
        memcpy(freed + used, FREED_MORE, sizeof FREED_MORE);
}

/* `whole`: the item's own value of which this one is a part; may be null. */
static void value_refuse(const struct look *look, struct observable name, const struct observable *whole,
                         const struct holder *holder) {
    const enum policy_exit exit = look->user->exit;
    const char *agency = engine_agency_name(look->engine, holder->author), *label = tlp_name(holder->tlp);
    const char *remedy = exit == POLICY_LOCAL     ? "if you have it from a source of your own, name it with --own-source TEXT"
                         : exit == POLICY_CONSOLE ? "if you have it from a source of your own, name that source in the form"
                                                  : "if it comes from a source of its own, the node's operator names that under "
                                                    "own_sources in policy.yaml; at the API, give own_source";
    char text[SHOWN_BYTES + 1];
    const char *source = source_of(look);
    (void)shown(text, name);
    if (source && (holder->tlp < TLP_RED || source_names(source, (struct seeking){name, whole, false}, text))) {
        (void)source_said(look);
        freed_note(look, text, holder);
        return;
    }
    if (holder->tlp == TLP_RED)
        remedy = exit == POLICY_LOCAL ? "if you have it from a source of your own, name both in --own-source 'SOURCE saw VALUE'"
                                      : "if you have it from a source of your own, write the value into the name of that source";
    if (holder->tlp > look->item->tlp) look->answer->needs = holder->tlp;
    if (holder->notified)
        refuse(look, DERIVED_HELD, "%s is a victim, of which this agency has notified %s under %s: %s", text, agency, label,
               remedy);
    else if (holder->tlp > look->item->tlp)
        refuse(look, DERIVED_HELD, "%s is stored here under %s (%s of %s): %s", text, label, holder->id, agency, remedy);
    else
        refuse(look, DERIVED_HELD, "%s is held here only as %s of %s (%s), and goes to others only with its permission: %s", text,
               label, agency, holder->id, remedy);
}

static bool is_of_name(uint8_t byte) { return isalnum(byte) || byte == '-' || byte == '_'; }

static bool has_part(struct bytes whole, struct bytes part) {
    const uint8_t *const end = whole.data + whole.size;
    for (const uint8_t *at = whole.data; at < end && (at = memmem(at, (size_t)(end - at), part.data, part.size)); at++) {
        const uint8_t *next = at + part.size;
        if ((at == whole.data || !is_of_name(at[-1])) && (next == end || (!is_of_name(*next) && *next != '.'))) return true;
    }
    return false;
}

/* The item's own value that is this one, or has it as a part. Null: the item merely names it. */
static const struct observable *whole_of(const struct item *item, struct observable value) {
    char room[SHOWN_BYTES + 1];
    const bool address = value.kind == OBSERVABLE_IPV4 || value.kind == OBSERVABLE_IPV6;
    struct bytes text = address ? bytes_of(NULL, 0) : value.value;
    for (const struct observable *each = item->observables; each < item->observables + item->observable_count; each++) {
        if (each == item->observables + WHOLES_MAX) break;
        if (bytes_equal(each->value, value.value)) return each;
        if (each->kind != OBSERVABLE_DOMAIN && each->kind != OBSERVABLE_URL && each->kind != OBSERVABLE_EMAIL) continue;
        if (text.size == 0) text = bytes_of_text(shown(room, value));
        if (has_part(each->value, text)) return each;
    }
    return NULL;
}

/* `whole`: as whole_of gives it. This agency's own tools get such a value, whoever else does. */
static void value_judge(const struct look *look, struct observable value, const struct observable *whole) {
    struct holding holding;
    const bool part = whole && !bytes_equal(whole->value, value.value);
    const enum err err = holding_of_value(&holding, &look->ask, value, part ? whole : NULL);
    if (err != OK) look->answer->err = err;
    if (holding.against.tlp == TLP_NONE) return;
    const bool indexed = whole && !about_is_notice(look->item->type) && holding.against.tlp > look->item->tlp;
    if (indexed || !reader_knows(look, value, &holding)) value_refuse(look, value, whole, &holding.against);
}

/* A page is the same page under another scheme. */
static void schemes_judge(const struct look *look, struct observable url, const struct observable *whole) {
    static const char *const schemes[] = {"http", "https", "ftp"};
    uint8_t room[ITEM_VALUE_BYTES_MAX];
    const uint8_t *colon = memchr(url.value.data, ':', url.value.size);
    const struct bytes scheme = bytes_of(url.value.data, colon ? (size_t)(colon - url.value.data) : 0);
    const size_t rest = url.value.size - scheme.size;
    value_judge(look, url, whole);
    for (size_t i = 0; colon && !decided(look) && i < countof(schemes); i++) {
        const size_t size = strlen(schemes[i]);
        if (bytes_equal_text(scheme, schemes[i]) || size + rest > sizeof room) continue;
        memcpy(room, schemes[i], size);
        memcpy(room + size, colon, rest);
        value_judge(look, (struct observable){OBSERVABLE_URL, bytes_of(room, size + rest)}, whole);
    }
}

/* A name also gives away the domains above it, and a URL the one without its query. */
static void domains_judge(const struct look *look, struct observable value, const struct observable *whole) {
    const uint8_t *query = value.kind == OBSERVABLE_URL ? memchr(value.value.data, '?', value.value.size) : NULL;
    (value.kind == OBSERVABLE_URL ? schemes_judge : value_judge)(look, value, whole);
    if (query && !decided(look)) {
        value.value.size = (size_t)(query - value.value.data);
        schemes_judge(look, value, whole);
    }
    for (const uint8_t *dot; value.kind == OBSERVABLE_DOMAIN && (dot = memchr(value.value.data, '.', value.value.size));) {
        value.value = bytes_of(dot + 1, value.value.size - (size_t)(dot + 1 - value.value.data));
        if (decided(look) || !memchr(value.value.data, '.', value.value.size)) return;
        if (whole || !look->question->affected || !whole_of(look->item, value)) value_judge(look, value, whole);
    }
}

/* Checks a reference to an observable's STIX id. The id is derived from the value, so it reveals the value even if no object with
   that id is stored. */
static void valueid_judge(const struct look *look, struct bytes id) {
    struct object_view view;
    static uint8_t copy[ITEM_VALUE_BYTES_MAX];
    uint64_t cursor;
    char made[SCOID_BYTES_MAX];
    enum err err = valueids_find(look->engine, id, &cursor);
    if (err == OK && object_view_at(look->engine, &view, cursor) != OK) {
        valueids_again(valueids_of(look->engine));
        err = ERR_BUSY;
    }
    if (err == ERR_BUSY) look->answer->err = err;
    if (err == ERR_BUSY || err == ERR_NOT_FOUND) return;
    for (size_t i = 0; err == OK && i < view.item.observable_count; i++) {
        struct observable value = view.item.observables[i];
        if (!scoid_of(made, value) || !bytes_equal_text(id, made)) continue;
        memcpy(copy, value.value.data, value.value.size); /* copy the value, because its page may leave the cache */
        value.value.data = copy;
        value_judge(look, value, NULL);
        return;
    }
    if (err != OK && !source_said(look))
        refuse(look, DERIVED_HELD, "cannot determine whether %.*s stands for a value that is stored under a stricter label: %s",
               (int)id.size, (const char *)id.data, err_text(err));
}

/* Where the object is that a reference leads to. */
enum place { ELSEWHERE, IN_INPUT, IN_ANSWER };

static void reference_judge(const struct look *look, struct bytes id, enum place place) {
    const bool value = stixid_named(id) && stixid_observable(stixid_type(id));
    struct holding holding;
    const struct holder *strict = &holding.against;
    if (look->ask.above == 0) return;
    holding_of_id(&holding, &look->ask, id);
    /* The objects of an answer were checked when they were published to the asker. */
    if (place == IN_ANSWER && (holding.own || strict->tlp == TLP_NONE)) return;
    /* A file shows more of the object that it is linked to than its id. */
    if (strict->tlp == TLP_NONE) {
        if (value) valueid_judge(look, id);
    } else if (!references_ties_file(look->item) && reader_knows(look, found_id(id), &holding)) {
        return;
    } else if (value) {
        value_refuse(look, found_id(id), NULL, strict);
    } else if (strict->own && place == ELSEWHERE && (look->question->flags & CONTROL_ITEM_EARLY)) {
        refuse(look, CONTROL_RULE_EARLY, "send it again when the whole input is read");
    } else if (strict->own && place != IN_INPUT && source_said(look)) {
        freed_note(look, strict->id, strict);
    } else if (!strict->own || place != IN_INPUT) {
        /* An own object that is in the same input gets the label that is given there. */
        look->answer->needs = strict->tlp;
        refuse(look, strict->own ? DERIVED_HELD : DERIVED_REFERENCE, "it refers to %s of %s, which is stored here under %s: %s",
               strict->id, engine_agency_name(look->engine, strict->author), tlp_name(strict->tlp),
               !strict->own ? "give it that label, or leave the reference out"
               : look->user->exit == POLICY_LOCAL
                   ? "publish that under this label, too, or say with --own-source TEXT why it may be named"
                   : "publish that under this label, too, or name a source of your own for it");
    }
}

/* --- the whole item --- */

/* A user with limited read access must wait until the in-memory filter of stored values with their labels is built. Without the
   filter, the lookup's timing would reveal whether a value is stored. */
static bool waits(const struct look *look) {
    if (look->user->exit != POLICY_LOCAL && !holding_known(look->engine) && versions_busy(look->engine))
        look->answer->err = ERR_BUSY;
    return decided(look);
}

static void on_unlisted(void *context, struct bytes id, enum reference_kind kind) {
    const struct look *look = context;
    if (!decided(look) && kind == REFERENCE_PROPERTY && id.size <= ITEM_ID_BYTES_MAX && !bytes_equal(id, look->item->id))
        reference_judge(look, id, ELSEWHERE);
}

/* What stays in this agency names what it likes, unless tools would get that as a value, or constituents as a finding. */
static void name_judge(const struct look *look, struct observable name, enum message_part part) {
    const bool leaves = look->ask.partners > 0 || part == MESSAGE_PROPOSAL || look->question->affected;
    const struct observable *whole = name.kind != 0 ? whole_of(look->item, name) : NULL;
    if ((!leaves && !whole) || (whole && look->question->affected) || waits(look)) return;
    if (name.kind != 0)
        domains_judge(look, name, whole);
    else if (name.value.size <= ITEM_ID_BYTES_MAX && !bytes_equal(name.value, look->item->id))
        reference_judge(look, name.value, part == MESSAGE_ENCLOSED ? IN_ANSWER : ELSEWHERE);
}

static void on_message(void *look, struct observable name, enum message_part part) { name_judge(look, name, part); }
static void on_named(void *look, struct observable name) { name_judge(look, name, MESSAGE_WORDS); }

/* The ids in a statement are its own business: they say what it is about. */
static void on_value(void *look, struct observable name) {
    if (name.kind != 0) name_judge(look, name, MESSAGE_WORDS);
}

static void on_packed(void *naming, struct bytes text) { named_in_text(naming, text); }

/* "evil.example.pcap.gz" names evil.example. */
static void file_name_judge(struct naming *naming, const struct item *file) {
    uint8_t room[ITEM_VALUE_BYTES_MAX];
    const struct bytes name = jsonpick_string(file->text, "name", room, sizeof room);
    struct buf words = {0};
    if (jsonpick_exists(file->text, FILE_OBJECT_PARTS_KEY)) file_words_of_name(&words, name); /* too slow for a list of hashes */
    named_in_text(naming, bytes_of_buf(&words));
    naming->failed |= words.failed;
    buf_free(&words);
    for (size_t end = name.size, cut = 0; end-- > 0 && cut < 2;)
        if (name.data[end] == '.') {
            named_in_text(naming, bytes_of(name.data, end));
            cut++;
        }
}

static void text_judge(struct look *look) {
    const struct item *item = look->item;
    const bool json = !statement_is(item->type), sourced = look->user->notifies && finding_part_is(item);
    struct naming naming = {.visit = json ? on_named : on_value, .context = look, .besides = item};
    uint8_t room[FINDING_TEXT_BYTES_MAX];
    for (size_t i = 0; !decided(look) && !look->question->affected && i < item->observable_count; i++)
        domains_judge(look, item->observables[i], &item->observables[i]);
    if (decided(look)) return;
    if (sourced)
        named_in_text(&naming, finding_words_pick(item, room));
    else if (json)
        named_in_json(&naming, item->text);
    else
        packed_strings(item->text, on_packed, &naming);
    naming.visit = on_value;
    if (bytes_equal_text(item->type, "file")) file_name_judge(&naming, item);
    packed_strings(item->marks, on_packed, &naming);
    named_in_text(&naming, look->question->words);
    if (naming_end(&naming) != OK) look->answer->err = ERR_MEMORY;
}

static void references_judge(struct look *look) {
    const struct bytes references = look->question->references;
    struct pack_reader reader = pack_reader_of(references);
    struct reference reference;
    if (look->question->flags & CONTROL_ITEM_UNLISTED) {
        if (references_each(look->item->text, on_unlisted, look) == ERR_MEMORY) look->answer->err = ERR_BUSY;
        return;
    }
    uint32_t count = references.size > 0 ? pack_read_array(&reader) : 0;
    for (; !decided(look) && count > 0 && schema_next(&reference, reference_schema(), &reader); count--)
        reference_judge(look, reference.id, reference.inside ? IN_INPUT : ELSEWHERE);
}

static void on_marked(void *strictest, struct bytes text) {
    *(enum tlp *)strictest = tlp_stricter(*(enum tlp *)strictest, typed_label(text));
}

/* A marking binds in the text of an object or a message. The words of a file were read for markings when they were extracted. */
static void marking_judge(const struct look *look) {
    const struct item *item = look->item;
    enum tlp said = TLP_NONE;
    if (!statement_is(item->type) && !bytes_equal_text(item->type, "marking-definition"))
        said = typed_label(item->text);
    else if (message_is(item))
        packed_strings(item->text, on_marked, &said);
    if (said > item->tlp)
        refuse(look, MARKING_RULE, "its text is marked %s, and it would go as %s: give it that label, or take the marking out",
               tlp_name(said), tlp_name(item->tlp));
}

/* A file or note that was made to answer a request tells what was asked. */
static void answer_judge(const struct look *look) {
    struct recalling recalling = {.walk = {.engine = look->engine, .depth = WALK_STORED}};
    const struct item *item = look->item;
    struct object_view view;
    enum tlp asked = TLP_NONE;
    if (!bytes_equal_text(item->type, "file") && !bytes_equal_text(item->type, OWN_NOTE_TYPE)) return;
    if (jsonpick_exists(item->text, REQUEST_ANSWERED_KEY)) message_replied(item, on_replied, &recalling);
    while (recalling.walk.among && walk_next(&recalling.walk, &view))
        if (bytes_equal_text(view.item.type, INQUIRY_TYPE) && item_within(&view.item, look->user->labels, &look->user->scope))
            asked = tlp_stricter(asked, view.item.tlp);
    walk_leave(&recalling.walk);
    if (asked > item->tlp)
        refuse(look, ANSWER_RULE, "it answers a request under %s, and would go as %s: give it that label", tlp_name(asked),
               tlp_name(item->tlp));
}

/* Names the freed values to the client whose request is running (node/client/freed.h). A publication's items have verdicts. */
static void freed_tell(struct engine *engine, const char *freed) {
    const struct acting *acting = acting_of(engine);
    SCOPED struct buf document = {};
    if (!acting->client || !acting->request || acting->request->type == FRAME_ASK_ITEMS) return;
    document_map(&document, KEY("freed", freed));
    if (!document.failed) server_answer(acting->client, FRAME_ANSWER_DOCUMENT, 0, bytes_of_buf(&document));
}

void stricter_judge(struct engine *engine, const struct stricter_question *question, struct stricter_answer *out) {
    struct look look = {.engine = engine, .question = question, .user = question->user, .item = question->item, .answer = out};
    const struct read_mark reads = store_read_mark(engine->store);
    out->freed[0] = 0;
    out->err = OK;
    out->rule = NULL;
    out->needs = TLP_NONE;
    out->relies = false;
    holding_ask_open(&look.ask, engine, question);
    const bool object = !statement_is(look.item->type) && !waits(&look);
    if (!decided(&look)) marking_judge(&look);
    if (!decided(&look)) answer_judge(&look);
    if (!decided(&look) && look.ask.valued != 0) text_judge(&look);
    if (!decided(&look) && object && look.ask.above != 0) references_judge(&look);
    const enum err named = !decided(&look) && message_is(look.item) ? message_names(look.item, on_message, &look) : OK;
    if (out->err == OK) out->err = named != OK ? named : store_read_since(engine->store, reads);
    if (out->err != OK) out->relies = false;
    if (out->relies) freed_tell(engine, out->freed);
}

void stricter_record(struct engine *engine, struct store_batch *batch, const struct client *client, struct sender *user) {
    char about[SENDER_SOURCE_BYTES + PRINCIPAL_TEXT_BYTES + 4];
    if (!user->relied || user->relied == user->told) return;
    snprintf(about, sizeof about, user->who[0] ? "%s (%s)" : "%s", user->relied, user->by);
    ledger_act(engine, batch, client, "own source", about);
    user->told = user->relied;
}
