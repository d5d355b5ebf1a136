// The words of work.js, in English and German.
import { words } from "./words.js";

words({
  "acknowledged": ["Seen by {name}", "Gesehen von {name}"],
  "open.count": [["one open matter", "{count} open matters"], ["eine offene Sache", "{count} offene Sachen"]],
  "work.0": ["Requests, permissions and alerts", "Anfragen, Erlaubnisse und Alarme"],
  "work.1": ["Signatures and decisions", "Unterschriften und Entscheidungen"],
  "work.2": ["Links, delivery and this node", "Verbindungen, Zustellung und dieser Knoten"],
  "recalls": ["Recalls", "Rückrufe"],
  "recalls.none": ["This node has recalled nothing.", "Dieser Knoten hat nichts zurückgerufen."],
  "missing": [["one missing", "{count} missing"], ["einer fehlt", "{count} fehlen"]],
  "complete": ["complete", "vollständig"],
  "state.erased": ["erased", "gelöscht"],
  "state.kept: court order": ["kept by court order", "auf gerichtliche Anordnung aufbewahrt"],
  "state.withdrawn": ["withdrawn", "zurückgezogen"],
  "state.not reached": ["not reached", "nicht erreicht"],
  "state.revoked: may still have it": ["revoked, may still have it", "widerrufen, hat es womöglich noch"],
  "state.not pinned: may still have it": ["no longer pinned, may still have it", "kein Partner mehr, hat es womöglich noch"],
  "withdrawn": ["Withdrawn", "Zurückgezogen"],
  "erased": ["Erased", "Gelöscht"],
  "groups": ["Groups and joint operations", "Gruppen und gemeinsame Einsätze"],
  "groups.none": ["No group is active.", "Keine Gruppe arbeitet."],
  "members": ["Members", "Mitglieder"],
  "ends": ["Ends", "Endet"],
});
