# Names of this tree's files as they are called where Comity is installed: for manual pages and for what stands below /usr/share/doc/comity.
/^!\[/d
s/\[\([^]]*\)\]([^)]*\.md)/\1/g
s,\([a-z./]*/\)\{0\,1\}PROTOCOL\.md,comity-protocol(7),g
s,\([a-z./]*/\)\{0\,1\}POLICY\.md,comity-policy(5),g
s,\([a-z./]*/\)\{0\,1\}AGREEMENTS\.md,comity-agreement(5),g
s,\([a-z./]*/\)\{0\,1\}ORIGIN\.md,comity-origin(7),g
s,\([a-z./]*/\)\{0\,1\}LEDGER\.md,comity-ledger(5),g
s,\([a-z./]*/\)\{0\,1\}EVIDENCE\.md,comity-evidence(5),g
s,\([a-z./]*/\)\{0\,1\}FILTER\.md,comity-filter(7),g
s,\([a-z./]*/\)\{0\,1\}CSV\.md,comity-csv(5),g
s,\([a-z./]*/\)\{0\,1\}LIVE\.md,comity-live(7),g
s,\([a-z./]*/\)\{0\,1\}response-teams\.md,comity-taxii(7),g
s,\([a-z./]*/\)\{0\,1\}HOOKS\.md,comity-hooks(5),g
s,\([a-z./]*/\)\{0\,1\}CONSOLE\.md,comity-console(7),g
s,\([a-z./]*/\)\{0\,1\}MISP\.md,comity-misp(7),g
s,\([a-z./]*/\)\{0\,1\}COMMANDS\.md,comity(1),g
s,\([a-z./]*/\)\{0\,1\}PROMISES\.md,comity-promises(7),g
s,\([a-z./]*/\)\{0\,1\}OPERATIONS\.md,comity-operations(8),g
s,\([a-z./]*/\)\{0\,1\}BACKUP\.md,comity-backup(8),g
s,\([a-z./]*/\)\{0\,1\}PKCS11\.md,comity-pkcs11(7),g
s,\([a-z./]*/\)\{0\,1\}LINKS\.md,comity-links(7),g
s,\([a-z./]*/\)\{0\,1\}RECIPIENTS\.md,comity-recipients(7),g
s,\([a-z./]*/\)\{0\,1\}UPGRADES\.md,the page UPGRADES in /usr/share/doc/comity,g
s,\([a-z./]*/\)\{0\,1\}SECURITY\.md,the threat model in /usr/share/doc/comity,g
s,deploy/manual/\([A-Z]*\.md\),/usr/share/doc/comity/\1,g
s,deploy/examples/\([a-z-]*\.\(yaml\|txt\)\.example\),/usr/share/doc/comity/examples/\1,g
s,deploy/demo/sample\.json,/usr/share/doc/comity/examples/sample.json,g
s,deploy/examples/\(clients\|prometheus\),/usr/share/doc/comity/examples/\1,g
s,deploy/\(examples/\)\{0\,1\}\(policies\|audit\),/usr/share/doc/comity/\2,g
