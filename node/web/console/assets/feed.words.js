// The words of feed.js, in English and German.
import { words } from "./words.js";

words({
  "feed.label": ["Label", "Stufe"],
  "rows": [["One row so far", "{count} rows so far"], ["Bisher eine Zeile", "Bisher {count} Zeilen"]],
  "rows.about": ["About {count} rows", "Etwa {count} Zeilen"],
  "rows.all": [["One row", "{count} rows"], ["Eine Zeile", "{count} Zeilen"]],
  "news.many": ["Many new objects: show them", "Viele neue Objekte: zeigen"],
  "choose": ["Choose a row to see its object.", "Wählen Sie eine Zeile, um ihr Objekt zu sehen."],
});
