#include "node/control/metrics.h"

#include "gossip/codec/schema_table.h"

#include <inttypes.h>
#include <stdio.h>

/* --- writing --- */

SCHEMA_FOR(metric_label);
SCHEMA(metric_label, STR(name), STR(value));
SCHEMA_OF(metric_family, metric, UINT(type, METRIC_GAUGE, METRIC_HISTOGRAM), STR(name, 1), STR(help));
SCHEMA_OF(metric_sample, metric, STR(suffix), RECORDS(label_list, metric_label), UINT(value), UINT(decimals, 0, 9));

void metrics_family(struct metrics *out, enum metric_type type, const char *name, const char *help) {
    const struct metric family = {.type = type, .name = bytes_of_text(name), .help = bytes_of_text(help)};
    (void)schema_write(&out->rows, metric_family_schema(), &family);
    out->count++;
}

static void sample(struct metrics *out, const char *suffix, const char *label, const char *label_value, uint64_t value,
                   unsigned decimals) {
    struct metric figure = {.suffix = bytes_of_text(suffix), .value = value, .decimals = decimals};
    struct buf labels = {0};
    if (label) (void)metric_label_write(&labels, &(struct metric_label){bytes_of_text(label), bytes_of_text(label_value)});
    figure.label_list = (struct schema_list){label != NULL, bytes_of_buf(&labels)};
    (void)schema_write(&out->rows, metric_sample_schema(), &figure);
    out->rows.failed |= labels.failed;
    out->count++;
    buf_free(&labels);
}

void metrics_put(struct metrics *out, const char *label, const char *label_value, uint64_t value) {
    sample(out, "", label, label_value, value, 0);
}

void metrics_put_decimals(struct metrics *out, uint64_t value, unsigned decimals) { sample(out, "", NULL, NULL, value, decimals); }

static void number_put(struct buf *out, uint64_t value, unsigned decimals);

void metrics_put_histogram(struct metrics *out, const struct histogram *histogram) {
    uint64_t upto = 0;
    struct buf bound = {0};
    for (unsigned i = 0; i < HISTOGRAM_STEPS; i++) {
        upto += histogram->counts[i];
        buf_clear(&bound);
        number_put(&bound, histogram_bounds_us[i], 6);
        buf_put_u8(&bound, 0);
        if (!bound.failed) sample(out, "_bucket", "le", (const char *)bound.data, upto, 0);
    }
    sample(out, "_bucket", "le", "+Inf", histogram_count(histogram), 0);
    sample(out, "_sum", NULL, NULL, histogram->sum_us, 6);
    sample(out, "_count", NULL, NULL, histogram_count(histogram), 0);
    buf_free(&bound);
}

void metrics_one(struct metrics *out, enum metric_type type, const char *name, const char *help, uint64_t value) {
    metrics_family(out, type, name, help);
    metrics_put(out, NULL, NULL, value);
}

void metrics_pack(struct buf *out, const struct metrics *figures) {
    pack_write_array(out, figures->count);
    buf_put(out, bytes_of_buf(&figures->rows));
    out->failed = out->failed || figures->rows.failed;
}

/* --- reading --- */

struct metrics_reader metrics_reader_of(struct bytes packed) {
    struct metrics_reader reader = {.reader = pack_reader_of(packed)};
    reader.left = pack_read_array(&reader.reader);
    return reader;
}

enum err metrics_next(struct metrics_reader *reader, struct metric *out) {
    struct pack_reader *in = &reader->reader, sample = *in;
    if (reader->left == 0) return pack_done(in) == OK ? ERR_NOT_FOUND : ERR_FORMAT;
    reader->left--;
    if (schema_next(out, metric_family_schema(), in)) {
        out->family = true;
        reader->last = *out;
        return OK;
    }
    *in = sample;
    if (!schema_next(out, metric_sample_schema(), in) || reader->last.name.size == 0) return ERR_FORMAT;
    out->type = reader->last.type, out->name = reader->last.name, out->help = reader->last.help;
    struct pack_reader labels = pack_reader_of(out->label_list.values);
    while (out->label_count < METRIC_LABELS_MAX && schema_next(&out->labels[out->label_count], metric_label_schema(), &labels))
        out->label_count++;
    return out->label_count == out->label_list.count ? OK : ERR_FORMAT;
}

static bool wanted(const struct metric *figure, const char *name, const char *label, const char *label_value) {
    if (figure->family || figure->suffix.size > 0 || !bytes_equal_text(figure->name, name)) return false;
    for (size_t i = 0; label && i < figure->label_count; i++)
        if (bytes_equal_text(figure->labels[i].name, label) && bytes_equal_text(figure->labels[i].value, label_value)) return true;
    return !label;
}

bool metrics_sum(struct bytes packed, const char *name, const char *label, const char *label_value, uint64_t *out) {
    struct metrics_reader reader = metrics_reader_of(packed);
    struct metric figure;
    bool found = false;
    *out = 0;
    while (metrics_next(&reader, &figure) == OK) {
        if (!wanted(&figure, name, label, label_value)) continue;
        *out += figure.value;
        found = true;
    }
    return found;
}

/* --- Prometheus --- */

/* Fixed point, without zeros at the end: 0.0025, 10. */
static void number_put(struct buf *out, uint64_t value, unsigned decimals) {
    uint64_t whole = 1;
    for (unsigned i = 0; i < decimals; i++) whole *= 10;
    while (decimals > 0 && value % 10 == 0 && whole > 1) value /= 10, whole /= 10, decimals--;
    buf_put_format(out, "%" PRIu64, value / whole);
    if (decimals > 0) buf_put_format(out, ".%0*" PRIu64, (int)decimals, value % whole);
}

static void text_put(struct buf *out, struct bytes text, bool quoted) {
    for (size_t i = 0; i < text.size; i++) {
        uint8_t byte = text.data[i];
        if (byte == '\n') {
            buf_put_text(out, "\\n");
            continue;
        }
        if (byte == '\\' || (quoted && byte == '"')) buf_put_u8(out, '\\');
        buf_put_u8(out, byte);
    }
}

static void family_put(struct buf *out, const struct metric *figure) {
    static const char *const types[] = {NULL, "gauge", "counter", "histogram"};
    buf_put_text(out, "# HELP ");
    buf_put(out, figure->name);
    buf_put_text(out, " ");
    text_put(out, figure->help, false);
    buf_put_text(out, "\n# TYPE ");
    buf_put(out, figure->name);
    buf_put_format(out, " %s\n", types[figure->type]);
}

static void sample_put(struct buf *out, const struct metric *figure) {
    buf_put(out, figure->name);
    buf_put(out, figure->suffix);
    for (size_t i = 0; i < figure->label_count; i++) {
        buf_put_text(out, i ? "," : "{");
        buf_put(out, figure->labels[i].name);
        buf_put_text(out, "=\"");
        text_put(out, figure->labels[i].value, true);
        buf_put_text(out, "\"");
    }
    buf_put_text(out, figure->label_count ? "} " : " ");
    number_put(out, figure->value, figure->decimals);
    buf_put_text(out, "\n");
}

enum err metrics_expose(struct buf *out, struct bytes packed) {
    struct metrics_reader reader = metrics_reader_of(packed);
    struct metric figure;
    enum err err;
    while ((err = metrics_next(&reader, &figure)) == OK) figure.family ? family_put(out, &figure) : sample_put(out, &figure);
    return err == ERR_NOT_FOUND ? buf_result(out) : err;
}
