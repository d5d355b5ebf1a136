// The words of users.js, in English and German.
import { words } from "./words.js";

words({
  "users.add": ["Add a user", "Konto anlegen"],
  "users.add.go": ["Add and make a link", "Anlegen und Link erzeugen"],
  "users.rights": [
    "Rights (of these, a reader can only see own records)",
    "Rechte (wer nur liest, kann davon nur eigene Einträge sehen)",
  ],
  "users.role.reader": ["objects", "Objekte"],
  "users.role.analyst": ["also matters, partners and groups", "auch Vorgänge, Partner und Gruppen"],
  "users.role.officer": ["also the ledger", "auch das Protokoll"],
  "users.role.operator": ["the same as an officer", "dasselbe, mit dem Protokoll"],
  "users.groups.note": ["Names with commas, * for all, or empty.", "Namen mit Kommas, * für alle oder leer."],
  "users.provided": [
    "Role, label and groups of this account come from single sign-on.",
    "Rolle, Stufe und Gruppen dieses Kontos kommen vom Single Sign-on.",
  ],
  "users.link.of": ["Link for {name}", "Link für {name}"],
  "users.link.note": [
    "Hand it over privately. It works once, within three days, and is not shown again.",
    "Geben Sie ihn vertraulich weiter. Er gilt einmal, drei Tage lang, und wird nicht wieder gezeigt.",
  ],
  "users.change": ["Change", "Ändern"],
  "users.change.title": ["Change {name}", "{name} ändern"],
  "users.save": ["Save", "Speichern"],
  "users.changed": ["{name} is changed, with immediate effect.", "{name} ist mit sofortiger Wirkung geändert."],
  "users.access": ["Reset login", "Zugang"],
  "users.access.title": ["The login of {name}", "Der Zugang von {name}"],
  "users.access.go": ["Carry out", "Ausführen"],
  "users.way.link": [
    "Forgotten passphrase: make a link. One-time codes stay.",
    "Passphrase vergessen: Link erzeugen. Die Einmalcodes bleiben.",
  ],
  "users.way.reset": [
    "Lost device: take away passphrase, codes and sessions now, and make a link.",
    "Gerät verloren: Passphrase, Codes und Sitzungen sofort entziehen und Link erzeugen.",
  ],
  "users.way.end": ["Log out everywhere on this node.", "Überall an diesem Knoten abmelden."],
  "users.remove.title": ["Remove {name}?", "{name} entfernen?"],
  "users.remove.note": [
    "The account and its sessions end at all of the agency's nodes. The ledger keeps what it did.",
    "Das Konto und seine Sitzungen enden an allen Knoten der Behörde. Das Protokoll behält, was es getan hat.",
  ],
  "users.remove.provided": [
    "The account loses its rights. To keep the person out, also take them out of the provider's group.",
    "Das Konto verliert seine Rechte. Um die Person auszusperren, nehmen Sie sie auch beim Anmeldedienst aus der Gruppe.",
  ],
  "users.beyond": ["has more rights than you", "hat mehr Rechte als Sie"],
  "users.online": ["logged in", "angemeldet"],
  "users.invited": ["link not used yet", "Link noch unbenutzt"],
  "users.locked": ["cannot log in", "kein Zugang"],
  "users.ERR_EXISTS": ["There is a user of this name already.", "Ein Konto mit diesem Namen gibt es schon."],
  "users.ERR_NOT_FOUND": ["This user does not exist any more.", "Dieses Konto gibt es nicht mehr."],
  "users.ERR_FORMAT": [
    "A name, also a group's, has only letters, digits, dot, dash and underscore. At most 16 groups can be named.",
    "Namen, auch die von Gruppen, haben nur Buchstaben, Ziffern, Punkt, Binde- und Unterstrich. Es gehen höchstens 16 Gruppen.",
  ],
});
