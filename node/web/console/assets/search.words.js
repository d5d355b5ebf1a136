// The words of search.js, in English and German.
import { words } from "./words.js";

words({
  "search.paste": ["Values, or a whole text", "Werte oder ein ganzer Text"],
  "search.paste.note": [
    "Up to 100,000 addresses, links, hashes, telephone numbers or persons with their dates of birth; or a text that has them.",
    "Bis zu 100.000 Adressen, Links, Hashes, Telefonnummern oder Personen mit Geburtsdatum; oder ein Text, der sie enthält.",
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
  "pasted.open.one": ["not fully searched", "nicht ganz durchsucht"],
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
  "pasted.left": [
    "Not searched: descriptions, names without a date of birth, and what lies below a pasted domain. Open a row to search there.",
    "Nicht gesucht: in Beschreibungen, nach Namen ohne Geburtsdatum, unter einer eingefügten Domain. Öffnen Sie dazu eine Zeile.",
  ],
  "pasted.tab.other": ["Other lines", "Übrige Zeilen"],
  "pasted.other.one": ["nothing found in this line", "nichts in dieser Zeile gefunden"],
  "pasted.others": [
    ["one other line", "{count} other lines"],
    ["eine übrige Zeile", "{count} übrige Zeilen"],
  ],
  "pasted.record": ["on record", "aktenkundig"],
  "pasted.through": ["found through", "gefunden über"],
  "search.matched": ["Found in it", "Darin gefunden"],
  "search.matched.note": [
    "No object has exactly this value, but a part of it is known.",
    "Kein Objekt enthält genau diesen Wert, aber ein Teil davon ist bekannt.",
  ],
  "search.host": ["Search other links on this host", "Andere Links auf diesem Host suchen"],
  "doubt.no-path": ["only the host agrees", "nur der Host stimmt überein"],
  "doubt.ambiguous": ["can be read in two ways", "mehrdeutig"],
  "doubt.reverse": ["by its reverse DNS name", "über den Reverse-DNS-Namen"],
  "doubt.no-country": ["the country is not certain", "das Land ist unsicher"],
  "doubt.similar-name": ["the same date of birth, and a similar name", "gleiches Geburtsdatum, ähnlicher Name"],
});
