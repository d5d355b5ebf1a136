// The words of hits.js, in English and German.
import { words } from "./words.js";

words({
  "hits.new": ["Ask without telling", "Verdeckt fragen"],
  "hits.note": [
    "The partners learn how many values of each kind you ask about, but not which.",
    "Die Partner erfahren, wie viele Werte jeder Art Sie abfragen, aber nicht welche.",
  ],
  "hits.case": ["Case", "Vorgang"],
  "hits.no.case": [
    "A question belongs to an open case, and there is none that you may see.",
    "Eine Abfrage gehört zu einem offenen Vorgang, und es gibt keinen, den Sie sehen dürfen.",
  ],
  "hits.values": ["Values or persons", "Werte oder Personen"],
  "hits.values.note": [
    "One a line; a person as name and date of birth. Empty: all values of the case.",
    "Einer je Zeile; eine Person mit Name und Geburtsdatum. Leer: alle Werte des Vorgangs.",
  ],
  "hits.partners": ["Partners", "Partner"],
  "hits.partners.note": ["None chosen: all that may be asked.", "Keiner gewählt: alle, die gefragt werden dürfen."],
  "hits.ask": ["Ask", "Fragen"],
  "hits.all": ["All hits", "Alle Treffer"],
  "hits.found": ["Hits", "Treffer"],
  "hits.none": ["No question has had a hit yet.", "Noch hatte keine Abfrage einen Treffer."],
  "hits.more": [
    "There are more hits: “comity hit found CASE” lists those of one case.",
    "Es gibt weitere Treffer: „comity hit found FALL“ zeigt die eines Vorgangs.",
  ],
  "hits.answers": ["Answers", "Antworten"],
  "hits.answer": ["Answer", "Antwort"],
  "hits.incomplete": ["some values were not compared", "einige Werte wurden nicht verglichen"],
  "hits.skipped": ["Not asked:", "Nicht abgefragt:"],
  "hits.result.hit": ["hit", "Treffer"],
  "hits.result.no-hit": ["no hit", "kein Treffer"],
  "hits.result.not-answered": ["not answered", "nicht beantwortet"],
  "hits.result.waiting": ["waiting", "wartet"],
  "hits.grade": ["Match", "Übereinstimmung"],
  "hits.grade.same-value": ["same value", "gleicher Wert"],
  "hits.grade.no-country": ["possibly: the number names no country", "möglich: Die Nummer nennt kein Land"],
  "hits.grade.name-and-date": ["name and date of birth", "Name und Geburtsdatum"],
  "hits.grade.name-and-year": ["name and year of birth", "Name und Geburtsjahr"],
  "hits.follow": ["Ask for more", "Nachfragen"],
});
