#include "node/formats/affected/host_state.h"

#include "node/formats/values/cve.h"
#include "node/formats/values/observable.h"

#include <ctype.h>
#include <strings.h>
#include <sys/param.h>

const char *host_state_name(uint64_t number) {
    static const char *const names[HOST_STATE_COUNT] = {[HOST_BACK] = "back-again",
                                                        [HOST_OPEN] = "open",
                                                        [HOST_GONE] = "no-longer-seen",
                                                        [HOST_FIXED] = "fixed",
                                                        [HOST_NOT_OURS] = "not-ours"};
    return number < HOST_STATE_COUNT ? names[number] : NULL;
}

/* --- host and problem --- */

struct observable finding_host(const struct finding *row) {
    if (row->address.size > 0)
        return (struct observable){row->address.size == ADDRESS_IPV4_BYTES ? OBSERVABLE_IPV4 : OBSERVABLE_IPV6, row->address};
    /* Beside an account, the name is the site where it logs in, which all its users share. */
    if (row->account.size > 0) return (struct observable){OBSERVABLE_TEXT, row->account};
    return (struct observable){OBSERVABLE_DOMAIN, row->name};
}

void finding_host_text(struct buf *out, const struct finding *row) {
    if (row->address.size > 0)
        observable_text(out, finding_host(row));
    else
        buf_put(out, finding_host(row).value);
}

static bool is_alphanumeric(uint8_t letter) { return letter < 128 && isalnum(letter); }

struct problem_name problem_name_of(struct bytes text) {
    struct problem_name name = {0};
    size_t size = 0;
    if (cve_read((uint8_t *)name.text, text).size > 0) return name;
    for (size_t i = 0; i < text.size && size < sizeof name.text - 1; i++)
        if (is_alphanumeric(text.data[i]))
            name.text[size++] = (char)tolower(text.data[i]);
        else if (size > 0 && name.text[size - 1] != '-')
            name.text[size++] = '-';
    if (size > 0 && name.text[size - 1] == '-') name.text[size - 1] = '\0';
    return name;
}

/* Returns the new count. */
static size_t cves_add(struct problem_name out[static ROW_PROBLEMS_MAX], size_t count, struct bytes cell) {
    for (size_t at = 0; at + 13 <= cell.size && count < ROW_PROBLEMS_MAX; at++) {
        struct problem_name name;
        size_t end = at + 9, known = 0;
        if ((cell.data[at] | 0x20) != 'c' || (at > 0 && is_alphanumeric(cell.data[at - 1]))) continue;
        while (end < cell.size && isdigit(cell.data[end])) end++;
        memset(&name, 0, sizeof name);
        if (cve_read((uint8_t *)name.text, bytes_of(cell.data + at, end - at)).size == 0) continue;
        while (known < count && strcmp(out[known].text, name.text) != 0) known++;
        if (known == count) out[count++] = name;
    }
    return count;
}

static struct bytes malware_of(const struct finding *row) {
    static const char *const headings[] = {"infection",
                                           "family",
                                           "malware.name",
                                           "malware",
                                           "malware_name",
                                           "malware_family",
                                           "malw.family",
                                           "botname",
                                           "botnet",
                                           "threat_name",
                                           "threat",
                                           "Report.MalwareName",
                                           "virus",
                                           "trojan",
                                           "vulnerability",
                                           "tag",
                                           "classification.identifier"};
    for (size_t i = 0; i < countof(headings); i++) {
        const size_t size = strlen(headings[i]);
        for (const struct finding_column *column = row->columns; column < row->columns + row->column_count; column++)
            if (column->name.size == size && strncasecmp((const char *)column->name.data, headings[i], size) == 0)
                return column->value;
    }
    return bytes_of(NULL, 0);
}

size_t finding_problems(struct problem_name out[static ROW_PROBLEMS_MAX], const struct finding *row) {
    size_t count = 0;
    for (size_t i = 0; i < row->column_count; i++) count = cves_add(out, count, row->columns[i].value);
    if (count == 0) out[count++] = problem_name_of(malware_of(row));
    return count;
}

uint16_t finding_problem_port(const struct finding *row) {
    return strcmp(row->type->class_name, "vulnerable") == 0 ? row->port : 0;
}

/* --- the state --- */

void host_history_add(struct host_history *history, uint64_t seen_ms, uint64_t arrived_ms, struct row_mark mark) {
    const uint64_t at_ms = mark.at_ms;
    history->arrived_ms = MAX(history->arrived_ms, arrived_ms);
    if (mark.state == FINDING_OPEN) history->opened_ms = MAX(history->opened_ms, at_ms);
    if (mark.state == FINDING_HANDLED)
        history->fixed_ms = MAX(history->fixed_ms, at_ms);
    else
        history->unanswered_ms = MAX(history->unanswered_ms, seen_ms);
}

void host_claim_add(struct host_claim *claim, struct row_mark mark) {
    const uint64_t at_ms = mark.at_ms;
    if (mark.state == FINDING_OPEN) claim->opened_ms = MAX(claim->opened_ms, at_ms);
    if (mark.state == FINDING_NOT_OURS) claim->disowned_ms = MAX(claim->disowned_ms, at_ms);
}

static bool is_fixed(const struct host_history *history) {
    return host_history_fixed(history) && history->unanswered_ms <= history->fixed_ms;
}

enum host_state host_state_of(const struct host_history *history, const struct host_claim *claim, uint64_t now_ms) {
    if (host_disowned(claim)) return HOST_NOT_OURS;
    if (is_fixed(history)) return HOST_FIXED;
    if (history->arrived_ms + HOST_QUIET_MS < now_ms) return HOST_GONE;
    return host_history_fixed(history) ? HOST_BACK : HOST_OPEN;
}

enum host_news host_news_of(const struct host_history *earlier, uint64_t seen_ms, uint64_t arrived_ms) {
    if (earlier->arrived_ms == 0) return HOST_NEW;
    if (is_fixed(earlier)) return seen_ms > earlier->fixed_ms ? HOST_RETURNED : HOST_KNOWN;
    return earlier->arrived_ms + HOST_QUIET_MS < arrived_ms ? HOST_RETURNED : HOST_KNOWN;
}
