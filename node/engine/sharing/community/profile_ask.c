#include "node/base/version.h"
#include "node/control/requests_sharing.h"
#include "node/engine/sharing/community/following.h"
#include "node/engine/sharing/community/profiles.h"
#include "node/engine/sharing/exchange/exchange.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/engine/sharing/groups/group_change.h"
#include "node/engine/sharing/publish/outgoing.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/text/country.h"
#include "node/formats/values/observable.h"
#include "node/formats/values/route_scope.h"
#include "node/assess/verdict.h"
#include "node/base/fields.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

/* Requests about profiles: write this agency's, show a member's, and find those that claim a value. */

/* --- what users type --- */

static const struct country *country_read(struct bytes text) {
    char code[4] = "";
    for (size_t i = 0; text.size < sizeof code && i < text.size; i++) code[i] = (char)toupper(text.data[i]);
    return country_of(code);
}

enum claim_kind { CLAIM_NETWORK, CLAIM_ASN, CLAIM_DOMAIN };

/* A profile has no ranges, so one is written as its networks or numbers. Returns how many there are, but stops past `most`.
   0: the text is no claim of this kind. */
static uint32_t claim_put(struct buf *out, enum claim_kind kind, struct bytes text, uint32_t most, struct arena *arena) {
    uint8_t value[ADDRESS_IPV6_BYTES];
    struct route_scope scope;
    struct bytes network;
    uint32_t count = 0;
    if (!(kind == CLAIM_DOMAIN ? route_scope_domain : route_scope_read)(&scope, text, arena)) return 0;
    if (kind == CLAIM_DOMAIN) {
        pack_write_str(out, scope.name);
        return 1;
    }
    for (bool more = kind == CLAIM_NETWORK && scope.kind < ROUTE_AS; more; count++) {
        more = route_scope_cut(&scope, value, &network);
        pack_write_bin(out, network);
    }
    for (; kind == CLAIM_ASN && scope.kind == ROUTE_AS && scope.first.low + count <= scope.last.low && count <= most; count++)
        pack_write_uint(out, scope.first.low + count);
    return count;
}

/* Replaces `list` by the typed one, unless that is null. The result lies in the arena. */
static enum err claims_read(struct client *client, struct schema_list *list, enum claim_kind kind, struct bytes text,
                            struct arena *arena) {
    static const struct {
        const char *option, *like;
        uint32_t max;
    } kinds[] = {{"networks", "a network, such as 192.0.2.0/24", PROFILE_NETWORKS_MAX},
                 {"asns", "an AS number, such as AS64496", PROFILE_ASNS_MAX},
                 {"domains", "a domain, such as gov.example", PROFILE_DOMAINS_MAX}};
    SCOPED struct buf values = {0};
    enum err err = OK;
    if (!text.data) return OK;
    list->count = 0;
    for (size_t at = 0, end; err == OK && at < text.size; at = end + 1) {
        for (end = at; end < text.size && text.data[end] != ',' && text.data[end] != ';' && !isspace(text.data[end]);) end++;
        if (end == at) continue;
        const uint32_t count = claim_put(&values, kind, bytes_of(text.data + at, end - at), kinds[kind].max, arena);
        list->count += count;
        if (list->count > kinds[kind].max)
            err = server_refuse_as(client, ERR_DENIED, "profile.too-many", WITH(field, kinds[kind].option),
                                   WITH(most, kinds[kind].max));
        else if (count == 0)
            err =
                server_refuse_as(client, ERR_DENIED, "profile.claim", WITH(field, kinds[kind].option),
                                 WITH(value, bytes_of(text.data + at, (size_t)MIN(end - at, 80))), WITH(wanted, kinds[kind].like));
    }
    list->values = arena_copy(arena, bytes_of_buf(&values));
    if (err == OK && (values.failed || list->values.size != values.size)) err = ERR_MEMORY;
    return err;
}

static bool is_phone(struct bytes text) {
    size_t digits = 0;
    for (size_t i = 0; i < text.size; i++) {
        digits += isdigit(text.data[i]) != 0;
        if (!isdigit(text.data[i]) && (text.data[i] == 0 || !strchr("+-/(). ", text.data[i]))) return false;
    }
    return text.data[0] == '+' && digits >= 6 && text.size <= PROFILE_PHONE_BYTES;
}

static enum err contact_read(struct client *client, struct profile *profile, const struct ask_group_profile *ask,
                             struct arena *arena) {
    const struct country *country = country_read(ask->country);
    struct observable email = {0};
    const char *why;
    if (ask->country.size > 0 && !country) return server_refuse_as(client, ERR_DENIED, "profile.country");
    if (ask->email.size > 0 && observable_normalise(&email, OBSERVABLE_EMAIL, ask->email, arena, &why) != OK)
        return server_refuse_as(client, ERR_DENIED, "profile.email", WITH(why, why));
    if (ask->phone.size > 0 && !is_phone(ask->phone)) return server_refuse_as(client, ERR_DENIED, "profile.phone");
    if (ask->release.data && !bytes_equal_text(ask->release, "yes") && !bytes_equal_text(ask->release, "no"))
        return server_refuse_as(client, ERR_DENIED, "profile.release");
    if (ask->team.data) profile->name = ask->team;
    if (ask->country.data) profile->country = bytes_of_text(country ? country->two : "");
    if (ask->email.data) profile->email = email.value;
    if (ask->phone.data) profile->phone = ask->phone;
    if (ask->release.data) profile->release = bytes_of_text(bytes_equal_text(ask->release, "yes") ? COMITY_VERSION : "");
    return OK;
}

/* --- one profile --- */

static struct observable network_of(struct bytes value) {
    return (struct observable){value.size == 5 ? OBSERVABLE_IPV4 : OBSERVABLE_IPV6, value};
}

/* A partner may have sent any bytes. */
static bool network_sound(struct bytes value) {
    return (value.size == 5 || value.size == 17) && value.data[value.size - 1] <= 8 * (value.size - 1);
}

static enum err profile_reply(struct engine *engine, struct client *client, const struct frame *frame,
                              const struct group_known *known, const uint8_t *agency_id) {
    struct document_rows networks = {0};
    struct profile profile;
    SCOPED struct buf text = {0};
    const bool has = profile_of(engine, known, agency_id, &profile);
    struct pack_reader reader = pack_reader_of(profile.networks.values);
    for (uint32_t i = 0; i < profile.networks.count; i++) {
        const struct bytes value = pack_read_bin(&reader);
        if (!network_sound(value)) continue;
        buf_clear(&text);
        observable_text(&text, network_of(value));
        pack_write_str(&networks.values, bytes_of_buf(&text));
        networks.count++;
    }
    const enum err err =
        reply(client, frame, KEY("agency", AGENCY(engine, agency_id)), KEY("asns", profile.asns), KEY("country", profile.country),
              KEY("domains", profile.domains), KEY("email", profile.email), KEY("group", group_name(known)),
              KEY("name", profile.name), KEY("networks", &networks), KEY("phone", profile.phone), KEY("release", profile.release),
              KEY_TIME("signed", has ? profile.at_ms : 0));
    buf_free(&networks.values);
    return err;
}

static enum err profiled_group(struct engine *engine, struct client *client, struct bytes name, struct group_known **out) {
    const enum err err = group_named(engine, client, name, out);
    if (err != OK || !group_hidden(*out)) return err;
    return server_refuse_as(client, ERR_DENIED, "group.no-profiles", WITH(group, group_name(*out)));
}

/* A TLP:AMBER report about one of the agency's hosts, its own or one to this group, must not keep it from claiming the host. */
static enum err texts_judge(struct engine *engine, struct client *client, const struct group_known *known,
                            const struct ask_group_profile *ask) {
    const struct bytes claims[] = {ask->email, ask->phone, ask->networks, ask->domains};
    enum err err = outgoing_to_group(engine, client, ask->name, known->id, ask->team, TLP_GREEN, ask->own_source);
    for (size_t i = 0; err == OK && i < countof(claims); i++)
        err = outgoing_to_group(engine, client, ask->name, known->id, claims[i], TLP_AMBER, ask->own_source);
    return err;
}

enum err profile_ask(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_group_profile *ask = frame->record;
    struct profile profile = {0}, check;
    struct group_known *known;
    struct arena arena = {0};
    SCOPED struct buf text = {0};
    enum err err = profiled_group(engine, client, ask->name, &known);
    if (err != OK) return err;
    if (group_phase(known, engine_wall_ms(engine)) == ROSTER_OVER ||
        group_standing(engine, known, engine->agency_id) != ROSTER_MEMBER)
        return server_refuse_as(client, ERR_DENIED, "profile.outside", WITH(group, group_name(known)));
    if (!ask->anew) (void)profile_of(engine, known, engine->agency_id, &profile);
    memcpy(profile.group_id, known->id, HASH_BYTES);
    err = contact_read(client, &profile, ask, &arena);
    if (err == OK) err = claims_read(client, &profile.networks, CLAIM_NETWORK, ask->networks, &arena);
    if (err == OK) err = claims_read(client, &profile.asns, CLAIM_ASN, ask->asns, &arena);
    if (err == OK) err = claims_read(client, &profile.domains, CLAIM_DOMAIN, ask->domains, &arena);
    if (err == OK && (profile_write(&text, &profile) != OK || !profile_read(&check, bytes_of_buf(&text))))
        err = server_refuse_as(client, ERR_DENIED, "profile.texts", WITH(most, PROFILE_TEXT_BYTES));
    if (err == OK) err = texts_judge(engine, client, known, ask);
    if (err == OK) err = profile_set(engine, &check);
    if (err == OK) profiles_tell(engine, known);
    arena_free(&arena);
    return err == OK ? profile_reply(engine, client, frame, known, engine->agency_id) : err;
}

enum err profile_ask_show(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_noted *ask = frame->record;
    uint8_t id[AGENCY_ID_BYTES];
    struct group_known *known;
    memcpy(id, engine->agency_id, AGENCY_ID_BYTES);
    enum err err = profiled_group(engine, client, ask->name, &known);
    if (err == OK && ask->note.size > 0) err = exchange_named(engine, client, ask->note, ERR_NOT_FOUND, id);
    return err == OK ? profile_reply(engine, client, frame, known, id) : err;
}

/* --- who claims a value --- */

/* What a user's text can mean; "at" is a country and a domain. */
struct sought {
    struct observable network; /* kind 0: none */
    struct bytes domain;
    uint64_t asn;
    const struct country *country;
};

struct claimant {
    const struct group_known *known;
    const uint8_t *agency_id;
    const char *agency;
    size_t width; /* of its narrowest claim that fits: a higher number is narrower; 0: none fits */
    char claim[256];
};

/* The host of a URL or an e-mail address. */
static struct bytes host_of(struct observable value) {
    struct bytes host = value.value;
    if (value.kind == OBSERVABLE_URL) {
        (void)fields_split(&host, '/');
        (void)fields_split(&host, '/');
        host = fields_split(&host, '/');
    }
    for (size_t at = host.size; at-- > 0;)
        if (host.data[at] == '@') return bytes_of(host.data + at + 1, host.size - at - 1);
    return host;
}

static bool sought_read(struct sought *out, struct bytes text, struct arena *arena) {
    struct observable value = {0};
    struct route_scope zone;
    const char *why;
    *out = (struct sought){.asn = route_as_read(text), .country = country_read(text)};
    if (text.size == 0 || out->asn != 0) return out->asn != 0;
    enum err err = observable_of_list(&value, text, arena, &why);
    if (err == OK && (value.kind == OBSERVABLE_URL || value.kind == OBSERVABLE_EMAIL))
        err = observable_of_list(&value, host_of(value), arena, &why);
    if (err == OK && (value.kind == OBSERVABLE_IPV4 || value.kind == OBSERVABLE_IPV6)) out->network = value;
    if (err == OK && value.kind == OBSERVABLE_DOMAIN) out->domain = value.value;
    if (err != OK && route_scope_domain(&zone, text, arena)) out->domain = zone.name;
    return out->country || out->network.kind != 0 || out->domain.size > 0;
}

static bool is_below(struct bytes domain, struct bytes zone) {
    if (domain.size < zone.size || memcmp(domain.data + domain.size - zone.size, zone.data, zone.size) != 0) return false;
    return domain.size == zone.size || domain.data[domain.size - zone.size - 1] == '.';
}

static void claim_note(struct claimant *claimant, size_t width, struct buf *text) {
    if (width > claimant->width)
        snprintf(claimant->claim, sizeof claimant->claim, "%.*s", (int)text->size, text->data ? (const char *)text->data : "");
    claimant->width = MAX(claimant->width, width);
    buf_clear(text);
}

/* A network fits if it contains the sought one, or lies in it. */
static void claims_fit(struct claimant *claimant, const struct profile *profile, const struct sought *sought) {
    SCOPED struct buf text = {0};
    struct pack_reader reader = pack_reader_of(profile->networks.values);
    for (uint32_t i = 0; sought->network.kind != 0 && i < profile->networks.count; i++) {
        const struct observable claim = network_of(pack_read_bin(&reader));
        if (!network_sound(claim.value) || (!verdict_covers(claim, sought->network) && !verdict_covers(sought->network, claim)))
            continue;
        observable_text(&text, claim);
        claim_note(claimant, 1u + claim.value.data[claim.value.size - 1], &text);
    }
    reader = pack_reader_of(profile->domains.values);
    for (uint32_t i = 0; sought->domain.size > 0 && i < profile->domains.count; i++) {
        const struct bytes claim = pack_read_str(&reader);
        buf_put(&text, claim);
        claim_note(claimant, is_below(sought->domain, claim) ? claim.size : 0, &text);
    }
    reader = pack_reader_of(profile->asns.values);
    for (uint32_t i = 0; sought->asn != 0 && i < profile->asns.count; i++) {
        if (pack_read_uint(&reader) != sought->asn) continue;
        buf_put_format(&text, "AS%llu", (unsigned long long)sought->asn);
        claim_note(claimant, 1, &text);
    }
    buf_put(&text, profile->country);
    claim_note(claimant, sought->country && bytes_equal_text(profile->country, sought->country->two), &text);
}

static int claimants_order(const void *a, const void *b) {
    const struct claimant *one = a, *other = b;
    if (one->width != other->width) return one->width > other->width ? -1 : 1;
    const int order = strcmp(one->agency, other->agency);
    return order != 0 ? order : strcmp(group_name(one->known), group_name(other->known));
}

/* Returns the number of profiles that the client may see. */
static uint64_t claimants_find(struct engine *engine, const struct client *client, const struct sought *sought, struct buf *out) {
    uint64_t profiles = 0;
    for (size_t i = 0; i < groups_of(engine)->count; i++) {
        const struct group_known *known = groups_of(engine)->list[i];
        if (group_hidden(known) || !scope_takes(&client->principal.scope, bytes_of(known->id, HASH_BYTES))) continue;
        for (size_t k = 0; k < known->group->roster.member_count; k++) {
            struct claimant claimant = {.known = known, .agency_id = known->group->roster.members[k].agency_id};
            struct profile profile;
            if (!profile_of(engine, known, claimant.agency_id, &profile)) continue;
            profiles++;
            claimant.agency = engine_agency_name(engine, claimant.agency_id);
            claims_fit(&claimant, &profile, sought);
            if (claimant.width > 0) buf_put_raw(out, &claimant, sizeof claimant);
        }
    }
    if (out->size > 0) qsort(out->data, out->size / sizeof(struct claimant), sizeof(struct claimant), claimants_order);
    return profiles;
}

bool profile_claims(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES], struct bytes value,
                    struct profile_claim *out) {
    struct claimant claimant = {0};
    struct arena arena = {0};
    struct sought sought;
    struct profile profile;
    const bool understood = sought_read(&sought, value, &arena);
    sought.country = NULL; /* a domain such as "at" is no claim of all who are in Austria */
    for (size_t i = 0; understood && claimant.width == 0 && i < groups_of(engine)->count; i++) {
        const struct group_known *known = groups_of(engine)->list[i];
        if (group_hidden(known) || !profile_of(engine, known, agency_id, &profile)) continue;
        claims_fit(&claimant, &profile, &sought);
        memcpy(out->group_id, known->id, HASH_BYTES);
    }
    snprintf(out->text, sizeof out->text, "%s", claimant.claim);
    arena_free(&arena);
    return claimant.width > 0;
}

enum err who_ask(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_named *ask = frame->record;
    const uint64_t now_ms = engine_wall_ms(engine);
    struct document_rows rows = {0};
    struct arena arena = {0};
    SCOPED struct buf found = {0};
    struct sought sought;
    struct profile profile;
    bool overlap = false;
    const bool understood = sought_read(&sought, ask->name, &arena);
    const uint64_t profiles = understood ? claimants_find(engine, client, &sought, &found) : 0;
    const struct claimant *list = (const void *)found.data;
    for (size_t i = 0; i < found.size / sizeof *list && rows.count < LIMIT_GROUP_MEMBERS; i++) {
        (void)profile_of(engine, list[i].known, list[i].agency_id, &profile);
        overlap |= strcmp(list[i].agency, list->agency) != 0;
        document_row(&rows, KEY("age_s", (now_ms - MIN(profile.at_ms, now_ms)) / 1000), KEY("agency", list[i].agency),
                     KEY("claim", list[i].claim), KEY("country", profile.country), KEY("email", profile.email),
                     KEY("group", group_name(list[i].known)), KEY("name", profile.name), KEY("phone", profile.phone),
                     KEY_TIME("signed", MIN(profile.at_ms, now_ms)));
    }
    rows.values.failed |= found.failed;
    const enum err err = reply(client, frame, KEY("claims", &rows), KEY("overlap", overlap), KEY("profiles", profiles),
                               KEY("understood", understood));
    arena_free(&arena);
    buf_free(&rows.values);
    return err;
}
