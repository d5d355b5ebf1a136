// The German sentence of each matter, by the id that the node gives to matter_cause (node/control/matter.h); causes.js has the
// notation. tests/rules/causes.py compares the ids with the node's source.

/** @type {Record<string, string>} */
export const sentences = {
  "act.waits": "{1:by} beantragt „{2:settle.act}{3}{4}“; eine zweite Person muss zustimmen",
  "agreement.ended":
    "Die Vereinbarung „{1}“ ist ausgelaufen; bis eine neue unterschrieben ist, wird auf ihrer Grundlage nichts geteilt",
  "agreement.ended.group":
    "Die Vereinbarung „{1}“ ist ausgelaufen, ihre Gruppe {2} aber noch aktiv: Schließen Sie sie, oder ordnen Sie sie neu zu",
  "agreement.ends": "Die Vereinbarung „{1}“ läuft aus; danach wird auf ihrer Grundlage nichts mehr geteilt",
  "agreement.to-sign": "Die Vereinbarung „{1}“ wartet auf die Unterschrift dieser Behörde",
  "alert.task": "{1} hat in der Gruppe {2} eine Aufgabe oder einen Einsatztermin für diese Behörde",
  "alert.unseen": "{1} hat einen Alarm gesendet, den hier noch niemand gesehen hat",
  "alert.urgent": "{1} hat einen dringenden Alarm gesendet, den hier noch niemand gesehen hat",
  "alert.without-record":
    "Ein Alarm dieser Behörde nennt einen Personendatensatz, der nicht veröffentlicht oder beendet ist; keine Abfrage " +
    "findet ihn. Veröffentlichen Sie den Datensatz, oder rufen Sie den Alarm zurück",
  "allowance.disk":
    "{1} hat ein Kontingent verbraucht (Speicherplatz; neue Objekte werden nicht geholt). Fragen Sie dort nach, oder erhöhen " +
    "Sie {3} in comity.yaml und starten Sie neu",
  "allowance.entries":
    "{1} hat ein Kontingent verbraucht (Einträge je Tag; neue Objekte und Rückrufe kommen langsam). Fragen Sie dort nach, " +
    "oder erhöhen Sie {3} in comity.yaml und starten Sie neu",
  "allowance.room":
    "{1} belegt {2} % des eigenen Speicherkontingents; danach werden neue Objekte nicht geholt. Wächst es weiter, erhöhen Sie" +
    " {3} in comity.yaml und starten Sie neu",
  "allowance.work":
    "{1} hat ein Kontingent verbraucht (Rechenzeit je Tag; neue Objekte und Rückrufe kommen langsam). Fragen Sie dort nach, " +
    "oder erhöhen Sie {3} in comity.yaml und starten Sie neu",
  "backup.absent": "Es wird nicht gesichert: Der Ordner {1} existiert nicht. Hängen Sie ihn ein, oder legen Sie ihn an",
  "backup.damaged":
    "Es wird nicht gesichert, weil Dateien dieses Knotens beschädigt sind: {1}. Die letzte gute Sicherung bleibt",
  "backup.denied":
    "Es wird nicht gesichert: Der Knoten darf nicht in {1} schreiben. Übergeben Sie den Ordner dem Benutzer des Knotens. " +
    "Der Dienst braucht zudem ein Drop-in mit ReadWritePaths=, außer für /var/backups/comity",
  "backup.failed": "Die Sicherung nach {1} ist fehlgeschlagen: {2}",
  "backup.foreign":
    "Es wird nicht gesichert: In {1} liegt eine spätere Sicherung dieses Knotens, als er kennt. Sein Verzeichnis wurde " +
    "kopiert oder zurückgesetzt. Läuft keine Kopie, bewahrt `comity backup --init` jene Sicherung auf und sichert weiter",
  "backup.full": "Es wird nicht gesichert: {1} ist voll. Dort muss Platz für den Speicher und seine Änderungen sein",
  "backup.hangs": "Es wird nicht gesichert: {1} antwortet nicht, oder ein anderes Programm hält die Sperre",
  "backup.kept":
    "Die Sicherung vom {1} (UTC) wird neben der neuesten aufbewahrt (insgesamt {2}), nach einem Schaden, einer Reparatur " +
    "oder einem neuen Speicherformat. Sie enthält noch, was seither gelöscht wurde: Verwerfen Sie sie, sobald der Knoten in " +
    "Ordnung ist",
  "backup.none":
    "Dieser Knoten hat keine Sicherung: Mit seiner Festplatte gingen Fälle, Protokoll und Einstellungen für immer verloren. " +
    "Setzen Sie backup.folder in comity.yaml und starten Sie den Knoten neu, oder setzen Sie backup.other_means",
  "backup.old":
    "Die letzte Sicherung dieses Knotens ist vom {1}. Setzen Sie backup.folder in comity.yaml und starten Sie den Knoten " +
    "neu, dann sichert er sich selbst; oder setzen Sie backup.other_means",
  "backup.retired":
    "Im Sicherungsordner liegen Sicherungen widerrufener Knoten ({1}). Sie enthalten, was seither gelöscht wurde: Verwerfen " +
    "Sie sie, wenn Sie deren Protokoll nicht brauchen",
  "backup.same-disk":
    "Der Sicherungsordner {1} liegt auf der Festplatte des Knotens und ginge mit ihr verloren. Nennen Sie einen Ordner auf " +
    "einer anderen Platte oder Maschine, oder archivieren Sie diesen dort",
  "backup.unmounted":
    "Es wird nicht gesichert: {1} sieht aus wie ein leerer Einhängepunkt. Hängen Sie den Ordner ein. Ist er eingehängt und " +
    "neu oder geleert, bestätigen Sie das mit `comity backup --init`",
  "case.ends":
    "Der Vorgang {1} wird am {2} mit seinen Datensätzen gelöscht. Wird er noch gebraucht, setzt „comity case open“ mit " +
    "--retain-until ein späteres Datum",
  "case.met": "{1} Objekte von {3} nennen einen Wert oder eine Person des Vorgangs {5}",
  "case.met.one": "Ein Objekt von {3} nennt einen Wert oder eine Person des Vorgangs {5}",
  "certificate.own.ended":
    "Das Knotenzertifikat ist abgelaufen und ließ sich nicht erneuern: Dazu braucht es den aktuellen ops.key und eine " +
    "richtige Uhr. Partner lehnen ein abgelaufenes Zertifikat ab",
  "certificate.own.ends":
    "Das Knotenzertifikat läuft bald ab und ließ sich nicht erneuern: Dazu braucht es den aktuellen ops.key und eine richtige" +
    " Uhr. Partner lehnen ein abgelaufenes Zertifikat ab",
  "certificate.sibling.ended":
    "Das Zertifikat des eigenen Knotens {1} ist abgelaufen und wurde nicht erneuert. Erneuern Sie es, oder widerrufen Sie den" +
    " Knoten",
  "certificate.sibling.ends":
    "Das Zertifikat des eigenen Knotens {1} läuft bald ab und wurde nicht erneuert. Erneuern Sie es, oder widerrufen Sie den " +
    "Knoten",
  "certificate.web.early":
    "Das Web-Zertifikat gilt erst ab {1}; bis dahin lehnen Werkzeuge es ab: Prüfen Sie die Uhr, oder ersetzen Sie es",
  "certificate.web.ended":
    "Das Web-Zertifikat ist abgelaufen, und Werkzeuge lehnen ein abgelaufenes ab: Ersetzen Sie es, und starten Sie den Knoten" +
    " neu",
  "certificate.web.ends":
    "Das Web-Zertifikat läuft bald ab, und Werkzeuge lehnen ein abgelaufenes ab: Ersetzen Sie es, und starten Sie den Knoten " +
    "neu",
  "certificate.web.name":
    "Das Web-Zertifikat gilt nicht für {1}; Werkzeuge, die den Knoten so aufrufen, lehnen es ab. Erzeugen Sie ein neues, " +
    "starten Sie den Knoten neu und geben Sie es ihnen",
  "certificate.web.unlimited":
    "Wer den Web-Schlüssel dieses Knotens hat, kann sich gegenüber Browsern und Werkzeugen, die seinem Web-Zertifikat " +
    "vertrauen, als jede Website ausgeben. Erzeugen Sie ein beschränktes, starten Sie den Knoten neu und ersetzen Sie dort " +
    "das alte",
  "clock.apart":
    "Die Uhr dieses Knotens geht vielleicht falsch: Sie weicht von den Uhren von {2} der {3} Partner ab. Abgelaufenes wird " +
    "erst gelöscht, wenn die falsche Uhr gestellt ist",
  "clock.partners": "Nach der bestätigten Uhr dieses Knotens geht die Uhr eines Partners falsch: {1:en}. Geben Sie dort Bescheid",
  "clock.unconfirmed":
    "Die Uhr dieses Knotens geht vielleicht falsch: Seit dem Start haben erst {3} Partner ihre Zeit gemeldet. Abgelaufenes " +
    "wird erst gelöscht, wenn die falsche Uhr gestellt ist",
  "correction.changed": "{1} hat ein Objekt geändert, das diese Behörde an {2} weitergab; dort liegt noch die frühere Fassung",
  "correction.left":
    "Ein Alarm oder eine Aufgabe dieser Behörde nennt noch Daten, die im Datensatz der Person berichtigt wurden. " +
    "Berichtigen Sie auch dort, oder rufen Sie zurück",
  "correction.personal":
    "{1} hat personenbezogene Daten berichtigt: Berichtigen Sie alles, was diese Behörde daraus übernommen oder gefolgert hat",
  "correction.recalled":
    "{1} hat ein Objekt berichtigt, das diese Behörde an {2} weitergab. Die Berichtigung durfte nicht folgen, daher wurde die" +
    " falsche Fassung dort zurückgerufen",
  "correction.waits":
    "{1} hat ein Objekt berichtigt, das diese Behörde an {2} weitergab. Die Berichtigung durfte nicht folgen, und die falsche" +
    " Fassung kann dort bleiben, bis der Knoten, der sie weitergab, wieder läuft oder widerrufen ist",
  "damage.files":
    "Schlüsseldateien oder Karten sind beschädigt: {1}. Ersetzen Sie sie durch heile Kopien; ein Partner ohne Karte erhält " +
    "nichts",
  "damage.kept":
    "Eine Reparatur hat den beschädigten Speicher in store.damaged im Verzeichnis des Knotens aufbewahrt. Solange er dort " +
    "liegt, gilt nichts als gelöscht: Entfernen Sie ihn, sobald die verlorenen Daten zurück oder aufgegeben sind",
  "damage.lost":
    "Bis zu {1} Objekte, die bei einer Reparatur verloren gingen, fehlen noch, von {2}. Der Knoten hat sie angefordert. " +
    "Kommen sie nicht zurück, lassen Sie sie erneut veröffentlichen, oder stellen Sie eine Sicherung wieder her. Wer diese " +
    "Aufgabe bestätigt, gibt sie auf",
  "damage.own-log":
    "{1} Einträge des eigenen Logs sind verloren. Der Knoten signiert nichts, bis ein anderer sie zurückgeschickt hat. Hat " +
    "sie keiner, geben Sie ihm einen neuen Schlüssel",
  "damage.store":
    "Der Speicher ist beschädigt: {1:en}. Abfragen, die diese Daten brauchen, scheitern. Prüfen Sie den Datenträger, halten " +
    "Sie den Knoten an und reparieren Sie ihn",
  "delivery.history": "Frühere Objekte der Gruppe {1} warten auf das neue Mitglied {2}: {3:en}",
  "delivery.unreadable": "{1} Sendungen an diesen Knoten sind nicht lesbar",
  "delivery.waits": "{2} Objekte warten auf {3}; derzeit kann nichts dorthin verschlüsselt werden: {4:en}",
  "delivery.waits.least": "Mindestens {2} Objekte warten auf {3}; derzeit kann nichts dorthin verschlüsselt werden: {4:en}",
  "disk.full": "Auf dem Datenträger des Speichers sind nur {1} MiB frei: Veröffentlichungen werden abgelehnt, und Sendungen warten",
  "disk.low":
    "Auf dem Datenträger des Speichers sind nur {1} MiB frei: Schaffen Sie Platz, sonst werden Veröffentlichungen abgelehnt",
  "follow.expelled":
    "Die Gruppe {1} hat {2} entfernt: hier ausgesetzt und nicht mehr in den Sperrlisten. " +
    "Entfernen Sie den Partner, oder behalten Sie ihn mit `comity trust accept`",
  "follow.expelled.many":
    "Die Gruppe {1} hat an einem Tag mehr als {2} Mitglieder entfernt: {3}. Sie sind ausgesetzt, aber ihre Werte " +
    "sperren weiter, bis eine Person zustimmt. `comity trust accept` behält eines",
  "follow.many":
    "Die Gruppe {1} hat an einem Tag mehr als {2} Mitglieder aufgenommen. Diese warten auf eine Person: {3}",
  "follow.no-card":
    "Für {1} aus der Gruppe {2} kam keine Karte. Die Leitung sendet die Karten, sobald auch sie der Gruppe folgt",
  "follow.over":
    "Diese Behörde folgt der Gruppe {1}, die beendet ist oder sie nicht mehr als Mitglied führt. Die Partner bleiben, " +
    "Ausschlüsse kommen nicht mehr an. Nehmen Sie die Partner an, die bleiben sollen, und folgen Sie dann nicht mehr",
  "follow.refused":
    "Die Gruppe {1} führt {2} mit dem Fingerabdruck {3}; das kann nur eine Person annehmen: {4:en}",
  "follow.sibling":
    "Die Gruppe {1} nimmt hier niemanden auf, bis der eigene Knoten {2} verbunden ist und diese Version hat. " +
    "Eine ältere setzt ausgeschlossene Mitglieder nicht aus",
  "follow.stays":
    "Die Gruppe {1} hat {2} entfernt. Diese Behörde hat den Partner selbst aufgenommen: Er bleibt und erhält, " +
    "was an alle oder an seinen Namen geht",
  "follow.unlisted":
    "Ausgesetzt, weil nur eine Gruppe sie aufnahm und keine gefolgte Gruppe sie führt: {1}. " +
    "Folgen Sie der Gruppe wieder, nehmen Sie sie an, oder entfernen Sie sie",
  "group.left-out":
    "Die eigene Richtlinie hat {1} von einer Veröffentlichung ausgenommen, die die anderen erhielten [{2}]: {3:en}",
  "group.newcomer":
    "Eine Veröffentlichung an {1}{2} wird unter {3} jetzt ganz abgelehnt, weil die eigene Richtlinie {4} ausschließt. " +
    "Lassen Sie diese Behörde dort zu, oder nehmen Sie sie in --to aus",
  "group.rows":
    "Die Mitgliederliste von {1} hat {2} ihrer {3} Zeilen belegt, und frühere Mitglieder behalten ihre. " +
    "Gründen Sie die Nachfolgerin, bevor sie voll ist",
  "group.unpinned":
    "Hier entfernt, aber noch in der Gruppe {1}, deren andere Mitglieder weiter senden: {2}",
  "group.joined": "{1} hat diese Behörde in die Gruppe {2} aufgenommen: Stimmen Sie zu, oder treten Sie aus",
  "group.lapsed": "Die Änderung „{1:en}“ dieser Behörde ist verfallen, weil eine andere zuvorkam: Wiederholen Sie sie bei Bedarf",
  "group.to-sign": "Ein Vorschlag von {1} wartet auf die Unterschrift dieser Behörde: {2:en}",
  "group.unconfirmed":
    "An die Gruppe {1} geht nichts, weil die letzten Änderungen ihrer Mitglieder mit einem Knoten verloren gingen: " +
    "Wiederholen Sie sie mit `comity group remove` und `add`, dann `comity group confirm`",
  "held.errors": "Viele Meldungen von {3} sind als falsch bekannt. Objekte in Quarantäne, die nicht gesperrt werden: {4}",
  "held.errors.least":
    "Viele Meldungen von {3} sind als falsch bekannt. Objekte in Quarantäne, die nicht gesperrt werden: mindestens {4}",
  "held.flagged": "Die Liste {1} beanstandet {2}, gemeldet von {3}: Der Wert ist in Quarantäne und wird nicht gesperrt",
  "held.jump": "{3} hat weit mehr als je zuvor veröffentlicht. Objekte in Quarantäne, die nicht gesperrt werden: {4}",
  "held.jump.least":
    "{3} hat weit mehr als je zuvor veröffentlicht. Objekte in Quarantäne, die nicht gesperrt werden: mindestens {4}",
  "hit.found": "{1} führt ebenfalls einen Vorgang zu Personen oder Werten des Vorgangs {4} (Treffer: {2})",
  "hit.keyless":
    "Der Treffer-Abgleich kann in {1} Datensätzen des gelisteten Vorgangs {2} einen Namen oder eine Nummer nicht vergleichen: " +
    "Geburtsdatum oder Land fehlt",
  "hit.perhaps":
    "{1} führt vielleicht ebenfalls einen Vorgang zu Personen des Vorgangs {4} (Treffer: {2}): Nur Name und Geburtsjahr " +
    "passen",
  "hit.refused":
    "Auf {1} der Datensätze des gelisteten Vorgangs {2} erhält kein Partner einen Treffer, weil die Regel {3} sie für {4} " +
    "sperrt",
  "hold.earlier":
    "Die Anordnung „{1}“ wurde unter einer früheren Version eingetragen und sichert nichts, was seither kam. Gilt sie für " +
    "eine ganze Gruppe, einen Vorgang oder einen Filter, machen Sie daraus eine fortlaufende Sicherung",
  "hold.failed": "Die fortlaufende Sicherung {1} konnte nicht alles sichern, was sie umfasst: {2:en}",
  "hold.older-node":
    "Ein Knoten dieser Behörde läuft vielleicht mit einer früheren Version und sichert dann nichts unter {1}. " +
    "Aktualisieren Sie ihn",
  "hold.over":
    "Die Sicherungsfrist, für die {1} gesetzt wurde, ist vorbei, und kein Herausgabeersuchen ist offen. Heben Sie sie " +
    "auf, wenn keine andere Anordnung sie braucht",
  "fetch.failing": "Die Liste {1} ließ sich {2}-mal hintereinander nicht abrufen; ihre Werte bleiben, wie sie waren",
  "hooks.failed": "{1} von {2} Hooks sind beim letzten Lauf gescheitert",
  "log.forked": "{1} angenommene Objekte liegen hinter der Gabelung des früheren Logs; kein Partner nimmt sie an",
  "log.forked.some": "Einige angenommene Objekte liegen hinter der Gabelung des früheren Logs; kein Partner nimmt sie an",
  "never-block.skipped": "Ein Teil der Nie-sperren-Liste wurde übergangen und schützt nichts, bis Sie ihn berichtigen: {1:en}",
  "node.added-later":
    "Objekte von vor {1} fehlen hier, da dieser Knoten später hinzukam. Der Knoten {2} hat sie, ebenso seine Sicherung",
  "node.refused":
    "Dieser Knoten hat keine Verbindung und wird von {1} Knoten abgewiesen: Er wurde widerrufen, ist dort unbekannt, oder die" +
    " Behörde wurde entfernt. Was er veröffentlicht, erreicht niemanden. Einen Widerruf zeigt die neueste Karte der Behörde " +
    "von einem anderen ihrer Knoten",
  "node.silent":
    "Der eigene Knoten {1} ist nicht verbunden, sein letzter Vorschlüssel ist vom {2}: Starten oder widerrufen Sie ihn",
  "permission.asked": "{1} möchte ein Objekt dieser Behörde an {4} weitergeben{5}{6}",
  "permission.coded": "{1} möchte ein Objekt dieser Behörde mit dem Handhabungscode {3} an {4} weitergeben{5}{6}",
  "policy.two-persons":
    "In der Richtlinie fehlt two_persons: [{1}]. Es gilt hier weiter, bis zwei Personen es aufheben. So lange gehen " +
    "Änderungen der Datei nicht an die anderen Knoten der Behörde",
  "preshared.differs": "Der vorab geteilte Schlüssel mit {1} weicht von dem dortigen ab und wird nicht benutzt",
  "preshared.missing":
    "Der vorab geteilte Schlüssel fehlt bei {1}. Bis er dort eingerichtet ist, gilt: Er schützt kein Objekt für diese Behörde",
  "preshared.missing.required":
    "Der vorab geteilte Schlüssel fehlt bei {1}. Bis er dort eingerichtet ist, gilt: An diese Behörde geht kein Objekt",
  "preshared.required": "Die Richtlinie verlangt für {1} einen vorab geteilten Schlüssel, der hier fehlt: Dorthin geht kein Objekt",
  "preshared.secret":
    "Die Datei agency.secret dieses Knotens fehlt bei {2}, daher gilt: Vorab geteilte Schlüssel schützen nichts. " +
    "Aktualisieren Sie den Knoten bei Bedarf, bringen Sie ihm die Datei außerhalb des Netzes, und führen Sie dort den Befehl " +
    "aus",
  "preshared.secret.required":
    "Die Datei agency.secret dieses Knotens fehlt bei {2}, daher gilt: An Partner, die einen vorab geteilten Schlüssel " +
    "verlangen, geht kein Objekt. Aktualisieren Sie den Knoten bei Bedarf, bringen Sie ihm die Datei außerhalb des Netzes, " +
    "und führen Sie dort den Befehl aus",
  "preshared.theirs-only": "{1} hat einen vorab geteilten Schlüssel für diese Behörde, der hier fehlt: Er wird nicht benutzt",
  "recall.unerased": "{1} zurückgerufene Blöcke sind nach einem Tag noch nicht bei allen Empfängern gelöscht",
  "request.about": "{1} bittet um Auskunft ({2:request.kind}) zu {4}",
  "request.asked": "{1} bittet um Auskunft ({2:request.kind})",
  "request.cut-short":
    "Eine Anfrage zwischen dieser Behörde und {1} wird am {2} gelöscht, vor ihrer verlängerten Frist. Ihre Aufbewahrung " +
    "wurde nicht verlängert; es braucht eine neue Anfrage",
  "request.preserve.ends":
    "{1} sichert Daten nur bis zum {2}. Ersuchen Sie um Herausgabe (--kind production --follows) oder um mehr Zeit " +
    "(„comity request extend“), oder nehmen Sie das Ersuchen zurück",
  "request.preserve.longer": "{1} bittet, Daten bis zum {2} weiter zu sichern",
  "request.unanswered": "{1} hat die Anfrage dieser Behörde nicht rechtzeitig beantwortet",
  "request.unreceived": "{1} hat die Anfrage dieser Behörde nicht rechtzeitig erhalten",
  "restored.access":
    "Wiederhergestellt aus der Sicherung vom {1} (UTC). Zugang haben: Token {2}; Benutzer {3}; Live-Clients {4}; Partner " +
    "{5}. Wiederholen Sie, was Sie seither entzogen haben, und bestätigen Sie dann diese Aufgabe",
  "restored.card":
    "Dieser wiederhergestellte Knoten kann sich bei {1} nicht selbst vorstellen. Senden Sie dorthin new.card, für `comity " +
    "trust update new.card`",
  "restored.held-back":
    "Dieser wiederhergestellte Knoten sendet keine Objekte, bis Knoten {1} mitteilt, was sich seit der Sicherung geändert " +
    "hat. Starten Sie jenen Knoten, oder widerrufen Sie ihn, falls er verloren ist",
  "restored.lacks":
    "Diesem wiederhergestellten Knoten fehlen Objekte, die ein stillgelegter Knoten von {1} seit der Sicherung gesendet hat. " +
    "Bitten Sie diese Stelle, sie erneut zu veröffentlichen",
  "restored.lost-node":
    "Einige Objekte des verlorenen Knotens sind nicht wiederhergestellt: Ihre Empfänger sind nicht erreichbar, nutzen eine " +
    "ältere Version oder haben diesen Knoten nicht bestätigt",
  "restored.may-lack":
    "Diesem wiederhergestellten Knoten fehlen vielleicht Objekte, die ein stillgelegter Knoten von {1} seit der Sicherung " +
    "gesendet hat. Kein anderer Knoten dieser Stelle hat dazu bisher Auskunft gegeben",
  "restored.outdated":
    "Knoten oder Schlüssel dieser Behörde haben sich seit der Sicherung geändert, wie {1} weiß; daher lässt niemand diesen " +
    "Knoten zu. Halten Sie ihn an, verschieben Sie sein Verzeichnis nach OLD, und stellen Sie mit der neueren Karte wieder " +
    "her, die er gespeichert hat",
  "restored.revoke": "Der alte Knoten {1} ist nicht widerrufen, und kein Partner steht mehr aus: Widerrufen Sie ihn",
  "restored.revoke-later":
    "Der alte Knoten {1} ist nicht widerrufen. Noch nicht erreicht: {2}. Dort können seine letzten Rückrufe liegen, die ein " +
    "Widerruf verbergen würde; warten Sie also. Wurde seine Festplatte gestohlen, widerrufen Sie ihn sofort, mit --stolen",
  "restored.unanswered":
    "Diesem wiederhergestellten Knoten fehlen vielleicht Objekte und neuere Versionen von {1}, bis deren Knoten {2} läuft und " +
    "diesen Knoten bestätigt hat",
  "rules.held-back":
    "Seit dem Upgrade gilt trust_rules nicht mehr für Suricata-Regeln, die verwerfen, abweisen oder ein Flowbit löschen. " +
    "Einige bisher exportierte warten nun: Geben Sie sie frei, oder lehnen Sie sie ab",
  "sealing.no-ml-kem":
    "ML-KEM schützt nicht, was diese Behörde veröffentlicht, weil der Schlüssel von {1} fehlt: Aktualisieren und starten Sie " +
    "den Knoten, oder widerrufen Sie ihn",
  "seen.day": "{1}, gemeldet von {2}, wurde hier gesehen: am {4:day}, {7:often}",
  "seen.days": "{1}, gemeldet von {2}, wurde hier gesehen: an {6} Tagen vom {4:day} bis zum {5:day}, {7:often}",
  "sibling.cases.older":
    "Der eigene Knoten {1} läuft mit einer älteren Version und erhält bis zur Aktualisierung keine Vorgänge und eigenen " +
    "Einträge",
  "sibling.cases.unlinked":
    "Dem eigenen Knoten {1} fehlen vielleicht Änderungen an Vorgängen und eigenen Einträgen: Sie brauchen eine direkte " +
    "Verbindung",
  "sibling.erasure":
    "Der eigene Knoten {1} hat noch nicht gelöscht, was `comity ledger erase` hier entfernte ({2} Löschungen). Er holt es " +
    "nach, sobald er verbunden ist",
  "sibling.flood":
    "Der eigene Knoten {1} hat mehr Fakten gesendet, als an einem Tag erlaubt sind; widerrufen Sie ihn, falls er gestohlen " +
    "sein könnte",
  "sibling.memory.older":
    "Der eigene Knoten {1} läuft mit einer älteren Version und erfährt nicht, was die anderen gesendet oder zurückgerufen " +
    "haben",
  "sibling.memory.unlinked":
    "Der eigene Knoten {1} weiß vielleicht nicht, was die anderen gesendet oder zurückgerufen haben: Das braucht eine direkte" +
    " Verbindung",
  "sibling.policy":
    "Der eigene Knoten {1} läuft mit einer Version ohne `{2}`: Er erhält diese Richtlinie nicht und veröffentlicht bis zur " +
    "Aktualisierung nach der alten",
  "edition.refused": "Die Liste {1} bleibt bei ihrer letzten Ausgabe, denn eine spätere wurde nicht übernommen: {2:en}",
  "sibling.kept":
    "Der eigene Knoten {1} läuft mit einer älteren Version und erhält nichts, was mit --to self gespeichert wird: " +
    "Aktualisieren Sie ihn und veröffentlichen Sie diese Dateien erneut",
  "sibling.recall":
    "Der eigene Knoten {1} hat Objekte ({2}) noch nicht zurückgerufen, die ein anderer zurückrief: Partner haben vielleicht " +
    "noch Kopien. Er holt es nach, sobald er verbunden ist. Ist er verloren, widerrufen Sie ihn",
  "sibling.recall-older":
    "Der eigene Knoten {1} hat Objekte ({2}) noch nicht zurückgerufen, die ein anderer zurückrief: Partner haben vielleicht " +
    "noch Kopien. Seine frühere Programmversion kann eine ältere Fassung nicht allein zurückrufen: Aktualisieren Sie ihn. " +
    "Ist er verloren, widerrufen Sie ihn",
  "sibling.standings":
    "Auf dem Knoten {1} dieser Behörde läuft eine frühere Version, die ausgesetzte Partner und Drittstaaten wie Mitglieder " +
    "behandelt. Aktualisieren oder stoppen Sie ihn",
  "task.overdue": "Die Aufgabe für {1} in der Gruppe {2} ist überfällig",
  "task.overdue.any": "Eine Aufgabe in der Gruppe {1} ist überfällig",
  "task.overdue.own": "Die Aufgabe, die {1} dieser Behörde in der Gruppe {2} gestellt hat, ist überfällig",
  "theft.codes":
    "Der gestohlene Knoten {1} hat vielleicht die Geheimnisse der Einmalcodes. Führen Sie `comity user reset NAME` für jedes " +
    "Konto mit Codes aus, und bestätigen Sie dann",
  "theft.decisions":
    "Freigaben von Regeln und zurückgehaltenen Werten am gestohlenen Knoten {1} sind ausgesetzt. Seine übrigen " +
    "Entscheidungen, etwa Sicherungen und Rückrufe, und solche ohne Herkunft, etwa Vereinbarungen, sind es NICHT: Prüfen " +
    "Sie sie, und quittieren Sie dann",
  "theft.key.live":
    "Der gestohlene Knoten {1} hat vielleicht den Schlüssel des Live-Feeds und kann sich vor Werkzeugen als dieser Knoten " +
    "ausgeben. Löschen Sie live.key, starten Sie den Knoten neu, und geben Sie den Clients den neuen öffentlichen Schlüssel",
  "theft.key.web":
    "Der gestohlene Knoten {1} hat vielleicht den Web-Schlüssel und kann sich vor Werkzeugen als dieser Knoten ausgeben. " +
    "Löschen Sie web.key und web.crt, starten Sie den Knoten neu, und geben Sie den Werkzeugen das neue Zertifikat",
  "theft.passed-on":
    "Freigaben ({1}, zuletzt: {3} {4}) kamen vom eigenen Knoten {5}, der vielleicht nur weitergab, was der gestohlene Knoten " +
    "{6} gewährte. Sie sind NICHT ausgesetzt: Prüfen Sie jede, und entfernen Sie die ungewollten",
  "theft.pinned":
    "Die Richtlinie nahm {1} auf, bevor der Diebstahl des Knotens {2} bekannt war. Das ist NICHT ausgesetzt, da nichts auf " +
    "den Dieb hinweist: Prüfen Sie den Partner, und nutzen Sie dann `comity trust remove` oder `comity trust accept`",
  "theft.preshared":
    "Der gestohlene Knoten {1} hat vielleicht den vorab geteilten Schlüssel mit {3}. Ersetzen Sie ihn, und bestätigen Sie " +
    "dann",
  "theft.preshared.own":
    "Der gestohlene Knoten {1} hat vielleicht den Schlüssel der Knoten von {3}. Ersetzen Sie ihn, und bestätigen Sie dann",
  "theft.sibling":
    "Der eigene Knoten {1} hat nicht ausgesetzt, was der gestohlene Knoten {2} gewährte. Mit einer älteren Version sendet er " +
    "weiter an ausgesetzte Partner und hat vielleicht Token, Clients und Konten des Diebs: Prüfen Sie sie dort, und " +
    "aktualisieren oder stoppen Sie ihn",
  "theft.sso":
    "Der gestohlene Knoten {1} hat vielleicht das Client-Geheimnis für Single Sign-on. Ersetzen Sie es beim Anbieter und in " +
    "der Datei, die sso.yaml nennt, und starten Sie diesen Knoten neu",
  "theft.suspended":
    "{1} {2}: Was der gestohlene Knoten {3} gewährte, ist ausgesetzt. Prüfen Sie es mit `comity grant list`. Lehnen Sie es" +
    " mit {4}{5}` ab, oder bestätigen Sie es",
  "theft.used":
    "{1} hatte Rechte vom gestohlenen Knoten {2} und hat an diesem Knoten `{3}` benutzt. Das ist NICHT zurückgenommen: Prüfen" +
    " Sie es im Protokoll",
  "trust.foreign-record":
    "Eintrag {1} der eigenen Vertrauenskette entstand nicht an diesem Knoten ({2:en}). Stammt er nicht von Kollegen an einem " +
    "anderen Knoten, haben Fremde den ops.key der Behörde",
  "trust.introduced": "{3} wird vorgestellt, von {1}",
  "trust.introduced.named":
    "{1} würde als {2} aufgenommen, doch die Richtlinie nennt diesen Namen. Prüfen Sie den Fingerabdruck: Jede Behörde " +
    "wählt ihren Namen selbst",
  "trust.introduced.note": "{3} wird vorgestellt, von {1}: {5}",
  "trust.introduced.namesake":
    "{1} stellt {2} mit dem Fingerabdruck {3} vor; diesen Namen haben oder hatten hier andere Schlüssel. " +
    "Wurde die Behörde neu gegründet, dann zuerst `comity trust remove {4}`",
  "trust.invited": "{1} ({2}) hat eine Einladung eingelöst und wartet auf die Aufnahme",
  "trust.new-node": "{1} hat einen neuen Knoten, {2} unter {3}",
  "trust.new-node.waits":
    "{1} hat einen neuen Knoten, {2} unter {3}; er erhält nichts, bevor ihn hier jemand bestätigt. Fragen Sie dort nach",
  "trust.root-keys-here":
    "Beide Wurzelschlüssel liegen im Verzeichnis dieses Knotens: Wer beide stiehlt, übernimmt die Behörde für immer. " +
    "Verwahren Sie sie auf zwei Datenträgern an zwei Orten. Der Knoten läuft ohne sie",
  "trust.two-chains":
    "Die Wurzelschlüssel von {1} haben zwei widersprüchliche Ketten signiert: Dorthin geht nichts. Vergleichen Sie die Karte " +
    "erneut",
  "trust.two-histories":
    "Der Knoten {1} von {2} hat zwei Verläufe geschrieben: Bis zu seinem Widerruf wird nichts angenommen. Rufen Sie dort an",
};

/** How often a value was seen, by the steps of observed_often. */
export const often = [
  "einmal",
  "wenige Male",
  "mehrmals",
  "mehr als zehnmal",
  "einige Dutzend Male",
  "einige hundert Male",
  "einige tausend Male",
  "zehntausende Male",
  "hunderttausende Male",
];
