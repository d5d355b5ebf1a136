/* The model's second half: what each act does to the claims. */
#include "tests/world/histories/model.h"

/* NOLINTBEGIN(bugprone-macro-parentheses): the first argument is the name of the loop's variable */
#define EACH_AGENCY(agency)        for (unsigned agency = 0; agency < AGENCIES; agency++)
#define EACH_OBJECT(object, model) for (struct object *object = (model)->objects; object < (model)->objects + OBJECTS; object++)
#define EACH_VERSION(version, object)                                                                                              \
    for (struct version *version = (object)->versions; version < (object)->versions + (object)->count; version++)
/* NOLINTEND(bugprone-macro-parentheses) */

static struct version *newest(struct object *object) { return &object->versions[object->count - 1]; }
static unsigned topic_of(const struct model *model, const struct object *object) { return (unsigned)(object - model->objects); }
static bool seen(const struct model *model, size_t fact, unsigned slot) { return HAS(model->facts[fact].seen, slot); }

static bool informed(const struct model *model, unsigned slots, const struct object *object) {
    return model_informed(model, slots, topic_of(model, object), object->author);
}

/* The version ends at this agency: surely, or perhaps if there is an exemption. */
static void end(struct claim *claim, enum end cause, enum exemption exemption) {
    if (!exemption && claim->orphan) exemption = EXEMPT_ONLY_NODE;
    if (exemption) claim->may_end = exemption;
    if (!exemption && (!claim->ended || claim->ended == END_NARROWED)) claim->ended = cause;
}

static void reopen(struct claim *claim, enum exemption exemption) {
    claim->ended = END_NONE;
    claim->may_end = exemption;
}

/* The version goes to this agency: surely, or perhaps. An agency that has it gets nothing again, so a node added since lacks it. */
static void send(struct model *model, size_t fact, struct claim *claim, unsigned way, enum exemption exemption) {
    if (!claim->ways) claim->slots = model->facts[fact].audience;
    if (!claim->owed) claim->sent = fact;
    claim->ways |= way;
    claim->owed = claim->owed || !exemption;
    claim->unsure = claim->owed ? EXEMPT_NONE : exemption;
}

/* --- publishing --- */

static bool relayed(const struct model *model, unsigned author) { return model->group.hidden && author != model->group.admin; }

/* Might this node, or the admin that passes its objects on, take the agency for a member? */
static enum belief member_for(const struct model *model, unsigned slot, unsigned agency) {
    unsigned belief = 0, askers = relayed(model, agency_of(slot)) ? slots_of(model->group.admin) & model->living : BIT(slot);
    for (unsigned asker = 0; asker < SLOTS; asker++)
        if (HAS(askers, asker)) belief |= model_belief(model, asker, TOPIC_MEMBER(agency));
    return belief ? (enum belief)belief : EITHER;
}

static enum exemption group_doubt(const struct model *model, unsigned slot) {
    bool open = !model_is(model, TOPIC_CLOSED) && model_belief(model, slot, TOPIC_MEMBER(agency_of(slot))) == SURELY_ON;
    return open ? EXEMPT_NONE : EXEMPT_RACE;
}

/* May the node have yet to send a new member the history? That waits during a suspension. */
static bool history_waits(const struct model *model, unsigned slot, unsigned agency) {
    bool waits = false;
    for (const struct fact *fact = model->facts; fact < model->facts + model->fact_count; fact++) {
        if (fact->topic == TOPIC_MEMBER(agency)) waits = true;
        if (fact->topic == TOPIC_SUSPENDED(agency_of(slot), agency) && fact->on && !fact->sudden) waits = false;
    }
    waits &= model_belief(model, slot, TOPIC_SUSPENDED(agency_of(slot), agency)) != SURELY_OFF;
    return model->group.history && (waits || model_belief(model, slot, TOPIC_MEMBER(agency)) == EITHER);
}

static void address(struct model *model, unsigned slot, size_t fact, struct version *version, unsigned to, enum exemption doubt) {
    unsigned author = agency_of(slot), way = to == TO_GROUP ? WAY_GROUP : to == TO_ALL ? WAY_ALL : WAY_NAMED;
    const struct version before = *version;
    model->facts[fact].far = to == TO_GROUP && relayed(model, author);
    EACH_AGENCY (agency) {
        enum belief pinned = model_belief(model, slot, TOPIC_PIN(author, agency)), named = HAS(to, agency) ? SURELY_ON : SURELY_OFF;
        enum exemption exemption = doubt;
        if (to == TO_ALL) named = pinned;
        if (to == TO_GROUP) named = member_for(model, slot, agency);
        if (agency == author) named = SURELY_ON;
        bool direct = !model->facts[fact].far || agency == model->group.admin;
        const bool later = to == TO_GROUP && history_waits(model, slot, agency);
        if (named == SURELY_OFF || (direct && !later && model_barred(model, slot, agency, version->label) == SURELY_ON)) continue;
        if (!exemption && model_may_bar(model, version, agency, way)) exemption = EXEMPT_BARRED;
        if (!exemption && to == TO_GROUP) exemption = group_doubt(model, slot);
        if (!exemption && to == TO_GROUP && pinned != SURELY_ON) exemption = EXEMPT_UNPINNED;
        if (!exemption && !direct && agency != author && version->how == HOW_TIED && version->label < version[-1].label)
            exemption = EXEMPT_SAME_DATE;
        const struct claim *admin = &before.claims[model->group.admin];
        if (!exemption && !direct && agency != author && (admin->erased || (admin->ways & WAY_GROUP))) exemption = EXEMPT_PASSED_ON;
        if (!exemption && named == EITHER) exemption = EXEMPT_RACE;
        send(model, fact, &version->claims[agency], way, exemption);
    }
}

/* A closed group's objects end everywhere. */
static void close_over(const struct model *model, struct object *object) {
    EACH_VERSION (version, object) {
        unsigned ways = version->claims[object->author].ways;
        if (!model_is(model, TOPIC_CLOSED) || !(ways & WAY_GROUP)) continue;
        EACH_AGENCY (agency) {
            struct claim *claim = &version->claims[agency];
            end(claim, END_CLOSED,
                ways != WAY_GROUP         ? EXEMPT_TWO_AUDIENCES
                : claim->ways & WAY_SHARE ? EXEMPT_PASSED_ON
                                          : EXEMPT_NONE);
        }
    }
}

/* A recall or erasure that is still on its way to some node may meet a new version there. */
static struct version *append(struct model *model, unsigned slot, struct object *object, const struct version *draft) {
    struct version *version = &object->versions[object->count++];
    unsigned number = topic_of(model, object);
    object->author = agency_of(slot);
    *version = *draft;
    version->slot = slot;
    bool racing = (object->taken_back && !informed(model, BIT(slot), object)) ||
                  !model_informed(model, slots_of(object->author), TOPIC_ERASURE(number), object->author);
    EACH_AGENCY (agency)
        if (racing || !model_informed(model, slots_of(agency), TOPIC_ERASURE(number), agency))
            version->claims[agency].may_end = EXEMPT_RACE;
    version->fact = model_fact(model, slot, number, true);
    return version;
}

/* Whoever is not named by the new version loses the older ones. */
void model_publish(struct model *model, unsigned slot, unsigned number, const struct version *draft, unsigned to, bool sure) {
    struct object *object = &model->objects[number];
    struct version *version = append(model, slot, object, draft);
    address(model, slot, version->fact, version, to, sure ? EXEMPT_NONE : EXEMPT_UNANSWERED);
    enum exemption doubt = informed(model, BIT(slot), object) ? version->claims[object->author].unsure : EXEMPT_RACE;
    if (version->how == HOW_TIED) doubt = EXEMPT_SAME_DATE;
    EACH_AGENCY (reader) /* a revocation that the policy refuses in the outbox becomes a recall */
        if (version->how == HOW_REVOKED && version->claims[reader].unsure == EXEMPT_BARRED)
            EACH_AGENCY (agency) version->claims[agency].may_end = EXEMPT_BARRED;
    for (struct version *older = object->versions; older < version; older++)
        EACH_AGENCY (agency) {
            struct claim *claim = &older->claims[agency];
            if (!version->claims[agency].ways) end(claim, END_NARROWED, claim->ways & WAY_SHARE ? EXEMPT_PASSED_ON : doubt);
        }
    close_over(model, object);
}

/* An old or recalled version does not go out again, unless the node has not heard of its end. */
void model_resend(struct model *model, unsigned slot, unsigned number, unsigned index, unsigned to, bool sure) {
    struct object *object = &model->objects[number];
    struct version *version = &object->versions[index], before = *version;
    bool knows = informed(model, BIT(slot), object), current = version == newest(object);
    enum exemption doubt = !sure ? EXEMPT_UNANSWERED : !current ? EXEMPT_RACE : version->claims[object->author].may_end;
    if (!doubt && version->again && !knows) doubt = EXEMPT_RACE;
    /* A value's date is that of its reading, unless this node has published it in this form. */
    const bool dated_anew =
        version->how == HOW_LIST && (slot != version->slot || to == TO_GROUP || (before.claims[object->author].ways & WAY_GROUP) ||
                                     model_was(model, TOPIC_CHAIN(object->author)));
    if (dated_anew && to == TO_ALL) version->redaters |= BIT(slot);
    bool replaced = false; /* not if the commands for all later versions failed midway */
    for (const struct version *newer = version + 1; newer <= newest(object); newer++)
        replaced |= knows && newer->claims[object->author].unsure != EXEMPT_UNANSWERED;
    const size_t fact = model_fact(model, slot, number, true);
    address(model, slot, fact, version, to, doubt);
    if (to == TO_GROUP && !(before.claims[object->author].ways & WAY_GROUP)) version->claims[object->author].sent = fact;
    EACH_AGENCY (agency) {
        struct claim *claim = &version->claims[agency];
        bool has_newer = false;
        for (const struct version *newer = version + 1; newer <= newest(object); newer++)
            has_newer |= newer->claims[agency].ways != 0;
        if (replaced && !has_newer && agency != object->author) *claim = before.claims[agency];
        if (replaced && !before.claims[agency].ways && claim->ways) end(claim, END_REPLACED, EXEMPT_NONE);
        if (claim->ended == END_CLOSED && to != TO_GROUP) reopen(claim, EXEMPT_TWO_AUDIENCES);
        bool erased_there = claim->ended == END_ERASED && agency != object->author;
        /* Rule 10: it may be a later version, which a removed member does not get. */
        if (dated_anew && to == TO_GROUP && (claim->ways & WAY_GROUP) && agency != object->author &&
            HAS(model->group.removed, agency) && member_for(model, slot, agency) != SURELY_ON)
            claim->may_end = EXEMPT_REMOVAL;
        if (erased_there && dated_anew) reopen(claim, EXEMPT_NOT_SHOWN);
        if (!knows && claim->ended && claim->ways && !erased_there) reopen(claim, EXEMPT_RACE);
    }
    close_over(model, object);
}

void model_again(struct model *model, unsigned slot, unsigned number, unsigned to, bool sure) {
    struct object *object = &model->objects[number];
    struct version *version = newest(object), fresh = {.label = version->label, .slot = slot};
    fresh.claims[model->group.admin].erased = version->claims[model->group.admin].erased;
    version->fact = model_fact(model, slot, number, true);
    version->recalled = false;
    version->again = true;
    version->slot = slot;
    address(model, slot, version->fact, &fresh, to, sure ? EXEMPT_NONE : EXEMPT_UNANSWERED);
    EACH_AGENCY (agency) {
        struct claim *claim = &version->claims[agency];
        const bool crossed = claim->ways && !claim->ended && claim->may_end == EXEMPT_RACE; /* it may have outlasted the recall */
        if (crossed && !fresh.claims[agency].ways) continue;
        if (claim->erased) fresh.claims[agency].may_end = EXEMPT_NOT_SHOWN;
        if (!fresh.claims[agency].ways) fresh.claims[agency] = (struct claim){.may_end = fresh.claims[agency].may_end};
        fresh.claims[agency].erased = claim->erased;
        fresh.claims[agency].earlier = claim->ways || claim->earlier;
        *claim = fresh.claims[agency];
    }
    close_over(model, object);
}

/* The later of two versions with one date, if this is it or a correction of it; otherwise null. */
static const struct version *tie_of(const struct version *version) {
    while (version->corrects) version--;
    return version->how == HOW_TIED ? version : NULL;
}

/* A correction goes to those that got the wrong version; whoever cannot get it loses that version. */
void model_correct(struct model *model, unsigned slot, unsigned number, const struct version *draft, bool sure) {
    struct object *object = &model->objects[number];
    struct version *wrong = newest(object), *version = append(model, slot, object, draft),
                   members = {.label = draft->label, .slot = slot};
    bool grouped = wrong->claims[object->author].ways & WAY_GROUP;
    if (grouped) address(model, slot, version->fact, &members, TO_GROUP, EXEMPT_NONE);
    EACH_AGENCY (agency) {
        struct claim *old = &wrong->claims[agency], *member = &members.claims[agency];
        enum exemption exemption = !sure ? EXEMPT_UNANSWERED : old->unsure ? old->unsure : old->may_end;
        if (model_belief(model, slot, TOPIC_PIN(object->author, agency)) != SURELY_ON) exemption = EXEMPT_UNPINNED;
        unsigned shared = 0;
        for (const struct version *each = object->versions; each <= wrong; each++) {
            if (!(each->claims[agency].ways & WAY_SHARE)) continue;
            shared = WAY_SHARE;
            version->claims[agency].via = each->claims[agency].via;
        }
        if ((old->ways & WAY_SHARE) || (shared && !old->ways)) exemption = EXEMPT_PASSED_ON;
        if (grouped && (!member->owed || !old->ways)) exemption = EXEMPT_REMOVAL;
        if (wrong->unaddressed && old->ways == WAY_GROUP && agency != object->author) exemption = EXEMPT_ONLY_NODE;
        if (grouped && object->shared) exemption = EXEMPT_SHARED_PART;
        if (model_may_bar(model, version, agency, old->ways)) exemption = EXEMPT_BARRED;
        const unsigned ways = (old->ended == END_RECALLED ? 0 : old->ways ? old->ways : shared) | member->ways;
        if (ways) send(model, version->fact, &version->claims[agency], ways, exemption);
        if (old->ways) version->claims[agency].slots &= old->slots;
        if (!ways && wrong->how == HOW_TIED && wrong[-1].claims[agency].ways)
            send(model, version->fact, &version->claims[agency], wrong[-1].claims[agency].ways, EXEMPT_SAME_DATE);
        if (tie_of(wrong) && (tie_of(wrong)[-1].claims[object->author].ways & WAY_GROUP) &&
            member_for(model, slot, agency) != SURELY_OFF && !ways)
            send(model, version->fact, &version->claims[agency], WAY_GROUP, EXEMPT_SAME_DATE);
        end(old, END_CORRECTED, sure ? EXEMPT_NONE : EXEMPT_UNANSWERED);
    }
    close_over(model, object);
}

/* Offers an object's history. An older version goes only from a node that has not heard of the newer one. */
static void offer(struct model *model, size_t fact, struct object *object, unsigned whom, unsigned way, enum exemption doubt) {
    bool all_know = way == WAY_GROUP ? informed(model, slots_of(object->author) | slots_of(model->group.admin), object)
                                     : doubt != EXEMPT_RACE; /* --again-to has one sender */
    EACH_VERSION (version, object) {
        const struct claim *own = &version->claims[object->author];
        bool current = version == newest(object);
        /* A tie leaves the earlier form to its audience, unless it is stricter. Each form is corrected. */
        const struct version *tie = tie_of(newest(object));
        if (tie && (tie[-1].claims[object->author].ways & way) &&
            (version > tie || (version == tie - 1 && tie->label < version->label)))
            send(model, fact, &version->claims[whom], way, EXEMPT_SAME_DATE);
        if (!(own->ways & way) || (!current && all_know)) continue;
        enum exemption exemption = !current           ? EXEMPT_RACE
                                   : own->ways != way ? EXEMPT_TWO_AUDIENCES
                                   : own->unsure      ? own->unsure
                                                      : own->may_end;
        const bool forgotten = !((model->living | model->facts[own->sent].backed_up) & slots_of(object->author));
        if ((version->unaddressed || forgotten) && !(way == WAY_GROUP && relayed(model, object->author)))
            exemption = EXEMPT_ONLY_NODE;
        const struct claim *admin = &version->claims[model->group.admin];
        if (way == WAY_GROUP && relayed(model, object->author) && admin->unsure && !(admin->slots & slots_of(model->group.admin)))
            exemption = admin->unsure;
        if (way == WAY_GROUP && relayed(model, object->author) && version->how == HOW_TIED && version->label < version[-1].label &&
            version[-1].claims[whom].ways)
            exemption = EXEMPT_SAME_DATE;
        if (version->how == HOW_TIED && !all_know) exemption = EXEMPT_RACE;
        if (model_may_bar(model, version, whom, way)) exemption = EXEMPT_BARRED;
        send(model, fact, &version->claims[whom], way, doubt ? doubt : exemption);
        if (way == WAY_GROUP && !doubt && !exemption)
            version->claims[whom].slots |= version->claims[whom].crossed & model->facts[fact].audience;
        if (version->claims[whom].ended == END_NARROWED) reopen(&version->claims[whom], EXEMPT_RACE);
    }
}

void model_again_to(struct model *model, unsigned slot, unsigned whom, bool sure) {
    EACH_OBJECT (object, model) {
        if (object->count == 0 || object->author != agency_of(slot)) continue;
        const unsigned senders = BIT(newest(object)->slot) | newest(object)->redaters;
        enum exemption doubt = !sure ? EXEMPT_UNANSWERED : senders != BIT(slot) ? EXEMPT_OTHER_NODE : EXEMPT_NONE;
        if (!informed(model, BIT(slot), object)) doubt = EXEMPT_RACE;
        unsigned ways = 0;
        EACH_VERSION (version, object) ways |= version->claims[object->author].ways;
        if (!(ways & WAY_ALL)) continue;
        size_t fact = model_fact(model, slot, topic_of(model, object), true);
        offer(model, fact, object, whom, WAY_ALL, doubt);
    }
}

/* A correction follows a copy that was passed on. */
void model_share(struct model *model, unsigned slot, unsigned number, unsigned index, unsigned whom, bool sure) {
    struct object *object = &model->objects[number];
    size_t fact = model_fact(model, slot, number, true);
    model->facts[fact].far = true;
    for (struct version *version = &object->versions[index]; version <= newest(object); version++) {
        const struct claim *source = &version->claims[agency_of(slot)];
        struct claim *claim = &version->claims[whom];
        if (version != &object->versions[index] && !version->corrects) continue;
        bool plain = sure && version == newest(object) && version == &object->versions[index] && !source->ended && !source->may_end;
        plain &= !version->again || seen(model, version->fact, slot);
        plain &= !(source->ways & WAY_GROUP) || !HAS(model->group.removed, object->author);
        claim->via = agency_of(slot);
        const bool tied = version->how == HOW_TIED && version[-1].claims[whom].ways;
        send(model, fact, claim, WAY_SHARE, tied ? EXEMPT_SAME_DATE : plain ? EXEMPT_NONE : EXEMPT_PASSED_ON);
        if (claim->ended == END_NARROWED || claim->ended == END_CLOSED || claim->ended == END_REPLACED ||
            (claim->ended == END_RECALLED && !version->recalled))
            reopen(claim, EXEMPT_PASSED_ON);
    }
}

/* --- taking back --- */

static bool waits_since_backup(const struct model *model, unsigned slot, const struct version *version) {
    const struct fact *fact = &model->facts[version->fact];
    return HAS(fact->waited, slot) && fact->seen == BIT(slot);
}

/* A recall covers the versions that its node knows, and all older ones. */
void model_recall(struct model *model, unsigned slot, unsigned number, bool sure) {
    struct object *object = &model->objects[number];
    bool known = false;
    for (unsigned index = object->count; index-- > 0;) {
        struct version *version = &object->versions[index];
        known = known || (version->how == HOW_LIST ? informed(model, BIT(slot), object) : seen(model, version->fact, slot));
        version->recalled |= known && sure;
        version->ended_waiting |= waits_since_backup(model, slot, version);
        enum exemption exemption = !sure ? EXEMPT_UNANSWERED : known ? EXEMPT_NONE : EXEMPT_RACE;
        EACH_AGENCY (agency) end(&version->claims[agency], END_RECALLED, exemption);
    }
    object->taken_back = true;
    (void)model_fact(model, slot, number, false);
}

/* An erasure covers the versions with the value and all older ones: in its agency, and everywhere if that is the author. */
void model_erase(struct model *model, unsigned slot, unsigned number, unsigned value, int shown) {
    struct object *object = &model->objects[number];
    unsigned eraser = agency_of(slot);
    size_t fact = model_fact(model, slot, TOPIC_ERASURE(number), true);
    bool covered = false, sure = shown >= 0 && object->versions[shown].value == value;
    for (int index = (int)object->count - 1; index >= 0; index--) {
        struct version *version = &object->versions[index];
        covered = covered || version->value == value;
        version->ended_waiting |= covered && waits_since_backup(model, slot, version);
        for (unsigned agency = 0; covered && agency < AGENCIES; agency++) {
            struct claim *claim = &version->claims[agency];
            bool through = (claim->ways & WAY_SHARE) ||
                           (eraser == model->group.admin && (version->claims[eraser].ways & WAY_GROUP) && model->group.hidden);
            if (agency == eraser && !claim->erased) claim->erased = fact;
            if ((agency == eraser || eraser == object->author) && version->how == HOW_LIST && !informed(model, BIT(slot), object))
                end(claim, END_ERASED, EXEMPT_RACE); /* the value of another list is a later version */
            else if (agency == eraser || eraser == object->author)
                end(claim, END_ERASED, sure && index <= shown ? EXEMPT_NONE : EXEMPT_NOT_SHOWN);
            else if (through)
                end(claim, END_ERASED, EXEMPT_PASSED_ON);
        }
    }
    object->taken_back = true;
    if (eraser == object->author) (void)model_fact(model, slot, number, false);
}

/* --- the group --- */

/* What has not arrived when its reader or author is removed need not arrive. */
static void cross(const struct model *model, struct object *object, unsigned removed) {
    EACH_VERSION (version, object)
        EACH_AGENCY (agency) {
            struct claim *claim = &version->claims[agency];
            if (!(claim->ways & WAY_GROUP) || agency == object->author || (agency != removed && object->author != removed))
                continue;
            claim->crossed |= claim->slots & ~model->facts[claim->sent].seen;
            claim->slots &= model->facts[claim->sent].seen;
            claim->unsure = EXEMPT_REMOVAL;
        }
    /* Only the admin knows whom a member's new version leaves out. */
    if (object->count < 2 || object->author != removed || !relayed(model, removed) ||
        informed(model, slots_of(model->group.admin), object))
        return;
    EACH_VERSION (version, object)
        EACH_AGENCY (agency)
            if (version->claims[agency].ended == END_NARROWED && (version->claims[agency].ways & WAY_GROUP))
                reopen(&version->claims[agency], EXEMPT_REMOVAL);
}

/* A new member gets the history, if the group has one, and perhaps what is on its way. */
static void welcome(struct model *model, size_t fact, struct object *object, unsigned whom) {
    unsigned passers = slots_of(relayed(model, object->author) ? model->group.admin : object->author) & model->living;
    if (whom == object->author) return;
    if (model->group.history)
        offer(model, fact, object, whom, WAY_GROUP, model_is(model, TOPIC_MEMBER(object->author)) ? EXEMPT_NONE : EXEMPT_REMOVAL);
    EACH_VERSION (version, object) {
        const struct claim *own = &version->claims[object->author];
        unsigned has = model->facts[own->sent].seen;
        if ((own->ways & WAY_GROUP) && ((passers & ~has) || !(has & ~slots_of(object->author))))
            send(model, fact, &version->claims[whom], WAY_GROUP, EXEMPT_RACE);
    }
}

void model_member(struct model *model, unsigned slot, unsigned whom, bool on) {
    const size_t change = model_fact(model, slot, TOPIC_MEMBER(whom), on);
    model->facts[change].far = agency_of(slot) != model->group.admin; /* the others hear from the admin who has left */
    size_t fact = model_fact(model, slot, TOPIC_HISTORY, true);
    model->facts[fact].far = true;
    for (unsigned each = 0; each < SLOTS; each++)
        if (!HAS(model->living, each) || !model_informed(model, model->living, TOPIC_NODE(each), agency_of(each)))
            model->facts[fact].audience &= ~BIT(each);
    if (!on) model->group.removed |= BIT(whom);
    EACH_OBJECT (object, model) {
        if (on) welcome(model, fact, object, whom);
        if (!on) cross(model, object, whom);
        close_over(model, object);
    }
}

void model_sealed_anew(struct model *model, struct version *version) {
    const unsigned author = agency_of(version->slot);
    if (!relayed(model, author) || !(version->claims[author].ways & WAY_GROUP)) return;
    EACH_AGENCY (agency)
        if (!version->claims[agency].ways && model_was(model, TOPIC_MEMBER(agency)))
            send(model, version->fact, &version->claims[agency], WAY_GROUP, EXEMPT_PASSED_ON);
}

void model_close(struct model *model, unsigned slot) {
    (void)model_fact(model, slot, TOPIC_CLOSED, true);
    EACH_OBJECT (object, model) close_over(model, object);
}

/* --- nodes --- */

/* A new node has what its sibling has. */
void model_add(struct model *model, unsigned slot, unsigned from) {
    for (struct fact *fact = model->facts; fact < model->facts + model->fact_count; fact++) {
        if (!HAS(fact->seen, from)) continue;
        fact->seen |= BIT(slot);
        fact->audience |= BIT(slot);
    }
    EACH_OBJECT (object, model)
        EACH_VERSION (version, object) {
            struct claim *claim = &version->claims[agency_of(slot)];
            if (HAS(claim->slots, from) && seen(model, claim->sent, from)) claim->slots |= BIT(slot);
        }
    model->living |= BIT(slot);
    (void)model_fact(model, slot, TOPIC_NODE(slot), true);
}

/* Does a node besides the lost one surely have this version? */
static bool survives(const struct model *model, const struct version *version) {
    if (version->until_ms) return (model->living & slots_of(agency_of(version->slot))) != 0; /* it ends within a restore */
    EACH_AGENCY (agency) {
        const struct claim *claim = &version->claims[agency];
        if (claim->owed && !claim->ended && !claim->may_end && (claim->slots & model->living & slots_of(agency))) return true;
    }
    return false;
}

static bool informed_by_backup(const struct model *model, unsigned slot, const struct object *object) {
    for (const struct fact *fact = model->facts; fact < model->facts + model->fact_count; fact++)
        if (fact->topic == topic_of(model, object) && fact->agency == object->author && !HAS(fact->backed_up, slot)) return false;
    return true;
}

/* May an object that was published together with this version have ended? */
static bool block_touched(struct model *model, const struct version *version) {
    EACH_OBJECT (object, model)
        for (const struct version *other = object->versions; other < object->versions + object->count; other++)
            if (other != version && other->slot == version->slot && other->modified_ms == version->modified_ms &&
                (object->taken_back || other != newest(object)))
                return true;
    return false;
}

/* Its payload has expired, or may have gone with a reader's erasure, or with a recall after an earlier restore. */
static bool payload_gone(struct model *model, const struct version *version, uint64_t now_ms) {
    if (version->recalled) return false;
    return version->until_ms || version->modified_ms + PAYLOAD_MS < now_ms ||
           ((version->unaddressed || version->label >= STRICT) && block_touched(model, version));
}

/* Could a recall of the version since the backup be in a revoked node's name, in a payload that has expired? */
static bool recall_expired(const struct model *model, unsigned slot, const struct object *object, const struct version *version,
                           uint64_t now_ms) {
    bool revoked = false;
    for (size_t fact = version->fact; fact < model->fact_count; fact++)
        revoked |= model->facts[fact].topic == TOPIC_CHAIN(object->author);
    return revoked && version->modified_ms + PAYLOAD_MS < now_ms && HAS(model->facts[version->fact].backed_up, slot) &&
           !informed_by_backup(model, slot, object);
}

/* The version's end has left no trace in the log. */
static void end_forget(struct version *version) {
    version->recalled = false;
    EACH_AGENCY (agency) reopen(&version->claims[agency], EXEMPT_ONLY_NODE);
}

/* A restored node recovers all that somebody else can give it. */
void model_restore(struct model *model, unsigned slot, uint64_t now_ms) {
    unsigned agency = agency_of(slot);
    bool only = !(model->living & slots_of(agency));
    for (struct fact *fact = model->facts; fact < model->facts + model->fact_count; fact++) {
        fact->seen &= ~BIT(slot) | fact->backed_up;
        /* Only the node that wrote a request gives a restored node its secret. */
        fact->far |= fact->topic >= TOPIC_REQUEST(0) && fact->topic < TOPIC_REQUEST(OBJECTS) && !HAS(fact->backed_up, slot);
        if (only && fact->topic == TOPIC_WHOLES && fact->agency == agency && !HAS(fact->backed_up, slot))
            fact->audience &= ~slots_of(agency);
    }
    EACH_OBJECT (object, model)
        EACH_VERSION (version, object) {
            struct claim *claim = &version->claims[agency];
            bool missing = !seen(model, claim->sent, slot), own = agency == object->author;
            bool removed = (claim->ways & WAY_GROUP) && (model->group.removed & (BIT(agency) | BIT(object->author)));
            bool lost = own && !version->recalled && !survives(model, version), passed = claim->ways & WAY_SHARE;
            const bool gone = own && !(claim->slots & model->living & slots_of(agency)) && payload_gone(model, version, now_ms);
            EACH_AGENCY (reader)
                version->claims[reader].orphan |=
                    gone && reader != agency && (missing || !seen(model, version->claims[reader].sent, slot));
            lost |= gone || claim->orphan;
            claim->overtaken |= claim->orphan && version->until_ms; /* the copy for a restored node goes to its siblings too */
            EACH_AGENCY (reader)
                version->claims[reader].overtaken |=
                    gone && only && missing && version->how == HOW_TIED && HAS(model->facts[version[-1].fact].waited, slot);
            EACH_AGENCY (reader)
                if (own && only && version->again && !seen(model, version->fact, slot))
                    version->claims[reader].may_end = EXEMPT_ONLY_NODE;
            const bool ended_in_outbox = version->ended_waiting && HAS(model->facts[version->fact].waited, slot);
            const bool forgets = own && only && recall_expired(model, slot, object, version, now_ms);
            if ((own && only && ended_in_outbox) || (forgets && claim->ended == END_RECALLED)) end_forget(version);
            EACH_AGENCY (reader)
                if (forgets && version->claims[reader].ended == END_NARROWED) reopen(&version->claims[reader], EXEMPT_ONLY_NODE);
            if (missing && agency == model->group.admin &&
                (model_was(model, TOPIC_CHAIN(object->author)) || version->modified_ms + PAYLOAD_MS < now_ms))
                model_sealed_anew(model, version);
            version->after_backup |= own && only && !seen(model, version->fact, slot);
            version->unaddressed |= own && only && !informed_by_backup(model, slot, object);
            const bool untold = !own || (model_was(model, TOPIC_CHAIN(agency)) && version->modified_ms + PAYLOAD_MS < now_ms);
            if (only && claim->ended == END_ERASED && untold && claim->erased && !seen(model, claim->erased, slot))
                reopen(claim, EXEMPT_ONLY_NODE);
            bool barred = !own && model_was_barred(model, object->author, agency, version->label);
            if ((claim->ways & WAY_GROUP) && relayed(model, object->author))
                barred |= model_was_barred(model, model->group.admin, agency, version->label) ||
                          model_was_barred(model, object->author, model->group.admin, RED);
            missing |= claim->orphan && version->until_ms; /* its end does not stop a later copy of the version before */
            if (!missing || !(removed || lost || passed || barred)) continue;
            claim->slots &= ~BIT(slot);
            claim->unsure = removed ? EXEMPT_REMOVAL : lost ? EXEMPT_ONLY_NODE : barred ? EXEMPT_BARRED : EXEMPT_PASSED_ON;
            if (own) model->facts[version->fact].audience &= ~BIT(slot);
            if (gone && version->corrects && version[-1].claims[agency].ended == END_CORRECTED)
                reopen(&version[-1].claims[agency], EXEMPT_ONLY_NODE);
        }
    model->living |= BIT(slot);
}

/* --- the answer --- */

unsigned model_labels(const struct version *version, unsigned slot) {
    const unsigned agency = agency_of(slot);
    const struct version *tie = version->corrects ? tie_of(version) : NULL;
    if (!tie) return BIT(version->label);
    const struct claim *claim = &tie->claims[agency];
    const unsigned ways = version->claims[agency].ways;
    /* An added node may get the group's form alone. */
    const bool late = !HAS(version->claims[agency].slots, slot) && (tie[-1].claims[agency_of(tie->slot)].ways & WAY_GROUP);
    if (claim->owed && version->claims[agency].owed && !(ways & WAY_SHARE) && !late) return BIT(tie->label);
    return BIT(tie[-1].label) | (claim->ways || ways != WAY_NAMED ? BIT(tie->label) : 0);
}
