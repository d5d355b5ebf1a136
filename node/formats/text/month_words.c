#include "node/formats/text/month_words.h"

#include "node/formats/text/fold.h"

#define WORD_BYTES   32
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

/* Greek, Bulgarian, Ukrainian, Russian and Arabic, as fold_scripts() writes them. */
static const char *const other_scripts[12] = {
    " ιανουαριου ιανουαριος януари січня січень января январь يناير جانفي كانون الثاني",
    " φεβρουαριου φεβρουαριος февруари лютого лютий февраля февраль فبراير فيفري شباط",
    " μαρτιου μαρτιος березня березень марта مارس اذار",
    " απριλιου απριλιος април квітня квітень апреля апрель ابريل افريل نيسان",
    " μαιου μαιος май травня травень мая مايو ايار",
    " ιουνιου ιουνιος юни червня червень июня июнь يونيو جوان حزيران",
    " ιουλιου ιουλιος юли липня липень июля июль يوليو يوليوز جويلية تموز",
    " αυγουστου αυγουστος серпня серпень августа اغسطس غشت اوت",
    " σεπτεμβριου σεπτεμβριος септември вересня вересень сентября сентябрь سبتمبر شتنبر ايلول",
    " οκτωβριου οκτωβριος октомври жовтня жовтень октября октябрь اكتوبر تشرين الاول",
    " νοεμβριου νοεμβριος ноември листопада ноября ноябрь نوفمبر نونبر تشرين الثاني",
    " δεκεμβριου δεκεμβριος декември грудня грудень декабря декабрь ديسمبر دجنبر كانون الاول",
};

unsigned month_of_word(struct bytes word) {
    char folded[1 + WORD_BYTES] = " ";
    unsigned month = 0;
    if (word.size < PREFIX_BYTES || !fold_scripts(folded + 1, WORD_BYTES, word, false)) return 0;
    const bool latin = (uint8_t)folded[1] < 0xce;
    /* Other words than the Arabic for August have three letters at least. */
    if (!latin && strlen(folded + 1) / 2 < PREFIX_BYTES) return strcmp(folded + 1, "اب") == 0 ? 8 : 0;
    for (unsigned i = 0; i < 12; i++)
        if (strstr(latin ? names[i] : other_scripts[i], folded)) {
            if (month != 0) return 0;
            month = i + 1;
        }
    return month;
}
