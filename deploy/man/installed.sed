# The names of this tree's pages as manual pages. A link keeps its text, and names its page unless that is a neighbour in one folder.
/^!\[/d
s/\[\([^]]*\.md\)\]([^)]*)/\1/g
s/\[\([^]]*\)\](\(\.\.\/\)*\(README\|INDEX\|tests\/[^)]*\)\.md\(#[^)]*\)\{0,1\})/\1/g
s/\[\([^]]*\)\](\(\.\.\/\)*\([A-Z]*\.md\|[a-z]*\/[A-Za-z0-9.-]*\.md\)\(#[^)]*\)\{0,1\})/\1 (\3)/g
s/\[\([^]]*\)\]([^)]*\.md\(#[^)]*\)\{0,1\})/\1/g
s,\([a-z./]*/\)\{0\,1\}PROMISES\.md,comity-promises(7),g
s,\([a-z./]*/\)\{0\,1\}\(console\|discussions\)/[a-z-]*\.md,comity-console(7),g
s,\([a-z./]*/\)\{0\,1\}\(guide\|upgrades\)/\([a-z0-9.-]*\)\.md,the page \2/\3 in /usr/share/doc/comity,g
s,\([a-z./]*/\)\{0\,1\}PROTOCOL\.md,comity-protocol(7),g
s,\([a-z./]*/\)\{0\,1\}POLICY\.md,comity-policy(5),g
s,\([a-z./]*/\)\{0\,1\}LEDGER\.md,comity-ledger(5),g
s,\([a-z./]*/\)\{0\,1\}FILTER\.md,comity-filter(7),g
s,\([a-z./]*/\)\{0\,1\}LIVE\.md,comity-live(7),g
s,\([a-z./]*/\)\{0\,1\}EVENTS\.md,comity-operations(8),g
s,\([a-z./]*/\)\{0\,1\}CONCEPTS\.md,comity-promises(7),g
s,\([a-z./]*/\)\{0\,1\}concepts/[a-z-]*\.md,comity-promises(7),g
s,\([a-z./]*/\)\{0\,1\}MONITOR\.md,comity-operations(8),g
s,\([a-z./]*/\)\{0\,1\}monitor/[a-z-]*\.md,comity-operations(8),g
s,\([a-z./]*/\)\{0\,1\}INSTALL\.md,comity-install(7),g
s,\([a-z./]*/\)\{0\,1\}oneway/[a-z-]*\.md,comity-oneway(7),g
s,\([a-z./]*/\)\{0\,1\}install/[a-z-]*\.md,comity-install(7),g
s,\([a-z./]*/\)\{0\,1\}PUBLISH\.md,comity-publishing(7),g
s,\([a-z./]*/\)\{0\,1\}publish/[a-z-]*\.md,comity-publishing(7),g
s,\([a-z./]*/\)\{0\,1\}SEARCH\.md,comity-searching(7),g
s,\([a-z./]*/\)\{0\,1\}\(search\|logs\)/[a-z-]*\.md,comity-searching(7),g
s,\([a-z./]*/\)\{0\,1\}misp/[a-z-]*\.md,comity-misp(7),g
s,\([a-z./]*/\)\{0\,1\}victims/[a-z-]*\.md,comity-victims(7),g
s,\([a-z./]*/\)\{0\,1\}\(casework\|hits\)/[a-z-]*\.md,comity-police(7),g
s,\([a-z./]*/\)\{0\,1\}GROUPS\.md,comity-groups(7),g
s,\([a-z./]*/\)\{0\,1\}groups/[a-z-]*\.md,comity-groups(7),g
s,\([a-z./]*/\)\{0\,1\}tools/hooks\.md,comity-hooks(5),g
s,\([a-z./]*/\)\{0\,1\}tools/[a-z-]*\.md,comity-tools(7),g
s,\([a-z./]*/\)\{0\,1\}TOOLS\.md,comity-tools(7),g
s,\([a-z./]*/\)\{0\,1\}KEYS\.md,comity-keys(7),g
s,\([a-z./]*/\)\{0\,1\}keys/[a-z-]*\.md,comity-keys(7),g
s,\([a-z./]*/\)\{0\,1\}INCIDENTS\.md,comity-incidents(7),g
s,\([a-z./]*/\)\{0\,1\}incidents/[a-z-]*\.md,comity-incidents(7),g
s,\([a-z./]*/\)\{0\,1\}LAW\.md,comity-law(7),g
s,\([a-z./]*/\)\{0\,1\}law/[a-z-]*\.md,comity-law(7),g
s,\([a-z./]*/\)\{0\,1\}\(UPGRADES\|CHANGELOG\)\.md,the page \2 in /usr/share/doc/comity,g
s,\([a-z./]*/\)\{0\,1\}SECURITY\.md,the threat model in /usr/share/doc/comity,g
