# Manual pages, installation and packages, for the Makefile.
.PHONY: install install-sink uninstall uninstall-sink deb deb-sink html image image-check release

VERSION := $(shell sed -n 's/^.define COMITY_VERSION "\(.*\)"/\1/p' node/base/version.h)
# What is made of one commit is the same everywhere: its time stands for all times in it.
SOURCE_DATE_EPOCH := $(or $(SOURCE_DATE_EPOCH),$(shell git log -1 --format=%ct 2>/dev/null),$(shell stat -c %Y node/base/version.h))
MANUALS = $(wildcard deploy/man/* deploy/manual/*.md deploy/manual/*/*.md gossip/*.md) deploy/examples/comity.yaml.example

$(B)/man/made: $(B)/comity $(MANUALS)
	$(Q)sh deploy/man/build.sh $(B)/comity $(@D) $(SOURCE_DATE_EPOCH)
	@touch $@

# The manual as pages for a browser. `make install` installs them if they were built, and the package always has them.
html: $(B)/html/comity-manual.js
$(B)/html/comity-manual.js: $(B)/comity $(MANUALS) README.md deploy/CHANGELOG.md $(wildcard deploy/manual/*.png deploy/manual/*/*.png deploy/api/*.json deploy/html/*.*)
	@echo "  HTML $(@D)"
	$(Q)SOURCE_DATE_EPOCH=$(SOURCE_DATE_EPOCH) COMITY_PROGRAM=$(abspath $<) \
	    /usr/bin/python3 -B -m mkdocs build --strict -f deploy/html/mkdocs.yml -d $(abspath $(@D))

# Below PREFIX; the service's own folders follow it, as systemd reads /usr/local/lib, too. ZSHDIR is where zsh looks for completions.
SHARE  = $(DESTDIR)$(PREFIX)/share
LIB    = $(DESTDIR)$(PREFIX)/lib
DOC    = $(SHARE)/doc/comity
ZSHDIR = $(PREFIX)/share/zsh/site-functions
# Pages that are also installed beside the files that they explain. These copies name other pages, and do not link them.
POLICY_PAGES = deploy/manual/POLICY.md
AUDIT_PAGES  = gossip/LEDGER.md
# A text whose paths are those of the installation: from, to, more of sed.
put = install -D -m 0644 /dev/null $(2) && sed $(3) -e 's,/usr/share/doc/comity,$(PREFIX)/share/doc/comity,g' $(1) >$(2)
NAMED  = -f deploy/man/installed.sed -f deploy/man/paths.sed
LINKED = -f deploy/man/linked.sed -f deploy/man/paths.sed
SINK_PAGE = $(B)/man/comity-sink.8
install: all $(if $(wildcard $(B)/html/comity-manual.js),html)
	install -D -m 0755 $(B)/comity $(DESTDIR)$(PREFIX)/bin/comity
	install -D -m 0644 -t $(SHARE)/comity-lists node/neverblock/shared-front-ends.txt
	install -D -m 0755 deploy/package/comity-setup $(DESTDIR)$(PREFIX)/sbin/comity-setup
	for page in $(B)/man/*.[0-9]; do [ $$page != $(SINK_PAGE) ] || continue; \
	    $(call put,$$page,$(SHARE)/man/man$${page##*.}/$${page##*/},) || exit 1; done
	install -D -m 0644 deploy/package/completion/comity.bash $(SHARE)/bash-completion/completions/comity
	install -D -m 0644 deploy/package/completion/comity.zsh $(DESTDIR)$(ZSHDIR)/_comity
	install -D -m 0644 deploy/package/completion/comity.fish $(SHARE)/fish/vendor_completions.d/comity.fish
	install -d $(LIB)/systemd/system
	for unit in $(wildcard deploy/package/systemd/*.service deploy/package/systemd/*.path); do \
	    sed 's,/usr/bin/comity,$(PREFIX)/bin/comity,' $$unit >$(LIB)/systemd/system/$${unit##*/} && \
	    chmod 0644 $(LIB)/systemd/system/$${unit##*/} || exit 1; done
	install -D -m 0644 deploy/package/systemd/comity.sysusers $(LIB)/sysusers.d/comity.conf
	install -D -m 0644 deploy/package/systemd/comity.tmpfiles $(LIB)/tmpfiles.d/comity.conf
	for page in README.md deploy/CHANGELOG.md $(wildcard gossip/*.md) $(wildcard deploy/manual/*.md); do \
	    $(call put,$$page,$(DOC)/$${page##*/},$(LINKED)) || exit 1; done
	for page in $(wildcard deploy/manual/*/*.md); do \
	    $(call put,$$page,$(DOC)/$${page#deploy/manual/},$(LINKED)) || exit 1; done
	for page in $(POLICY_PAGES) $(wildcard deploy/examples/policies/*); do \
	    $(call put,$$page,$(DOC)/policies/$${page##*/},$(NAMED)) || exit 1; done
	for page in $(AUDIT_PAGES) $(wildcard deploy/audit/*.py); do \
	    $(call put,$$page,$(DOC)/audit/$${page##*/},$(NAMED)) || exit 1; done
	[ ! -d $(B)/html ] || (cd $(B) && find html -type f) | while read -r file; do install -D -m 0644 $(B)/$$file $(DOC)/$$file || exit 1; done
	sh deploy/package/sbom.sh $(B)/comity $(VERSION) $(SOURCE_DATE_EPOCH) >$(DOC)/comity.cdx.json && chmod 0644 $(DOC)/comity.cdx.json
	install -D -m 0644 -t $(DOC)/examples $(wildcard deploy/examples/*.example) deploy/demo/sample.json deploy/demo/practice.sh \
	    deploy/package/front_ends.py
	for folder in deploy/examples/prometheus deploy/examples/clients deploy/examples/containers; do \
	    install -D -m 0644 -t $(DOC)/examples/$${folder##*/} $$folder/* || exit 1; done

install-sink uninstall-sink: DOC = $(SHARE)/doc/comity-sink
install-sink: sink
	install -D -m 0755 $(B)/comity-sink $(DESTDIR)$(PREFIX)/bin/comity-sink
	$(call put,$(SINK_PAGE),$(SHARE)/man/man8/comity-sink.8,)
	$(call put,deploy/package/sink/comity-sink@.service,$(LIB)/systemd/system/comity-sink@.service,-e 's|/usr/bin/|$(PREFIX)/bin/|')
	install -D -m 0644 deploy/package/sink/comity-sink.sysusers $(LIB)/sysusers.d/comity-sink.conf
	install -D -m 0644 -t $(DOC)/examples $(wildcard deploy/examples/sink/*)
	sh deploy/package/sbom.sh $(B)/comity-sink $(VERSION) $(SOURCE_DATE_EPOCH) >$(DOC)/comity-sink.cdx.json && chmod 0644 $(DOC)/*.json

# Removes what `make install` or `make install-sink` installs, by installing into a scratch folder. Keys, store, settings and the user stay.
uninstall-sink: sink
uninstall uninstall-sink: all
	rm -rf $(B)/installed && $(MAKE) --no-print-directory $(@:un%=%) DESTDIR=$(B)/installed >/dev/null
	find $(B)/installed -type f -printf '$(DESTDIR)/%P\0' | xargs -0 rm -f
	rm -rf $(B)/installed
	[ ! -d $(DOC) ] || find $(DOC) -depth -type d -empty -delete
	[ ! -d $(SHARE)/comity-lists ] || rmdir --ignore-fail-on-non-empty $(SHARE)/comity-lists

# DEBDIR/comity_VERSION~DISTRIBUTION_ARCHITECTURE.deb, for the distribution that it is made on. Unless MAINTAINER names somebody, it is this
# machine's administrator who answers for the package.
DEBDIR     = $(B)/deb
MAINTAINER ?= Local build <root@localhost>
deb-sink: sink
deb: html
deb deb-sink: all
	$(Q)SOURCE_DATE_EPOCH=$(SOURCE_DATE_EPOCH) MAKE="$(MAKE_COMMAND)" sh deploy/package/debian/build.sh $(DEBDIR) $(VERSION) "$(MAINTAINER)" $(@:deb%=comity%)

# The container image, as an OCI archive in $(B)/image; and one run of it, which needs root.
image: deb
	$(Q)rm -rf $(B)/image
	$(Q)SOURCE_DATE_EPOCH=$(SOURCE_DATE_EPOCH) sh deploy/package/image.sh $(DEBDIR)/comity_$(VERSION)~*.deb $(VERSION) $(B)/image
image-check: image
	$(Q)tests/tools/image_check.py $(B)/image/*.tar comity:$(VERSION)

# All that a maintainer uploads, in $(B)/release. The Makefile has checked KEY and MAINTAINER.
release: all sink html
	$(Q)SOURCE_DATE_EPOCH=$(SOURCE_DATE_EPOCH) MAKE="$(MAKE_COMMAND)" sh deploy/package/release/release.sh $(B) $(VERSION) "$(KEY)"
