/* Signed exchanges between agencies, with late, repeated, reordered or missing delivery. States only move forward, no agency can
   speak for another, and both sides end in the same state. */
#include "tests/unit/node/engine/exchange_requests.h"

#include "node/engine/sharing/inquiries/inquiries.h"

static int setup(void **state) {
    (void)state;
    fixture_wall_ms = NOW_MS;
    fixture_agencies_open(3);
    return 0;
}

static int teardown(void **state) {
    (void)state;
    fixture_agencies_close();
    return 0;
}

/* --- requests for information --- */

static void a_request_goes_its_way(void **state) {
    (void)state;
    const char *id = request_send(B, "a", DAY_MS);
    assert_string_equal(states(B, FRAME_ASK_REQUEST), "draft");
    fixture_hear_all();
    assert_string_equal(states(A, FRAME_ASK_REQUEST), "acknowledged");
    assert_string_equal(states(B, FRAME_ASK_REQUEST), "acknowledged");
    assert_string_equal(states(C, FRAME_ASK_REQUEST), "");
    /* B sent the request, so B cannot report that it is working on it */
    assert_int_equal(request_tell(B, id, INQUIRY_IN_WORK, ""), ERR_DENIED);
    assert_int_equal(request_tell(A, id, INQUIRY_IN_WORK, ""), OK);
    assert_int_equal(request_tell(A, id, INQUIRY_IN_WORK, ""), ERR_DENIED); /* A has already reported this state */
    assert_int_equal(request_tell(A, id, INQUIRY_REFUSED, ""), ERR_RANGE);  /* a refusal needs a reason */
    /* "two words" is not an object id, so B would reject it */
    assert_int_equal(request_tell_of(A, id, INQUIRY_ANSWERED, "", "two words"), ERR_RANGE);
    assert_int_equal(request_tell(A, id, INQUIRY_PARTLY_ANSWERED, "the rest follows"), OK);
    fixture_hear_all();
    assert_string_equal(states(B, FRAME_ASK_REQUEST), "partly-answered");
    assert_int_equal(request_tell(A, id, INQUIRY_ANSWERED, ""), OK);
    assert_int_equal(request_tell(A, id, INQUIRY_REFUSED, "no"), ERR_DENIED);
    fixture_hear_all();
    fixture_agency_restart(A);
    fixture_agency_restart(B);
    assert_string_equal(states(A, FRAME_ASK_REQUEST), "answered");
    assert_string_equal(states(B, FRAME_ASK_REQUEST), "answered");
}

static void a_request_is_overdue_then_expired(void **state) {
    (void)state;
    const char *id = request_send(B, "a", DAY_MS);
    fixture_hear_all();
    assert_int_equal(document_number(listed(A, FRAME_ASK_REQUEST), "overdue"), 0);
    fixture_wall_ms += DAY_MS + 1;
    assert_int_equal(document_number(listed(A, FRAME_ASK_REQUEST), "overdue"), 1);
    assert_int_equal(inquiry_overdue(fixture_agencies[B].engine, fixture_wall_ms), 1);
    fixture_wall_ms += 30 * DAY_MS;
    assert_int_equal(document_number(listed(B, FRAME_ASK_REQUEST), "overdue"), 0);
    assert_string_equal(states(B, FRAME_ASK_REQUEST), "expired");
    assert_int_equal(request_tell(A, id, INQUIRY_ANSWERED, ""), OK); /* a late answer is still accepted */
    fixture_hear_all();
    assert_string_equal(states(B, FRAME_ASK_REQUEST), "answered");
}

/* C receives and sends messages about an exchange that it is not part of. */
static void nobody_speaks_for_another(void **state) {
    struct inquiry_news news = {.state = INQUIRY_REFUSED, .at_ms = NOW_MS, .reason = bytes_of_text("no")};
    struct buf text = {0};
    (void)state;
    const char *id = request_send(B, "a", DAY_MS);
    fixture_hear(C, 0);
    assert_string_equal(states(C, FRAME_ASK_REQUEST), "");
    fixture_hear_all();
    assert_true(hex_decode(news.id, INQUIRY_ID_BYTES, bytes_of_text(id)));
    assert_int_equal(inquiry_news_write(&text, &news), OK);
    fixture_hear_text(A, C, INQUIRY_STATE_TYPE, bytes_of_buf(&text));
    fixture_hear_text(B, C, INQUIRY_STATE_TYPE, bytes_of_buf(&text));
    fixture_hear_text(A, B, INQUIRY_STATE_TYPE, bytes_of_buf(&text));
    assert_string_equal(states(A, FRAME_ASK_REQUEST), "acknowledged");
    assert_string_equal(states(B, FRAME_ASK_REQUEST), "acknowledged");
    /* The same request arrives again from another author: the first one counts. */
    size_t messages = fixture_told_count;
    fixture_hear_text(A, C, INQUIRY_TYPE, bytes_of_text("x"));
    assert_int_equal(fixture_agencies[A].engine->counters.blocks_bad, 1);
    assert_int_equal(fixture_told_count, messages);
    buf_free(&text);
}

/* The requester cancels. Both sides learn of it, and an answer in transit counts where it arrived first. */
static void a_request_is_cancelled(void **state) {
    char id[2 * INQUIRY_ID_BYTES + 1];
    (void)state;
    snprintf(id, sizeof id, "%s", request_send(B, "a", DAY_MS));
    fixture_hear_all();
    assert_int_equal(request_tell(A, id, INQUIRY_CANCEL_SENT, ""), ERR_DENIED); /* only B may cancel its request */
    assert_int_equal(request_tell(B, id, INQUIRY_CANCEL_SENT, "found it"), OK);
    assert_string_equal(states(B, FRAME_ASK_REQUEST), "cancel-sent");
    fixture_hear_all();
    assert_string_equal(states(A, FRAME_ASK_REQUEST), "cancelled");
    assert_string_equal(states(B, FRAME_ASK_REQUEST), "cancelled");
    assert_int_equal(request_tell(A, id, INQUIRY_ANSWERED, ""), ERR_DENIED);
    assert_int_equal(request_tell(B, id, INQUIRY_CANCEL_SENT, ""), ERR_DENIED);
    snprintf(id, sizeof id, "%s", request_send(B, "a", DAY_MS));
    fixture_hear_all();
    assert_int_equal(request_tell(A, id, INQUIRY_ANSWERED, ""), OK);
    assert_int_equal(request_tell(B, id, INQUIRY_CANCEL_SENT, ""), OK); /* B's cancellation and A's reply cross in transit */
    fixture_hear_all();
    assert_string_equal(states(A, FRAME_ASK_REQUEST), "cancelled answered");
    assert_string_equal(states(B, FRAME_ASK_REQUEST), "cancelled answered");
    /* The cancellation arrives before the request itself. */
    snprintf(id, sizeof id, "%s", request_send(C, "a", DAY_MS));
    size_t question = fixture_told_count - 1;
    assert_int_equal(request_tell(C, id, INQUIRY_CANCEL_SENT, ""), OK);
    fixture_hear(A, question + 1);
    assert_string_equal(states(A, FRAME_ASK_REQUEST), "cancelled answered");
    fixture_hear(A, question);
    assert_string_equal(states(A, FRAME_ASK_REQUEST), "cancelled answered acknowledged");
    size_t again = fixture_told_count;
    fixture_hear(C, question + 2); /* C receives A's acknowledgement, and so sends its cancellation again */
    assert_int_equal(fixture_told_count, again + 1);
    fixture_hear(A, again);
    assert_string_equal(states(A, FRAME_ASK_REQUEST), "cancelled answered cancelled");
    fixture_hear_all();
    assert_string_equal(states(A, FRAME_ASK_REQUEST), "cancelled answered cancelled");
    assert_string_equal(states(C, FRAME_ASK_REQUEST), "cancelled");
}

static unsigned state_of(const char *name) {
    for (unsigned i = 0; i < INQUIRY_STATES; i++)
        if (strcmp(dialogue_inquiries.states[i].name, name) == 0) return i;
    fail();
    return 0;
}

/* Each of three agencies receives all messages in any order, some repeatedly. No state is revisited, only the other side's final
   state can follow a final state, and in the end both sides agree. */
static void any_order(void **state) {
    (void)state;
    for (unsigned seed = 1; seed <= 8; seed++) {
        const uint8_t bytes[RANDOM_SEED_BYTES] = {(uint8_t)seed, 7};
        struct random random;
        unsigned now[2] = {0}, gone[2] = {0};
        if (seed > 1) setup(NULL);
        random_init_seed(&random, bytes);
        const char *id = request_send(B, "a", DAY_MS);
        for (unsigned i = 0; i < 60; i++) {
            size_t at = random_below(&random, 3);
            fixture_wall_ms += random_below(&random, 5000);
            uint64_t does = random_below(&random, 12);
            if (does < 3)
                (void)request_tell(A, id, (enum inquiry_state)(INQUIRY_IN_WORK + random_below(&random, 4)), "a reason");
            else if (does == 3 && seed % 2 == 0)
                (void)request_tell(B, id, INQUIRY_CANCEL_SENT, "");
            else
                fixture_hear(at, random_below(&random, fixture_told_count));
            for (size_t side = A; side <= B; side++) {
                const char *name = states(side, FRAME_ASK_REQUEST);
                unsigned is = *name ? state_of(name) : 0;
                if (is == now[side]) continue;
                gone[side] |= 1u << now[side];
                now[side] = is;
                if (gone[side] >> is & 1) fail_msg("seed %u, step %u: %s went back to %s", seed, i, side ? "b" : "a", name);
            }
        }
        fixture_hear_all();
        char there[64];
        snprintf(there, sizeof there, "%s", states(A, FRAME_ASK_REQUEST));
        assert_string_equal(states(B, FRAME_ASK_REQUEST), there);
        assert_string_equal(states(C, FRAME_ASK_REQUEST), "");
        if (seed < 8) teardown(NULL);
    }
}

/* --- permissions --- */

static void asked_for(size_t at, size_t from, size_t author, size_t reader) {
    struct permit ask = {
        .object_id = bytes_of_text("indicator--1"), .leaf = {9, 9}, .seq = 5, .index = 2, .reason = bytes_of_text("why")};
    struct buf text = {0};
    memcpy(ask.node_id, fixture_agencies[author].engine->node_id, NODE_ID_BYTES);
    memcpy(ask.reader, fixture_id_of(reader), AGENCY_ID_BYTES);
    assert_int_equal(permit_ask_write(&text, &ask), OK);
    fixture_hear_text(at, from, PERMIT_ASK_TYPE, bytes_of_buf(&text));
    buf_free(&text);
}

static void granted(size_t at, size_t from, size_t to, size_t reader) {
    struct permit grant = {.object_id = bytes_of_text("indicator--1"), .leaf = {9, 9}, .until_ms = NOW_MS + DAY_MS, .codes = 5};
    struct buf text = {0};
    memcpy(grant.grantee, fixture_id_of(to), AGENCY_ID_BYTES);
    memcpy(grant.reader, fixture_id_of(reader), AGENCY_ID_BYTES);
    assert_int_equal(permit_grant_write(&text, &grant), OK);
    fixture_hear_text(at, from, PERMIT_GRANT_TYPE, bytes_of_buf(&text));
    buf_free(&text);
}

static void denied(size_t at, size_t from, size_t reader) {
    struct permit denial = {.object_id = bytes_of_text("indicator--1"), .leaf = {9, 9}, .reason = bytes_of_text("no")};
    struct buf text = {0};
    memcpy(denial.reader, fixture_id_of(reader), AGENCY_ID_BYTES);
    assert_int_equal(permit_denial_write(&text, &denial), OK);
    fixture_hear_text(at, from, PERMIT_DENY_TYPE, bytes_of_buf(&text));
    buf_free(&text);
}

static size_t permissions_of(size_t which, size_t author, size_t reader) {
    struct policy_permission facts[4];
    return permission_facts(fixture_agencies[which].engine, facts, 4, NULL, fixture_id_of(author), fixture_id_of(reader));
}

static enum err refused(size_t which, unsigned verb, const char *asker, struct bytes *answer) {
    struct buf body = {0};
    pack_write_array(&body, 5);
    pack_write_uint(&body, verb);
    text_put(&body, "indicator--1");
    text_put(&body, asker);
    pack_write_array(&body, 0);
    text_put(&body, "not now");
    return asked(which, FRAME_ASK_PERMISSION, &body, answer);
}

static void a_permission_goes_its_way(void **state) {
    struct bytes answer;
    (void)state;
    asked_for(A, B, A, C);
    asked_for(B, B, A, C);
    assert_string_equal(states(A, FRAME_ASK_PERMISSION), "asked");
    assert_string_equal(states(B, FRAME_ASK_PERMISSION), "asked");
    assert_int_equal(refused(A, 3, NULL, &answer), OK);
    assert_int_equal(document_count(answer, "permissions"), 1);
    fixture_hear_all();
    assert_string_equal(states(A, FRAME_ASK_PERMISSION), "denied");
    assert_string_equal(states(B, FRAME_ASK_PERMISSION), "denied");
    assert_int_equal(refused(A, 3, NULL, &answer), ERR_NOT_FOUND);
    asked_for(A, B, A, C);
    asked_for(B, B, A, C); /* a denied permission may be requested again */
    assert_string_equal(states(A, FRAME_ASK_PERMISSION), "asked");
    granted(A, A, B, C);
    granted(B, A, B, C);
    assert_string_equal(states(A, FRAME_ASK_PERMISSION), "granted");
    assert_string_equal(states(B, FRAME_ASK_PERMISSION), "granted");
    assert_int_equal(permissions_of(B, A, C), 1);
    assert_int_equal(permissions_of(A, A, C), 0);
    denied(B, A, C);       /* a later denial does not undo a signed permission */
    asked_for(A, B, A, C); /* a new request does not reset a permission that was granted */
    assert_string_equal(states(A, FRAME_ASK_PERMISSION), "granted");
    assert_string_equal(states(B, FRAME_ASK_PERMISSION), "granted");
    fixture_agency_restart(B);
    assert_int_equal(permissions_of(B, A, C), 1);
}

/* After a withdrawal the holder passes nothing more on and confirms that. A replayed old permission does not restore it. */
static void a_permission_is_withdrawn(void **state) {
    struct bytes answer;
    (void)state;
    assert_int_equal(refused(A, 5, NULL, &answer), ERR_NOT_FOUND);
    asked_for(A, B, A, C);
    asked_for(B, B, A, C);
    assert_int_equal(refused(A, 5, NULL, &answer), ERR_NOT_FOUND); /* nothing was granted */
    granted(A, A, B, C);
    granted(B, A, B, C);
    assert_int_equal(refused(A, 5, "b", &answer), OK);
    assert_string_equal(states(A, FRAME_ASK_PERMISSION), "withdrawal-sent");
    assert_int_equal(permissions_of(B, A, C), 1);
    fixture_hear_all();
    assert_int_equal(permissions_of(B, A, C), 0);
    assert_string_equal(states(A, FRAME_ASK_PERMISSION), "withdrawn");
    assert_string_equal(states(B, FRAME_ASK_PERMISSION), "withdrawn");
    for (size_t i = fixture_told_count; i-- > 0;) {
        fixture_hear(A, i);
        fixture_hear(B, i);
        fixture_hear(C, i);
    }
    granted(A, A, B, C);
    granted(B, A, B, C);
    assert_string_equal(states(A, FRAME_ASK_PERMISSION), "withdrawn");
    assert_string_equal(states(B, FRAME_ASK_PERMISSION), "withdrawn");
    assert_string_equal(states(C, FRAME_ASK_PERMISSION), "");
}

static void nobody_permits_for_another(void **state) {
    struct bytes answer;
    (void)state;
    asked_for(A, B, C, C); /* ignored: B asks A about an object whose author is C */
    granted(C, A, B, C);   /* ignored: C receives a permission that was granted to B */
    denied(B, A, C);       /* a denial of something that B never requested */
    assert_string_equal(states(A, FRAME_ASK_PERMISSION), "");
    assert_string_equal(states(B, FRAME_ASK_PERMISSION), "");
    assert_string_equal(states(C, FRAME_ASK_PERMISSION), "");
    asked_for(B, B, A, C);
    denied(B, C, C);
    granted(B, C, B, C); /* C grants a permission for A's object: a separate row that affects no object of A */
    assert_string_equal(states(B, FRAME_ASK_PERMISSION), "asked granted");
    assert_int_equal(permissions_of(B, A, C), 0);
    asked_for(A, B, A, C);
    asked_for(A, C, A, B);
    assert_int_equal(refused(A, 3, NULL, &answer), ERR_DENIED); /* two agencies asked, so the answer is ambiguous */
    assert_int_equal(refused(A, 3, "nobody", &answer), ERR_DENIED);
    assert_int_equal(refused(A, 3, "c", &answer), OK);
    assert_string_equal(states(A, FRAME_ASK_PERMISSION), "asked denied");
}

/* --- sightings --- */

static void sighted(size_t at, size_t from, size_t author, enum sighting_kind kind, uint64_t total, uint64_t last_ms) {
    struct sighting sighting = {.version = kind == SIGHTING_OPINION ? 2 : 1,
                                .object_id = bytes_of_text("indicator--1"),
                                .kind = kind,
                                .total = total,
                                .first_ms = NOW_MS,
                                .last_ms = NOW_MS + last_ms};
    struct buf text = {0};
    memcpy(sighting.author, fixture_id_of(author), AGENCY_ID_BYTES);
    assert_int_equal(sighting_write(&text, &sighting), OK);
    fixture_hear_text(at, from, SIGHTING_TYPE, bytes_of_buf(&text));
    buf_free(&text);
}

static void told_on(size_t at, size_t from, size_t author, size_t sighter, uint64_t total) {
    struct sighting_told told = {.sighting = {.version = 1, .object_id = bytes_of_text("indicator--1"), .total = total}};
    struct buf text = {0};
    memcpy(told.sighting.author, fixture_id_of(author), AGENCY_ID_BYTES);
    memcpy(told.agency_id, fixture_id_of(sighter), AGENCY_ID_BYTES);
    memcpy(told.node_id, fixture_agencies[sighter].engine->node_id, NODE_ID_BYTES);
    assert_int_equal(sighting_told_write(&text, &told), OK);
    fixture_hear_text(at, from, SIGHTING_TOLD_TYPE, bytes_of_buf(&text));
    buf_free(&text);
}

/* Formats the totals for A's object: "seen false-positive expired agencies | for each agency: seen false-positive expired
   opinion". */
static const char *totals(size_t which) {
    static struct object_view view;
    static char text[256];
    struct buf out = {0}, words = {0};
    struct sightings_told told;
    struct sighter_told one;
    view.item.id = bytes_of_text("indicator--1");
    view.author = fixture_id_of(A);
    sighting_totals(fixture_agencies[which].engine, &told, &out, &view, TLP_NONE);
    for (int i = 0; i < 4; i++) buf_put_format(&words, "%llu ", (unsigned long long)(i < 3 ? told.counts[i] : told.agencies));
    struct pack_reader reader = pack_reader_of(told.by.values);
    for (uint32_t left = told.by.count; left > 0; left--) {
        assert_true(schema_next(&one, sighter_told_schema(), &reader));
        buf_put_format(&words, "| %.1s ", (const char *)one.name.data);
        for (int i = 0; i < 4; i++) buf_put_format(&words, "%llu ", (unsigned long long)(i < 3 ? one.counts[i] : one.opinion));
    }
    assert_int_equal(pack_done(&reader), OK);
    snprintf(text, sizeof text, "%.*s", (int)words.size - 1, (const char *)words.data);
    buf_free(&out);
    buf_free(&words);
    return text;
}

static void counts_only_grow(void **state) {
    (void)state;
    sighted(A, B, A, SIGHTING_SEEN, 4, 10);
    sighted(A, B, A, SIGHTING_SEEN, 3, 20);
    sighted(A, B, A, SIGHTING_SEEN, 4, 30);
    sighted(A, C, A, SIGHTING_FALSE_POSITIVE, 1, 5);
    sighted(A, B, A, SIGHTING_OPINION, OPINION_AGREE, 20);
    sighted(A, B, A, SIGHTING_OPINION, OPINION_DISAGREE, 10);
    assert_string_equal(totals(A), "4 1 0 2 | b 4 0 0 4 | c 0 1 0 0");
    sighted(C, B, A, SIGHTING_SEEN, 9, 1); /* ignored: C receives a sighting that is meant for the author A */
    told_on(C, B, A, B, 9);                /* ignored: only the author A may forward sightings, not B */
    told_on(C, A, A, C, 9);                /* ignored: A forwards C's own sighting back to C */
    assert_string_equal(totals(C), "0 0 0 0");
    told_on(C, A, A, B, 4);
    told_on(C, A, A, B, 2);
    assert_string_equal(totals(C), "4 0 0 1 | b 4 0 0 0");
    fixture_agency_restart(A);
    assert_string_equal(totals(A), "4 1 0 2 | b 4 0 0 4 | c 0 1 0 0");
}

/* --- agreements --- */

static void treaty_write(struct buf *out, size_t one, size_t other) {
    static struct agreement agreement;
    agreement = (struct agreement){.made_ms = NOW_MS, .title = bytes_of_text("A treaty"), .party_count = 2, .from_ms = NOW_MS};
    bool turned = memcmp(fixture_id_of(one), fixture_id_of(other), AGENCY_ID_BYTES) > 0;
    memcpy(agreement.parties[turned], fixture_id_of(one), AGENCY_ID_BYTES);
    memcpy(agreement.parties[!turned], fixture_id_of(other), AGENCY_ID_BYTES);
    agreement.clauses[agreement.clause_count++] = (struct agreement_clause){.from = 0, .to = 1, .label_max = TLP_GREEN};
    assert_int_equal(agreement_encode(out, &agreement), OK);
}

/* Sends an agreement request with this verb to agency `which`. `what` is the text of a proposal, or an agreement's id. */
static enum err agreement_does(size_t which, const char *verb, struct bytes what, struct bytes *answer) {
    struct buf body = {0};
    bool propose = strcmp(verb, "propose") == 0;
    pack_write_array(&body, what.size ? 2 : 1);
    text_put(&body, verb);
    if (what.size) {
        if (propose)
            pack_write_bin(&body, what);
        else
            pack_write_str(&body, what);
    }
    return asked(which, FRAME_ASK_AGREEMENT, &body, answer);
}

static const char *treaty_state(size_t which, const char *id) {
    static char text[32];
    struct bytes answer;
    if (agreement_does(which, "show", bytes_of_text(id), &answer) != OK) return "unknown";
    snprintf(text, sizeof text, "%.*s", (int)document_string(answer, "state").size,
             (const char *)document_string(answer, "state").data);
    return text;
}

static const char *treaty_propose(size_t one, size_t other) {
    static char id[2 * HASH_BYTES + 1];
    struct buf text = {0};
    struct bytes answer;
    treaty_write(&text, one, other);
    assert_int_equal(agreement_does(one, "propose", bytes_of_buf(&text), &answer), OK);
    snprintf(id, sizeof id, "%.*s", (int)document_string(answer, "id").size, (const char *)document_string(answer, "id").data);
    buf_free(&text);
    return id;
}

static void an_agreement_goes_its_way(void **state) {
    const struct policy_agreement *facts;
    struct bytes answer;
    struct buf text = {0};
    (void)state;
    const char *id = treaty_propose(A, B);
    assert_string_equal(treaty_state(A, id), "proposed");
    fixture_hear(C, 0); /* C is not a party */
    assert_string_equal(treaty_state(C, id), "unknown");
    treaty_write(&text, A, B);
    assert_int_equal(agreement_does(C, "propose", bytes_of_buf(&text), &answer), ERR_DENIED);
    buf_free(&text);
    fixture_hear_all();
    assert_int_equal(agreement_does(B, "sign", bytes_of_text(id), &answer), OK);
    assert_int_equal(agreement_does(B, "sign", bytes_of_text(id), &answer), ERR_DENIED); /* signing a second time is refused */
    fixture_hear_all();
    assert_string_equal(treaty_state(A, id), "in-force");
    assert_int_equal(agreements_facts(fixture_agencies[A].engine, 0, fixture_id_of(B), &facts), 1);
    assert_int_equal(agreements_facts(fixture_agencies[A].engine, 0, fixture_id_of(C), &facts), 0);
    fixture_wall_ms += 1000;
    assert_int_equal(agreement_does(B, "terminate", bytes_of_text(id), &answer), OK);
    for (size_t i = fixture_told_count; i-- > 0;) {
        fixture_hear(A, i);
        fixture_hear(B, i);
    } /* termination is permanent */
    assert_string_equal(treaty_state(A, id), "ended");
    fixture_agency_restart(A);
    fixture_agency_restart(B);
    assert_string_equal(treaty_state(A, id), "ended");
    assert_string_equal(treaty_state(B, id), "ended");
    assert_int_equal(agreement_does(A, "show", bytes_of_text("00000000"), &answer), ERR_NOT_FOUND);
}

/* --- quotas of rows --- */

/* A flooding agency fills only its own quota of rows, and expired rows make room. */
static void a_flood(void **state) {
    (void)state;
    struct inquiry inquiry = {.kind = 1, .urgency = INQUIRY_NORMAL, .asked_ms = NOW_MS, .deadline_ms = NOW_MS + DAY_MS};
    struct engine *engine = fixture_agencies[A].engine;
    memcpy(inquiry.asked, fixture_id_of(A), AGENCY_ID_BYTES);
    for (uint32_t i = 0; i < RECORDS_EACH_MAX + 2; i++) {
        struct buf text = {0};
        put_be32(inquiry.id, i);
        assert_int_equal(inquiry_write(&text, &inquiry), OK);
        fixture_hear_text(A, C, INQUIRY_TYPE, bytes_of_buf(&text));
        buf_free(&text);
    }
    assert_int_equal(exchanges_of(engine)->full, 2);
    assert_int_equal(document_number(listed(A, FRAME_ASK_REQUEST), "count"), RECORDS_EACH_MAX);
    request_send(B, "a", DAY_MS);
    fixture_hear_all();
    assert_int_equal(document_number(listed(A, FRAME_ASK_REQUEST), "count"), RECORDS_EACH_MAX + 1);
    fixture_wall_ms += 32 * DAY_MS; /* advance until all stored requests have expired */
    struct buf text = {0};
    inquiry.asked_ms = fixture_wall_ms;
    inquiry.deadline_ms = fixture_wall_ms + DAY_MS;
    put_be32(inquiry.id, RECORDS_EACH_MAX + 9);
    assert_int_equal(inquiry_write(&text, &inquiry), OK);
    fixture_hear_text(A, C, INQUIRY_TYPE, bytes_of_buf(&text));
    buf_free(&text);
    assert_int_equal(exchanges_of(engine)->full, 2);
    assert_int_equal(document_number(listed(A, FRAME_ASK_REQUEST), "count"), RECORDS_EACH_MAX + 1);
}

/* --- compatibility with the released version --- */

/* One exchange of each kind. The stored rows, the messages and the clients' documents must equal those of the released version
   between full partners, but for new members of the documents. */
static void bytes_of_the_release(void **state) {
    static const char *const kept[] = {"secret/permission/", "secret/sighting/", "secret/inquiry/", "secret/agreement/"};
    struct buf all = {0};
    struct bytes answer;
    uint8_t hash[HASH_BYTES];
    char hex[2 * HASH_BYTES + 1];
    (void)state;
    const char *id = request_send(B, "a", DAY_MS);
    fixture_hear_all();
    fixture_wall_ms += 1000;
    assert_int_equal(request_tell(A, id, INQUIRY_ANSWERED, "see there"), OK);
    request_send(A, "c", DAY_MS);
    asked_for(A, B, A, C);
    asked_for(B, B, A, C);
    asked_for(A, C, A, B);
    granted(A, A, B, C);
    granted(B, A, B, C);
    assert_int_equal(refused(A, 3, "c", &answer), OK);
    buf_put(&all, answer);
    sighted(A, B, A, SIGHTING_SEEN, 4, 10);
    sighted(A, C, A, SIGHTING_OPINION, OPINION_AGREE, 20);
    told_on(C, A, A, B, 4);
    fixture_hear_all();
    treaty_propose(A, B);
    treaty_propose(B, C);
    fixture_hear_all();
    for (size_t i = 0; i < 3; i++) {
        /* The fixture has delivered the messages without taking them from the queue, where they would count as waiting. */
        statements_of(fixture_agencies[i].engine)->first = statements_of(fixture_agencies[i].engine)->next;
        assert_int_equal(agreement_does(i, "list", bytes_of(NULL, 0), &answer), OK);
        buf_put(&all, answer);
        for (size_t k = 0; k < countof(kept); k++) fixture_rows(&all, i, kept[k]);
        buf_put(&all, listed(i, FRAME_ASK_REQUEST));
        buf_put(&all, listed(i, FRAME_ASK_PERMISSION));
    }
    for (size_t i = 0; i < fixture_told_count; i++) {
        static struct item item;
        assert_int_equal(item_decode(&item, fixture_told[i].item), OK);
        buf_put(&all, fixture_told[i].to);
        buf_put(&all, item.type);
        buf_put(&all, item.text);
        buf_put_u8(&all, (uint8_t)item.tlp);
    }
    hash_of(hash, "test", bytes_of_buf(&all), bytes_of(NULL, 0));
    hex_encode(hex, bytes_of(hash, HASH_BYTES));
    buf_free(&all);
    assert_string_equal(hex, "f3c1287a1a441b70848980f69e3112128c9d8c5d3a6552a64fa74fc70d0a0e84");
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(a_request_goes_its_way, setup, teardown),
        cmocka_unit_test_setup_teardown(a_request_is_overdue_then_expired, setup, teardown),
        cmocka_unit_test_setup_teardown(nobody_speaks_for_another, setup, teardown),
        cmocka_unit_test_setup_teardown(a_request_is_cancelled, setup, teardown),
        cmocka_unit_test_setup_teardown(any_order, setup, teardown),
        cmocka_unit_test_setup_teardown(a_permission_goes_its_way, setup, teardown),
        cmocka_unit_test_setup_teardown(a_permission_is_withdrawn, setup, teardown),
        cmocka_unit_test_setup_teardown(nobody_permits_for_another, setup, teardown),
        cmocka_unit_test_setup_teardown(counts_only_grow, setup, teardown),
        cmocka_unit_test_setup_teardown(an_agreement_goes_its_way, setup, teardown),
        cmocka_unit_test_setup_teardown(a_flood, setup, teardown),
        cmocka_unit_test_setup_teardown(bytes_of_the_release, setup, teardown),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
