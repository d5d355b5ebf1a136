// The sentences of matters, and the clauses in them, as the node writes them and in German; causes.js has the notation. The first
// row that fits counts. tests/rules/causes.py finds the node's formats that have no row here.

/** @type {[english: string, german: string][]} */
export const formats = [
  [
    "{} sent an urgent alert that nobody here has seen",
    "{1} hat einen dringenden Alarm gesendet, den hier noch niemand gesehen hat",
  ],
  ["{} sent an alert that nobody here has seen", "{1} hat einen Alarm gesendet, den hier noch niemand gesehen hat"],
  [
    "{} has a task for this agency, or a time of action, in the group {}",
    "{1} hat in der Gruppe {2} eine Aufgabe oder einen Einsatztermin für diese Behörde",
  ],
  ["{} asks for information ({*}) about {}", "{1} bittet um Auskunft ({2}) zu {3}"],
  [
    "no partner gets a hit on {} of the records of the listed case {}, because the rule {} refuses them for {}",
    "Auf {1} der Datensätze des gelisteten Vorgangs {2} erhält kein Partner einen Treffer, weil die Regel {3} sie für {4} sperrt",
  ],
  [
    "this agency's node {} runs an earlier release, which treats suspended partners and third countries as members. " +
      "Upgrade or stop it",
    "Auf dem Knoten {1} dieser Behörde läuft eine frühere Version, die ausgesetzte Partner und Drittstaaten wie " +
      "Mitglieder behandelt. Aktualisieren oder stoppen Sie ihn",
  ],
  [
    "{} had rights from the stolen node {}, and used `{}` at this node. That is NOT taken back: check it in the ledger",
    "{1} hatte Rechte vom gestohlenen Knoten {2} und hat an diesem Knoten `{3}` benutzt. Das ist NICHT zurückgenommen: " +
      "Prüfen Sie es im Protokoll",
  ],
  [
    "whoever has this node's web key can pose as any site to the browsers and tools that trust its web certificate. " +
      "Make a limited one, restart the node, and give it to them in place of the old one",
    "Wer den Web-Schlüssel dieses Knotens hat, kann sich gegenüber Browsern und Werkzeugen, die seinem Web-Zertifikat " +
      "vertrauen, als jede Website ausgeben. Erzeugen Sie ein beschränktes, starten Sie den Knoten neu und ersetzen Sie " +
      "dort das alte",
  ],
  [
    "the web certificate is not for {}, so tools that call the node by that name refuse it. Make a new one, restart " +
      "the node, and give it to them",
    "Das Web-Zertifikat gilt nicht für {1}; Werkzeuge, die den Knoten so aufrufen, lehnen es ab. Erzeugen Sie ein neues, " +
      "starten Sie den Knoten neu und geben Sie es ihnen",
  ],
  ["{} asks for information ({*})", "{1} bittet um Auskunft ({2})"],
  [
    "this agency's node {} has sent more facts than a day allows; revoke it if it may be stolen",
    "Der eigene Knoten {1} hat mehr Fakten gesendet, als an einem Tag erlaubt sind; widerrufen Sie ihn, falls er gestohlen " +
      "sein könnte",
  ],
  [
    "this agency's node {} runs an older release, and does not learn what the others sent or recalled",
    "Der eigene Knoten {1} läuft mit einer älteren Version und erfährt nicht, was die anderen gesendet oder zurückgerufen haben",
  ],
  [
    "this agency's node {} may not know what the others sent or recalled: that needs a direct link to it",
    "Der eigene Knoten {1} weiß vielleicht nicht, was die anderen gesendet oder zurückgerufen haben: Das braucht eine direkte " +
      "Verbindung",
  ],
  [
    "{} asks whether it may pass an object of this agency with the handling code {} on to {}",
    "{1} möchte ein Objekt dieser Behörde mit dem Handhabungscode {2} weitergeben, an {3}",
  ],
  [
    "{} has a case on {} subject{} of case {} too, unless it is chance: only name and year of birth agree",
    "{1} führt vielleicht ebenfalls einen Vorgang zu Personen des Vorgangs {4} (Treffer: {2}): Nur Name und Geburtsjahr passen",
  ],
  [
    "{} has a case on {} subject{} of case {} too",
    "{1} führt ebenfalls einen Vorgang zu Personen oder Werten des Vorgangs {4} (Treffer: {2})",
  ],
  ["1 object of {} has a value or person of the case {}", "Ein Objekt von {1} nennt einen Wert oder eine Person des Vorgangs {2}"],
  [
    "{} objects of {} have a value or person of the case {}",
    "{1} Objekte von {2} nennen einen Wert oder eine Person des Vorgangs {3}",
  ],
  [
    "{} has corrected an object that this agency passed on to {}. The correction could not follow, so the wrong version " +
      "was recalled there",
    "{1} hat ein Objekt berichtigt, das diese Behörde an {2} weitergab. Die Berichtigung durfte nicht folgen, daher wurde" +
      " die falsche Fassung dort zurückgerufen",
  ],
  [
    "{} has changed an object that this agency passed on to {}, which still has the earlier version",
    "{1} hat ein Objekt geändert, das diese Behörde an {2} weitergab; dort liegt noch die frühere Fassung",
  ],
  [
    "{} has corrected personal data: correct whatever this agency has copied or concluded from it",
    "{1} hat personenbezogene Daten berichtigt: Berichtigen Sie alles, was diese Behörde daraus übernommen oder gefolgert hat",
  ],
  [
    "this agency's node {} runs an older release, and gets no cases and own records until it is upgraded",
    "Der eigene Knoten {1} läuft mit einer älteren Version und erhält bis zur Aktualisierung keine Vorgänge und eigenen Einträge",
  ],
  [
    "this agency's node {} may lack changes to cases and own records: they need a direct link to it",
    "Dem eigenen Knoten {1} fehlen vielleicht Änderungen an Vorgängen und eigenen Einträgen: Sie brauchen eine direkte Verbindung",
  ],
  [
    "{} asks whether it may pass an object of this agency on to {}: {}",
    "{1} möchte ein Objekt dieser Behörde an {2} weitergeben: {3}",
  ],
  ["{} asks whether it may pass an object of this agency on to {}", "{1} möchte ein Objekt dieser Behörde an {2} weitergeben"],
  [
    "{} has not answered this agency's request for information in time",
    "{1} hat die Anfrage dieser Behörde nicht rechtzeitig beantwortet",
  ],
  [
    "{} has not received this agency's request for information in time",
    "{1} hat die Anfrage dieser Behörde nicht rechtzeitig erhalten",
  ],
  ["{} asks for \"{}\", which needs a second person", "{1} beantragt „{2}“; eine zweite Person muss zustimmen"],
  [
    "{} made this agency a member of the group {}: agree, or leave by `comity group leave {}`",
    "{1} hat diese Behörde in die Gruppe {2} aufgenommen: Stimmen Sie zu, oder treten Sie mit `comity group leave {3}` aus",
  ],
  ["{}, which {} reports, was seen here {*}", "{1}, gemeldet von {2}, wurde hier gesehen: {3}"],
  [
    "the list {} flags a value that {} published: it is quarantined from blocking exports",
    "Die Liste {1} beanstandet einen Wert von {2}: Er ist in Quarantäne und wird nicht gesperrt",
  ],
  [
    "{} published far more than ever before: {*} objects are quarantined from blocking exports",
    "{1} hat weit mehr als je zuvor veröffentlicht: {2} Objekte sind in Quarantäne und werden nicht gesperrt",
  ],
  [
    "many reports that {} published are known to be false: {*} objects are quarantined from blocking exports",
    "Viele Meldungen von {1} sind als falsch bekannt: {2} Objekte sind in Quarantäne und werden nicht gesperrt",
  ],
  [
    "{} of {} reports that {} published on one day are false{*}: {*} objects are quarantined from blocking exports",
    "{1} von {2} Meldungen, die {3} an einem Tag veröffentlichte, sind falsch{4}: {5} Objekte sind in Quarantäne",
  ],
  [
    "a part of the never-block list was skipped, and protects nothing until you correct it: {*}",
    "Ein Teil der Nie-sperren-Liste wurde übergangen und schützt nichts, bis Sie ihn berichtigen: {1}",
  ],
  [
    "{} ({}) used the code of an invitation and waits to be pinned",
    "{1} ({2}) hat eine Einladung eingelöst und wartet auf die Aufnahme",
  ],
  [
    "{} has a new node, {} at {}; nothing is sealed to it before somebody here confirms it. Ask them",
    "{1} hat einen neuen Knoten, {2} unter {3}; er erhält nichts, bevor ihn hier jemand bestätigt. Fragen Sie dort nach",
  ],
  ["{} has a new node, {} at {}", "{1} hat einen neuen Knoten, {2} unter {3}"],
  [
    "the agreement \"{}\" ends, and sharing under it is refused after that",
    "Die Vereinbarung „{1}“ läuft aus; danach wird auf ihrer Grundlage nichts mehr geteilt",
  ],
  ["the agreement \"{}\" waits for this agency's signature", "Die Vereinbarung „{1}“ wartet auf die Unterschrift dieser Behörde"],
  [
    "the agreement \"{}\" has ended, and sharing under it is refused until a new one is signed",
    "Die Vereinbarung „{1}“ ist ausgelaufen; bis eine neue unterschrieben ist, wird auf ihrer Grundlage nichts geteilt",
  ],
  [
    "the agreement \"{}\" has ended, and the group {} that belongs to it is still active: close it, or link it to another",
    "Die Vereinbarung „{1}“ ist ausgelaufen, ihre Gruppe {2} aber noch aktiv: Schließen Sie sie, oder ordnen Sie sie neu zu",
  ],
  [
    "this agency's change \"{*}\" lapsed, as another admin's came first: make it again, or leave it",
    "Die Änderung „{1}“ dieser Behörde ist verfallen, weil eine andere zuvorkam: Wiederholen Sie sie bei Bedarf",
  ],
  [
    "{} proposes to {*}, which waits for this agency's signature",
    "Ein Vorschlag von {1} wartet auf die Unterschrift dieser Behörde: {2}",
  ],
  [
    "earlier objects of the group {} wait for its new member {}: {*}",
    "Frühere Objekte der Gruppe {1} warten auf das neue Mitglied {2}: {3}",
  ],
  [
    "at least {} objects wait for {}, and nothing can be sealed to it now: {*}",
    "Mindestens {1} Objekte warten auf {2}; derzeit kann nichts dorthin verschlüsselt werden: {3}",
  ],
  [
    "{} objects wait for {}, and nothing can be sealed to it now: {*}",
    "{1} Objekte warten auf {2}; derzeit kann nichts dorthin verschlüsselt werden: {3}",
  ],
  ["{} is not linked: {*}", "{1} ist nicht verbunden: {2}"],
  ["{} is not linked", "{1} ist nicht verbunden"],
  [
    "{} has used {} % of its share of the disk, at whose end its new objects are not fetched. If it goes on growing, " +
      "raise {} in comity.yaml and restart this node",
    "{1} belegt {2} % des eigenen Speicherkontingents; danach werden neue Objekte nicht geholt. Wächst es weiter, erhöhen" +
      " Sie {3} in comity.yaml und starten Sie neu",
  ],
  [
    "{} has used up {*}. Ask its operators why, or raise {} in comity.yaml and restart this node",
    "{1} hat ein Kontingent verbraucht ({2}). Fragen Sie dort nach, oder erhöhen Sie {3} in comity.yaml und starten Sie neu",
  ],
  [
    "{} recalled blocks are not erased by all readers after a day",
    "{1} zurückgerufene Blöcke sind nach einem Tag noch nicht bei allen Empfängern gelöscht",
  ],
  ["{} payloads addressed to this node cannot be read", "{1} Sendungen an diesen Knoten sind nicht lesbar"],
  ["{} of {} hooks failed in their last run", "{1} von {2} Hooks sind beim letzten Lauf gescheitert"],
  [
    "the store is damaged: {*}. Answers that need that data fail. Check the disk, stop the node and repair it",
    "Der Speicher ist beschädigt: {1}. Abfragen, die diese Daten brauchen, scheitern. Prüfen Sie den Datenträger, halten Sie " +
      "den Knoten an und reparieren Sie ihn",
  ],
  [
    "key files or cards are damaged: {*}. Put sound copies in their place; a partner without its card receives nothing",
    "Schlüsseldateien oder Karten sind beschädigt: {1}. Ersetzen Sie sie durch heile Kopien; ein Partner ohne Karte erhält nichts",
  ],
  [
    "{} entries of this node's own log were lost, and it signs nothing until a peer has sent them back. If none has them, give " +
      "the node a new key",
    "{1} Einträge des eigenen Logs sind verloren. Der Knoten signiert nichts, bis ein anderer sie zurückgeschickt hat. Hat sie " +
      "keiner, geben Sie ihm einen neuen Schlüssel",
  ],
  [
    "a repair has kept the damaged store in store.damaged, in the node's directory. Nothing counts as erased while it is " +
      "there: remove it once the lost data is back or given up",
    "Eine Reparatur hat den beschädigten Speicher in store.damaged im Verzeichnis des Knotens aufbewahrt. Solange er dort " +
      "liegt, gilt nichts als gelöscht: Entfernen Sie ihn, sobald die verlorenen Daten zurück oder aufgegeben sind",
  ],
  ["only {} MiB are free on the store's file system: {*}", "Auf dem Datenträger des Speichers sind nur {1} MiB frei: {2}"],
  [
    "this node's clock may be wrong: {*}. Nothing expired is erased until the wrong clock is corrected, here or there",
    "Die Uhr dieses Knotens geht vielleicht falsch: {1}. Abgelaufenes wird erst gelöscht, wenn die falsche Uhr gestellt ist",
  ],
  [
    "by this node's clock, which is confirmed, a partner's clock is wrong: {*}. Tell them",
    "Nach der bestätigten Uhr dieses Knotens geht die Uhr eines Partners falsch: {1}. Geben Sie dort Bescheid",
  ],
  [
    "{*} objects that this node acknowledged are after the fork of its earlier log, and partners accept none of them",
    "{1} angenommene Objekte liegen hinter der Gabelung des früheren Logs; kein Partner nimmt sie an",
  ],
  [
    "the root keys of {} signed two chains that contradict each other: nothing is sealed to it. Compare its card with " +
      "that agency again",
    "Die Wurzelschlüssel von {1} haben zwei widersprüchliche Ketten signiert: Dorthin geht nichts. Vergleichen Sie die " +
      "Karte erneut",
  ],
  [
    "node {} of {} wrote two histories: nothing new from it is accepted until its agency revokes it. Call its operators",
    "Der Knoten {1} von {2} hat zwei Verläufe geschrieben: Bis zu seinem Widerruf wird nichts angenommen. Rufen Sie dort an",
  ],
  [
    "objects from before {} are not at this node: it was added later. Node {} of this agency has them, and so has a node " +
      "restored from its backup",
    "Objekte von vor {1} fehlen hier, da dieser Knoten später hinzukam. Der Knoten {2} hat sie, ebenso seine Sicherung",
  ],
  [
    "both root keys, {} and {}, are in or below this node's directory: whoever steals both keeps the agency for good. " +
      "Move them off this machine, to two media that are kept in two places. The node runs without them",
    "Beide Wurzelschlüssel, {1} und {2}, liegen im Verzeichnis dieses Knotens: Wer beide stiehlt, übernimmt die Behörde " +
      "für immer. Verwahren Sie sie auf zwei Datenträgern an zwei Orten. Der Knoten läuft ohne sie",
  ],
  [
    "the web certificate is not valid before {}, and tools refuse it until then: check the clock, or replace it and " +
      "restart the node",
    "Das Web-Zertifikat gilt erst ab {1}; bis dahin lehnen Werkzeuge es ab: Prüfen Sie die Uhr, oder ersetzen Sie es",
  ],
  [
    "the web certificate {*}, and tools refuse an expired one: replace it, and restart the node",
    "Das Web-Zertifikat {1}, und Werkzeuge lehnen ein abgelaufenes ab: Ersetzen Sie es, und starten Sie den Knoten neu",
  ],
  [
    "the node certificate {*}, and this node has not been able to renew it: that takes the current ops.key and a correct " +
      "clock. Partners refuse an expired certificate",
    "Das Knotenzertifikat {1} und ließ sich nicht erneuern: Dazu braucht es den aktuellen ops.key und eine richtige Uhr. " +
      "Partner lehnen ein abgelaufenes Zertifikat ab",
  ],
  [
    "the certificate of this agency's node {} {*}, and no node has renewed it. Renew it, or revoke the node if it is out " +
      "of service",
    "Das Zertifikat des eigenen Knotens {1} {2} und wurde nicht erneuert. Erneuern Sie es, oder widerrufen Sie den Knoten",
  ],
  [
    "this agency's node {} has no link to this one, and its last prekey is of {}: start it, or revoke it",
    "Der eigene Knoten {1} ist nicht verbunden, sein letzter Vorschlüssel ist vom {2}: Starten oder widerrufen Sie ihn",
  ],
  [
    "this node has no link, and is refused by {} node{} whose data it holds: it was revoked (a node is not told that), or" +
      " it is new to them, or they removed this agency. What it publishes reaches nobody. The agency's newest card, from " +
      "another of its nodes, shows a revocation",
    "Dieser Knoten hat keine Verbindung und wird von {1} Knoten abgewiesen: Er wurde widerrufen, ist dort unbekannt, oder" +
      " die Behörde wurde entfernt. Was er veröffentlicht, erreicht niemanden. Einen Widerruf zeigt die neueste Karte der " +
      "Behörde von einem anderen ihrer Knoten",
  ],
  [
    "this agency's node {} has not recalled {} object{} that another node recalled: partners may still have its copies; " +
      "it does so when it runs and is linked",
    "Der eigene Knoten {1} hat Objekte ({2}) noch nicht zurückgerufen, die ein anderer zurückrief: Partner haben " +
      "vielleicht noch Kopien. Er holt es nach, sobald er verbunden ist",
  ],
  [
    "this agency's node {} has not yet erased the data that `comity ledger erase` removed here ({} erasures): it does so " +
      "when it runs and is linked",
    "Der eigene Knoten {1} hat noch nicht gelöscht, was `comity ledger erase` hier entfernte ({2} Löschungen). Er holt es" +
      " nach, sobald er verbunden ist",
  ],
  [
    "some objects that this agency's lost node published have not been recovered: their readers are offline, run an " +
      "earlier version, or have not confirmed this node",
    "Einige Objekte des verlorenen Knotens sind nicht wiederhergestellt: Ihre Empfänger sind nicht erreichbar, nutzen " +
      "eine ältere Version oder haben diesen Knoten nicht bestätigt",
  ],
  [
    "this restored node lacks objects that a retired node of {} sent since the backup: ask that agency to publish them again",
    "Diesem wiederhergestellten Knoten fehlen Objekte, die ein stillgelegter Knoten von {1} seit der Sicherung gesendet hat." +
      " Bitten Sie diese Stelle, sie erneut zu veröffentlichen",
  ],
  [
    "this restored node may lack objects that a retired node of {} sent since the backup: no other node of that agency has" +
      " told it so far",
    "Diesem wiederhergestellten Knoten fehlen vielleicht Objekte, die ein stillgelegter Knoten von {1} seit der Sicherung" +
      " gesendet hat. Kein anderer Knoten dieser Stelle hat dazu bisher Auskunft gegeben",
  ],
  [
    "record {} of this agency's own trust chain was not made at this node: it {*}. If no colleague made it at another " +
      "node, somebody else has the agency's ops.key",
    "Eintrag {1} der eigenen Vertrauenskette entstand nicht an diesem Knoten ({2}). Stammt er nicht von Kollegen an einem" +
      " anderen Knoten, haben Fremde den ops.key der Behörde",
  ],
  [
    "the pre-shared key is missing at {}: {*} until the key is installed there",
    "Der vorab geteilte Schlüssel fehlt bei {1}. Bis er dort eingerichtet ist, gilt: {2}",
  ],
  [
    "the policy file requires a pre-shared key for {}, and this node has none: no object goes there",
    "Die Richtlinie verlangt für {1} einen vorab geteilten Schlüssel, der hier fehlt: Dorthin geht kein Objekt",
  ],
  [
    "ML-KEM does not protect what this agency publishes, because there is no ML-KEM key of {}: upgrade and start such a " +
      "node, or revoke it",
    "ML-KEM schützt nicht, was diese Behörde veröffentlicht, weil der Schlüssel von {1} fehlt: Aktualisieren und starten " +
      "Sie den Knoten, oder widerrufen Sie ihn",
  ],
  [
    "{*}, because this node's {} is missing at {}: upgrade such a node if it runs an earlier release, bring it the file " +
      "by other means than the mesh, and run the command there",
    "Die Datei {2} dieses Knotens fehlt bei {3}, daher gilt: {1}. Aktualisieren Sie den Knoten bei Bedarf, bringen Sie " +
      "ihm die Datei außerhalb des Netzes, und führen Sie dort den Befehl aus",
  ],
  [
    "node {} of this agency runs an earlier release, which does not know `{}`: it does not get this policy " +
      "file, and publishes under its old one until it is upgraded",
    "Der eigene Knoten {1} läuft mit einer Version ohne `{2}`: Er erhält diese Richtlinie nicht und " +
      "veröffentlicht bis zur Aktualisierung nach der alten",
  ],
  [
    "the pre-shared key with {} differs from theirs: it is not used",
    "Der vorab geteilte Schlüssel mit {1} weicht von dem dortigen ab und wird nicht benutzt",
  ],
  [
    "{} has a pre-shared key for this agency, and this node does not: it is not used",
    "{1} hat einen vorab geteilten Schlüssel für diese Behörde, der hier fehlt: Er wird nicht benutzt",
  ],
  [
    "{} lacks two_persons: [{}], which stays in force at this node until two persons end it. Until then, changes of this " +
      "file are not sent to the agency's other nodes",
    "In {1} fehlt two_persons: [{2}]. Es gilt hier weiter, bis zwei Personen es aufheben. So lange gehen Änderungen der " +
      "Datei nicht an die anderen Knoten der Behörde",
  ],
  [
    "{} {}: what the stolen node {} granted is suspended. Check it in `comity grant list`. {}` refuses it",
    "{1} {2}: Was der gestohlene Knoten {3} gewährte, ist ausgesetzt. Prüfen Sie es mit `comity grant list`. {4}` lehnt es ab",
  ],
  [
    "the stolen node {} may have a copy of this node's {} key, and can pose as this node to tools. {*}",
    "Der gestohlene Knoten {1} hat vielleicht den Schlüssel „{2}“ und kann sich vor Werkzeugen als dieser Knoten ausgeben. {3}",
  ],
  [
    "the stolen node {} may have the pre-shared key with {}. Replace it, then acknowledge this matter",
    "Der gestohlene Knoten {1} hat vielleicht den vorab geteilten Schlüssel mit {2}. Ersetzen Sie ihn, und bestätigen Sie dann",
  ],
  [
    "the stolen node {} may have the pre-shared key of the nodes of {}. Replace it, then acknowledge this matter",
    "Der gestohlene Knoten {1} hat vielleicht den Schlüssel der Knoten von {2}. Ersetzen Sie ihn, und bestätigen Sie dann",
  ],
  [
    "the stolen node {} may have the secrets of users' one-time codes. Run `comity user reset NAME` for each user " +
      "who has codes, then acknowledge this matter",
    "Der gestohlene Knoten {1} hat vielleicht die Geheimnisse der Einmalcodes. Führen Sie `comity user reset NAME` für jedes " +
      "Konto mit Codes aus, und bestätigen Sie dann",
  ],
  [
    "the stolen node {} may have the client secret of single sign-on. Replace it at the provider and in the file " +
      "that sso.yaml names, and restart this node",
    "Der gestohlene Knoten {1} hat vielleicht das Client-Geheimnis für Single Sign-on. Ersetzen Sie es beim Anbieter und in " +
      "der Datei, die sso.yaml nennt, und starten Sie diesen Knoten neu",
  ],
  [
    "this agency's node {} has not suspended the grants of the stolen node {}. If it runs an earlier release, it still " +
      "sends objects to suspended partners, and may have tokens, clients and users from the thief: check them there, and " +
      "upgrade or stop it",
    "Der eigene Knoten {1} hat nicht ausgesetzt, was der gestohlene Knoten {2} gewährte. Mit einer älteren Version sendet" +
      " er weiter an ausgesetzte Partner und hat vielleicht Token, Clients und Konten des Diebs: Prüfen Sie sie dort, und " +
      "aktualisieren oder stoppen Sie ihn",
  ],
  [
    "the policy file pinned {} before the theft of node {} was known. It is NOT suspended, because this node has no " +
      "record that the thief planted its introducer or the rule: check the partner, then use `comity trust remove` or " +
      "`comity trust accept`",
    "Die Richtlinie nahm {1} auf, bevor der Diebstahl des Knotens {2} bekannt war. Das ist NICHT ausgesetzt, da nichts " +
      "auf den Dieb hinweist: Prüfen Sie den Partner, und nutzen Sie dann `comity trust remove` oder `comity trust accept`",
  ],
  [
    "{} grant{} (the latest: {} {}) came from this agency's node {}, which may only have passed on what the stolen node " +
      "{} granted. This is NOT suspended: check each grant of that node, and remove those that nobody wanted",
    "Freigaben ({1}, zuletzt: {3} {4}) kamen vom eigenen Knoten {5}, der vielleicht nur weitergab, was der gestohlene " +
      "Knoten {6} gewährte. Sie sind NICHT ausgesetzt: Prüfen Sie jede, und entfernen Sie die ungewollten",
  ],
  ["{} introduces {}: {}", "{1} stellt {2} vor: {3}"],
  ["{} introduces {}", "{1} stellt {2} vor"],
  ["{} introduce {}", "{1} stellen {2} vor"],
  ["on {} days from {*} to {*}, {*}", "an {1} Tagen vom {2} bis zum {3}, {4}"],
  ["on {*}, {*}", "am {1}, {2}"],
  ["once", "einmal"],
  ["a few times", "wenige Male"],
  ["several times", "mehrmals"],
  ["more than ten times", "mehr als zehnmal"],
  ["a few dozen times", "einige Dutzend Male"],
  ["a few hundred times", "einige hundert Male"],
  ["a few thousand times", "einige tausend Male"],
  ["tens of thousands of times", "zehntausende Male"],
  ["hundreds of thousands of times", "hunderttausende Male"],
  ["some", "einige"],
  ["at least {}", "mindestens {1}"],
  ["ends in {} days", "läuft in {1} Tagen ab"],
  ["ended on {}", "ist am {1} abgelaufen"],
  ["publications are refused, and payloads wait", "Veröffentlichungen werden abgelehnt, und Sendungen warten"],
  ["free some space, or publications will be refused", "Schaffen Sie Platz, sonst werden Veröffentlichungen abgelehnt"],
  ["no object goes to that agency", "An diese Behörde geht kein Objekt"],
  ["it protects no object for that agency", "Er schützt kein Objekt für diese Behörde"],
  [
    "no object goes to partners that require a pre-shared key",
    "An Partner, die einen vorab geteilten Schlüssel verlangen, geht kein Objekt",
  ],
  ["pre-shared keys protect nothing", "Vorab geteilte Schlüssel schützen nichts"],
  ["a key that the policy file requires is missing", "Ein Schlüssel, den die Richtlinie verlangt, fehlt"],
  [
    "its daily allowance of entries: its new objects and its recalls arrive slowly",
    "Einträge je Tag; neue Objekte und Rückrufe kommen langsam",
  ],
  [
    "its daily allowance of processor time: its new objects and its recalls arrive slowly",
    "Rechenzeit je Tag; neue Objekte und Rückrufe kommen langsam",
  ],
  ["its share of the disk: its new objects are not fetched", "Speicherplatz; neue Objekte werden nicht geholt"],
  [
    "{} partners have reported their time since the start, which is too few",
    "Seit dem Start haben erst {1} Partner ihre Zeit gemeldet",
  ],
  ["it is {*}, by the clocks of {} of {} partners", "Abweichung nach den Uhren von {2} der {3} Partner: {1}"],
  ["the link ended {} s ago: {*}", "Die Verbindung endete vor {1} s: {2}"],
  ["it connected, and the link ended in the handshake: {*}", "Die Verbindung endete beim Handschlag: {1}"],
  ["{}: being dialled, without an answer so far", "{1} wird angewählt und antwortet bisher nicht"],
  ["its agency revoked it", "Seine Behörde hat den Knoten widerrufen"],
  ["historical-information", "frühere Erkenntnisse"],
  ["related-samples", "verwandte Proben"],
  ["complementary-validation", "Bestätigung"],
  ["target-information", "Angaben zum Ziel"],
  ["detection-signature", "Erkennungsregel"],
  ["abuse-contact", "Missbrauchskontakt"],
  ["more-information", "weitere Angaben"],
  ["subscriber", "Bestandsdaten"],
  ["record-check", "Aktenabgleich"],
  ["context", "Kontext"],
  ["sample", "Probe"],
  ["vehicle", "Fahrzeug"],
  ["document", "Dokument"],
  ["location", "Aufenthalt"],
  ["wanted", "Fahndung"],
  ["missing", "Vermisstenfall"],
  ["{} January", "{1}. Januar"],
  ["{} February", "{1}. Februar"],
  ["{} March", "{1}. März"],
  ["{} April", "{1}. April"],
  ["{} May", "{1}. Mai"],
  ["{} June", "{1}. Juni"],
  ["{} July", "{1}. Juli"],
  ["{} August", "{1}. August"],
  ["{} September", "{1}. September"],
  ["{} October", "{1}. Oktober"],
  ["{} November", "{1}. November"],
  ["{} December", "{1}. Dezember"],
];
