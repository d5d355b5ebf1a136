# For the pages below /usr/share/doc/comity, which keep their links. There README.md and the protocol's pages stand beside INDEX.md.
/^!\[/d
s,\[\([^]]*\)\](\(\.\./\)*\(\.github/[^)]*\)),\1 (\3 in the source),g
s,](\(\.\./\|deploy/\)\(\(\.\./\)\{0\,1\}CHANGELOG\.md\),](\2,g
s,\[\([^]]*\)\](\(\.\./\)*\(\(tests\|node\)/[^)#]*\)[^)]*),\1 (\3 in the source),g
s,\(\(tests\|node\)/README\.md\) (\1 in,\1 (in,g
s,](\(\.\./\)\{0\,1\}\.\./\.\./\(gossip/\)\{0\,1\},](\1,g
s,\([[(]\)gossip/\([A-Z]*\.md\),\1\2,g
s,](\(\.\./gossip/\|\.\./deploy/manual/\|manual/\),](,g
s,deploy/manual/,,g
