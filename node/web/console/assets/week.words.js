// The words of week.js, in English and German.
import { words } from "./words.js";

words({
  "week.concerns": [
    ["object concerned us", "objects concerned us"],
    ["Objekt betraf uns", "Objekte betrafen uns"],
  ],
  "week.blocked": [
    ["new indicator to block", "new indicators to block"],
    ["neuer Indikator zum Sperren", "neue Indikatoren zum Sperren"],
  ],
  "week.seen-here": [
    ["partner's warning came true here", "partners' warnings came true here"],
    ["Warnung eines Partners bestätigte sich hier", "Warnungen von Partnern bestätigten sich hier"],
  ],
  "week.published": [
    ["indicator came from us", "indicators came from us"],
    ["Indikator stammte von uns", "Indikatoren stammten von uns"],
  ],
  "week.seen-there": [
    ["of our warnings came true at a partner", "of our warnings came true at partners"],
    ["unserer Warnungen bestätigte sich bei einem Partner", "unserer Warnungen bestätigten sich bei Partnern"],
  ],
  "week.hours": ["was our usual time to answer", "brauchten wir meist für eine Antwort"],
  "week.answered": ["requests that we answered", "Anfragen, die wir beantworteten"],
  "week.answered-us": ["answers to our requests", "Antworten auf unsere Anfragen"],
  "week.before": ["the week before: {value}", "in der Vorwoche: {value}"],
  "week.column.blocked": ["To block", "Zu sperren"],
  "week.column.seen-here": ["Seen here", "Hier gesehen"],
  "week.column.seen-there": ["Saw what we reported", "Sah, was wir meldeten"],
  "week.column.answered-us": ["Answers", "Antworten"],
  "week.column.answered": ["Our answers", "Unsere Antworten"],
  "week.what.concerned": ["What concerned us", "Was uns betraf"],
  "week.calm": [
    "Nothing named us, or was found in our earlier logs.",
    "Nichts nannte uns oder fand sich in unseren früheren Logs.",
  ],
  "week.helped.us": ["Who helped us", "Wer uns half"],
  "week.we.helped": ["Whom we helped", "Wem wir halfen"],
  "week.nobody": ["Nobody in this week.", "In dieser Woche niemand."],
  "week.object": ["Value or name", "Wert oder Name"],
  "week.took": ["Answered after", "Beantwortet nach"],
  "week.rows": [
    ["one entry", "{count} entries"],
    ["ein Eintrag", "{count} Einträge"],
  ],
  "week.rows.least": ["the newest {count} entries", "die neuesten {count} Einträge"],
  "week.earlier": ["Earlier", "Früher"],
  "week.later": ["Later", "Später"],
  "week.print": ["Print", "Drucken"],
  "week.counting": ["Counting six weeks …", "Sechs Wochen werden gezählt …"],
  "week.missing": [
    "{count} requests could not be listed, and do not count.",
    "{count} Anfragen ließen sich nicht auflisten und fehlen.",
  ],
  "week.note": [
    "Counted from what this node holds today, and what you may see of it. What has expired or was recalled is missing, also " +
      "in earlier weeks. Indicators to block include our own. A warning comes true with its first sighting. The usual time is " +
      "the median.",
    "Gezählt ist, was dieser Knoten heute hat und Sie sehen dürfen. Abgelaufenes und Zurückgerufenes fehlt, auch in früheren " +
      "Wochen. Eine Warnung bestätigt sich mit der ersten Sichtung. Die Antwortzeit ist der Median." +
      " Zu sperrende Indikatoren schließen eigene ein.",
  ],
});
