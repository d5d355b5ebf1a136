// The words that the agency's pages share, in English and German.
import { words } from "./words.js";

words({
  "agency.denied": ["The node refuses this: {text}", "Der Knoten lehnt das ab: {text}"],
  "agency.groups": ["Groups", "Gruppen"],
  "agency.groups.all": ["all", "alle"],
  "agency.groups.none": ["none", "keine"],
  "agency.groups.others": ["some that are not yours", "auch solche, die nicht Ihre sind"],
  "agency.name.note": ["Letters, digits, dot, dash and underscore.", "Buchstaben, Ziffern, Punkt, Binde- und Unterstrich."],
  "agency.actions": ["Actions", "Aktionen"],
  "agency.remove": ["Remove", "Entfernen"],
  "agency.no.end": ["no end", "unbefristet"],
  "agency.role": ["Role", "Rolle"],
  "agency.rights": ["May", "Darf"],
  "agency.rights.none": ["only read", "nur lesen"],
  "agency.right.records": ["see own records", "eigene Akten sehen"],
  "agency.right.share": ["share and recall", "teilen und zurückrufen"],
  "agency.right.requests": ["ask and answer", "anfragen und antworten"],
  "agency.right.decide": ["decide matters", "Vorgänge entscheiden"],
  "agency.right.evidence": ["export evidence", "Beweise exportieren"],
  "agency.right.groups": ["manage groups", "Gruppen verwalten"],
  "agency.right.pin": ["invite partners", "Partner einladen"],
  "agency.right.accounts": ["manage users and tools", "Konten und Werkzeuge verwalten"],
  "agency.right.confirm": ["confirm as second person", "als zweite Person bestätigen"],
  "agency.right.cases": ["keep cases", "Vorgänge führen"],
  "agency.right.hold": ["place legal holds", "gerichtlich sichern"],
  "agency.right.pass-on": ["pass partners' objects on", "Objekte von Partnern weitergeben"],
});
