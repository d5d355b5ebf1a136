// The words of quarantine.js, in English and German.
import { words } from "./words.js";

words({
  "held.note": [
    "Quarantined values stay out of firewalls and alarms until somebody decides. Search and feeds still show them.",
    "Werte in Quarantäne bleiben aus Firewalls und Alarmen heraus, bis jemand entscheidet. Suche und Feeds zeigen sie weiterhin.",
  ],
  "held.none": ["Nothing is in quarantine.", "Nichts ist in Quarantäne."],
  "held.none.next": [
    "Objects come here when a partner sends far more than usual, or a list flags a value.",
    "Objekte landen hier, wenn ein Partner weit mehr sendet als üblich oder eine Liste einen Wert markiert.",
  ],
  "held.why.jump": ["{agency} sent far more than ever before", "{agency} hat weit mehr gesendet als je zuvor"],
  "held.why.flagged": [
    "The list {list} flags a value that {agency} reports",
    "Die Liste {list} markiert einen Wert, den {agency} meldet",
  ],
  "held.why.sources": [
    "Too few other agencies confirm what {agency} reports",
    "Zu wenige andere Behörden bestätigen, was {agency} meldet",
  ],
  "held.why.errors": ["Many reports of {agency} are known to be false", "Viele Meldungen von {agency} sind als falsch bekannt"],
  "held.state.waits": ["waits", "wartet"],
  "held.state.refused": ["refused", "abgelehnt"],
  "held.state.released": ["released", "freigegeben"],
  "held.state.always": ["always released", "immer freigegeben"],
  "held.release": ["Release", "Freigeben"],
  "held.refuse": ["Refuse", "Ablehnen"],
  "held.undo": ["Undo the decision", "Entscheidung zurücknehmen"],
  "held.release.note": ["Firewalls and alarms then get these values.", "Firewalls und Alarme bekommen diese Werte dann."],
  "held.refuse.note": ["These values then never block.", "Diese Werte sperren dann nie."],
  "held.undo.note": ["The values then wait for a decision again.", "Die Werte warten dann wieder auf eine Entscheidung."],
  "held.done": ["The decision is in force.", "Die Entscheidung gilt."],
  "held.show": ["Show every value", "Alle Werte zeigen"],
  "held.values": [["One value", "{count} values"], ["Ein Wert", "{count} Werte"]],
  "held.find": ["Find among the values", "In den Werten suchen"],
  "held.more": [
    "{count} more; search them, or download the list.",
    "{count} weitere; suchen Sie darin oder laden Sie die Liste herunter.",
  ],
  "held.download": ["Download the list", "Liste herunterladen"],
});
