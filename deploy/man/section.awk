# The section of a Markdown page whose heading begins with `heading`, as a page of its own; without `heading`, the whole page.
heading == "" { print; next }
/^```/ { code = !code }
!code && match($0, /^#+ /) {
    if (level && RLENGTH <= level) exit
    if (!level && index($0, heading) == RLENGTH + 1) {
        level = RLENGTH
        print "# " heading
        next
    }
}
level { print }
