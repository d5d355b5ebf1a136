#include "node/engine/base/runtime/runtime.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

/* The engine's messages to its operator. */

void engine_fail(struct engine *engine, const char *format, ...) {
    char text[512];
    va_list arguments;
    if (engine->stopping) return; /* only the first reason is reported */
    va_start(arguments, format);
    vsnprintf(text, sizeof text, format, arguments);
    va_end(arguments);
    engine->exit_code = proc_child_fatal(&engine->child, PROC_EXIT_INTERNAL, "%s", text);
    engine->stopping = true;
}

/* `listed`: also add the notice to the list that status shows. */
__attribute__((format(printf, 5, 0))) static void notice_say(struct engine *engine, enum log_event event,
                                                             const struct log_field *fields, bool listed, const char *format,
                                                             va_list arguments) {
    char text[sizeof engine->last_notices[0]];
    vsnprintf(text, sizeof text, format, arguments);
    enum log_limit_verdict verdict = log_limit_judge(&engine->log_limit, text, engine_monotonic_ms(engine));
    const char *more = verdict == LOG_LIMIT_SAY_LAST ? " (and more of this kind, muted for a minute)" : "";
    if (verdict == LOG_LIMIT_SILENT) {
        log_event_silent(event);
        return;
    }
    if (listed) {
        engine->notices_ms[engine->notice_count % 16] = engine_wall_ms(engine);
        snprintf(engine->last_notices[engine->notice_count++ % 16], sizeof engine->last_notices[0], "%s", text);
    }
    log_event(event, fields, "%s%s", text, more);
}

void engine_notice(struct engine *engine, const char *format, ...) {
    va_list arguments;
    va_start(arguments, format);
    notice_say(engine, LOG_EVENT_NONE, NULL, true, format, arguments);
    va_end(arguments);
}

void engine_event(struct engine *engine, enum log_event event, const struct log_field *fields, const char *format, ...) {
    va_list arguments;
    va_start(arguments, format);
    notice_say(engine, event, fields, true, format, arguments);
    va_end(arguments);
}

void engine_tell(struct engine *engine, enum log_event event, const struct log_field *fields, const char *format, ...) {
    va_list arguments;
    va_start(arguments, format);
    notice_say(engine, event, fields, false, format, arguments);
    va_end(arguments);
}
