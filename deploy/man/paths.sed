# The paths of this tree's examples and tools, as they are where Comity is installed.
s,deploy/examples/\([a-z-]*\.\(yaml\|txt\)\.example\),/usr/share/doc/comity/examples/\1,g
s,deploy/examples/sink,/usr/share/doc/comity-sink/examples,g
s,deploy/demo/\(sample\.json\|practice\.sh\),/usr/share/doc/comity/examples/\1,g
s,deploy/examples/\(clients\|prometheus\|containers\),/usr/share/doc/comity/examples/\1,g
s,deploy/\(examples/\)\{0\,1\}\(policies\|audit\),/usr/share/doc/comity/\2,g
