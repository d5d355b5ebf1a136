// The words of search.js, in English and German.
import { words } from "./words.js";

words({
  "search.paste": ["Values, or a whole text", "Werte oder ein ganzer Text"],
  "search.paste.note": [
    "Up to 100,000 addresses, domains, URLs and hashes, also defanged, or a report to find them in. A name opens its dossier.",
    "Bis zu 100.000 Adressen, Domains, URLs und Hashes, auch entschärft, oder ein Bericht. Ein Name führt zu seinem Dossier.",
  ],
  "search.go": ["Look up", "Nachschlagen"],
  "search.unknown": ["No object that you may see has this value.", "Kein Objekt, das Sie sehen dürfen, enthält diesen Wert."],
  "search.unknown.next": [
    "That does not make it harmless. Texts may still mention it, and partners may know it.",
    "Harmlos ist er deshalb nicht. Texte können ihn erwähnen, und Partner können ihn kennen.",
  ],
  "search.unnamed": ["No dossier has this name.", "Kein Dossier trägt diesen Namen."],
  "search.unnamed.next": [
    "Names are found by whole words. Try fewer words, or an alias.",
    "Namen werden an ganzen Wörtern erkannt. Versuchen Sie weniger Wörter oder einen Aliasnamen.",
  ],
  "search.dossiers": ["Dossiers with this name", "Dossiers mit diesem Namen"],
  "pasted.again": ["New list", "Neue Liste"],
  "pasted.score": ["Score", "Punkte"],
  "pasted.tab.all": ["All", "Alle"],
  "pasted.tab.known": ["Known", "Bekannt"],
  "pasted.tab.never": ["Never block", "Nie sperren"],
  "pasted.tab.unknown": ["Unknown", "Unbekannt"],
  "pasted.unknown.one": ["unknown", "unbekannt"],
  "pasted.known.one": ["known", "bekannt"],
  "pasted.open.one": ["not searched inside", "nicht durchsucht"],
  "pasted.none": ["There is no such value in this list.", "Solche Werte gibt es in dieser Liste nicht."],
  "pasted.inside": [
    ["1 object inside", "{count} objects inside"],
    ["1 Objekt darin", "{count} Objekte darin"],
  ],
  "pasted.inside.least": ["{count} objects or more inside", "{count} Objekte oder mehr darin"],
  "pasted.networks": [
    ["Looking inside one network …", "Looking inside {count} networks …"],
    ["Ein Netz wird durchsucht …", "{count} Netze werden durchsucht …"],
  ],
  "pasted.cancelled": [
    "Cancelled: {count} of {all} values were looked up.",
    "Abgebrochen: {count} von {all} Werten wurden nachgeschlagen.",
  ],
});
