#include "node/formats/text/month_words.h"

#include "node/formats/text/fold.h"

#define WORD_BYTES   24
#define PREFIX_BYTES 3

/* Month names in English, German, French, Spanish, Portuguese, Italian, Dutch, and Polish (in the genitive, as in dates). */
static const char *const names[12] = {
    " january januar jänner janvier enero janeiro gennaio januari stycznia",
    " february februar février fevrier febrero fevereiro febbraio februari lutego",
    " march märz mars marzo março marco maart mrt marca",
    " april avril abril aprile kwietnia",
    " may mai mayo maio maggio mei maja",
    " june juni juin junio junho giugno czerwca",
    " july juli juillet julio julho luglio lipca",
    " august août aout agosto augustus sierpnia",
    " september septembre septiembre setembro settembre września",
    " october oktober octobre octubre outubro ottobre października",
    " november novembre noviembre novembro listopada",
    " december dezember décembre decembre diciembre dezembro dicembre grudnia",
};

unsigned month_of_word(struct bytes word) {
    char folded[1 + WORD_BYTES] = " ";
    unsigned month = 0;
    if (word.size < PREFIX_BYTES || !fold(folded + 1, WORD_BYTES, word, false)) return 0;
    for (unsigned i = 0; i < 12; i++)
        if (strstr(names[i], folded)) {
            if (month != 0) return 0;
            month = i + 1;
        }
    return month;
}
