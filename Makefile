# Comity. make, make check, make check-all, make demo, make bench, make install, make deb, make image, make release; CC, AR, CFLAGS, PREFIX and DESTDIR are the packager's.
#   make sink, make install-sink and make deb-sink do the same for comity-sink.
#   SAN=1 builds the same under AddressSanitizer and UndefinedBehaviorSanitizer in a folder of its own.

# All processors, unless -j says otherwise, on the command line or in the environment, or another make started this one.
ifeq ($(MAKELEVEL)$(filter -j% --jobs% --jobserver%,$(MAKEFLAGS) $(shell echo "$$MAKEFLAGS")),0)
MAKEFLAGS += -j$(shell nproc)
endif
# Without make's own rules: trying them for two thousand files takes longer than finding that nothing changed.
MAKEFLAGS += --no-builtin-rules

PREFIX  ?= /usr/local
SAN     ?=
# Line numbers, for traces and profiles. DEBUG_INFO=-g gives the same code with variables and types for a debugger, and takes longer to compile and link.
DEBUG_INFO ?= -g1
# Unit and world tests are not optimised: that would take longer than they run. Under sanitizers, only the code that the simulator repeats
# millions of times gets more than -Og.
IN_TESTS = $(filter $(B)/tests/unit/% $(B)/tests/world/% $(B)/tests/apps/%,$@)
CFLAGS  ?= $(if $(IN_TESTS),-O0,$(if $(SAN),$(if $(filter $(B)/node/% $(B)/tests/e2e/%,$@),-Og,-O1),-O2)) $(DEBUG_INFO)
# V=1 shows the commands.
Q := $(if $(V),,@)

# The code is C23, for GCC 16. Debian 12 and 13 have no such package, so where `cc` is older, their clang 22 builds it.
CLANG = clang-22
COMPILER = $(shell echo '__clang_major__ __GNUC__' | $(CC) -E -P - 2>/dev/null | awk '$$1 + 0 >= 22 { print "clang" } $$2 >= 16 { print "gcc" }')
ifeq ($(origin CC),default)
CC := $(if $(COMPILER),cc,$(CLANG))
endif

# Debian packages: what the program links, and what building and testing need. tests/README.md says why each.
PACKAGES_BUILD = $(filter $(CLANG),$(CC)) binutils make pkg-config libc6-dev libzmq3-dev libczmq-dev libsodium-dev libmsgpack-dev librocksdb-dev libzstd-dev \
                 libyajl-dev libyaml-dev libidn2-dev libpsl-dev publicsuffix libgnutls28-dev libp11-kit-dev nettle-dev libmicrohttpd-dev zlib1g-dev libseccomp-dev libsystemd-dev libqrencode-dev libpcre2-dev libunistring-dev \
                 liblzma-dev libbz2-dev libxxhash-dev libminizip-dev libexpat1-dev libgmime-3.0-dev libssl-dev libcurl4-gnutls-dev \
                 libxml2-dev libarchive-dev libqpdf-dev libyara-dev uuid-dev libmaxminddb-dev tzdata poppler-utils zopfli
# comity-sink links these as well; the node does not.
PACKAGES_SINK  = libnats-dev
# What single tests need beyond these stands in tests/tools/needs.py.
PACKAGES_TEST  = libcmocka-dev python3
PACKAGES_BENCH = python3-zmq python3-msgpack python3-cryptography curl zstd procps
PACKAGES_DEMO  = jq
PACKAGES_DEB   = dpkg-dev mkdocs-material
PACKAGES_IMAGE = mmdebstrap uidmap umoci
PACKAGES_RELEASE = git openssh-client python3-setuptools python3-wheel
PACKAGES_FUZZ  = $(CLANG) libclang-rt-22-dev

B := build$(if $(SAN),-san,$(if $(COVERAGE),-cov))
MODULES = libsodium libzstd libczmq libzmq $(MSGPACK) yaml-0.1 libidn2 libpsl gnutls p11-kit-1 nettle libmicrohttpd zlib libseccomp libsystemd yajl libqrencode libpcre2-8 expat

# A release names whom to write to, and is signed by KEY, a private key of OpenSSH.
ifneq ($(filter release,$(MAKECMDGOALS)),)
ifeq ($(shell printf '%s\n' '$(subst ',,$(MAINTAINER))' | grep -Ex '[^<>]+ <[^<>@ ]+@[^<>@ ]+\.[^<>@ ]+>'),)
$(error give the name and address to which users report faults: make release MAINTAINER='NAME <ADDRESS>' KEY=FILE)
endif
ifeq ($(wildcard $(KEY)),)
$(error give the key that signs the release: make release KEY=FILE. `ssh-keygen -t ed25519 -f FILE` makes one; keep it outside this tree)
endif
endif

# Everything that needs a package asks for this stamp first, so that a fresh machine is set up before pkg-config is asked.
ifneq ($(filter-out packages clean format,$(or $(MAKECMDGOALS),all)),)
ifndef COMITY_PACKAGES_CHECKED
for_goals = $(if $(filter $(1),$(MAKECMDGOALS)),$(2))
PACKAGES_DONE := $(shell sh deploy/package/packages.sh $(PACKAGES_BUILD) \
                   $(call for_goals,check check-all coverage tests bench fuzz% tidy golden sim-% %mutants kills,$(PACKAGES_TEST)) \
                   $(call for_goals,tests golden engine-mutants,valgrind softhsm2) $(call for_goals,tidy,clang-format) \
                   $(call for_goals,bench soak,$(PACKAGES_BENCH)) $(call for_goals,demo,$(PACKAGES_DEMO)) $(call for_goals,deb deb-sink image image-check release,$(PACKAGES_DEB)) \
                   $(call for_goals,html,mkdocs-material) $(call for_goals,release,$(PACKAGES_RELEASE)) \
                   $(call for_goals,image image-check release,$(PACKAGES_IMAGE)) $(call for_goals,image-check,iproute2) \
                   $(call for_goals,%sink check check-all coverage tests story-programs bench tidy golden release,$(PACKAGES_SINK)) \
                   $(call for_goals,fuzz%,$(PACKAGES_FUZZ)) >&2 && echo yes)
ifneq ($(PACKAGES_DONE),yes)
$(error packages are missing, see above)
endif
export COMITY_PACKAGES_CHECKED := $(MAKECMDGOALS)
endif
COMPILER := $(COMPILER)
ifeq ($(COMPILER),)
$(error CC=$(CC) is not GCC 16 or later, nor clang 22 or later. Name such a compiler in CC, or leave CC out)
endif
# Its name since version 6, and before.
MSGPACK := $(shell pkg-config --exists msgpack-c && echo msgpack-c || echo msgpack)
PKG_CFLAGS := $(shell pkg-config --cflags $(MODULES))
endif

# Warnings are errors where the project is checked, with GCC 16 and these CFLAGS; elsewhere they stop nobody. WERROR=1 and WERROR= decide.
ifeq ($(origin WERROR),undefined)
WERROR := $(if $(and $(filter 16 16.%,$(shell $(CC) -dumpversion 2>/dev/null)),$(filter file,$(origin CFLAGS))),1)
endif
WARNINGS = -Wall -Wextra $(WERROR:1=-Werror) -Wshadow -Wmissing-prototypes -Wpointer-arith -Wcast-qual -Wwrite-strings \
           -Wconversion -Wno-sign-conversion -Wundef -Wvla -Wformat=2 -Wimplicit-fallthrough -Werror=format-security
# Debian 12's valgrind cannot read clang's DWARF 5.
FOR_CLANG = $(if $(filter clang,$(COMPILER)),-fdebug-default-version=4)
# OpenSSF's Compiler Options Hardening Guide.
PROCESSOR := $(firstword $(subst -, ,$(shell $(CC) -dumpmachine 2>/dev/null)))
HARDEN_BRANCHES = $(if $(filter x86_64,$(PROCESSOR)),-fcf-protection=full)$(if $(filter aarch64,$(PROCESSOR)),-mbranch-protection=standard)
HARDEN_CODE = -U_FORTIFY_SOURCE -D_FORTIFY_SOURCE=3 -fstack-clash-protection -fno-delete-null-pointer-checks -fno-strict-overflow -fno-strict-aliasing \
              $(HARDEN_BRANCHES) -fstrict-flex-arrays=3 $(if $(IN_ENGINE),,-ftrivial-auto-var-init=zero) $(if $(filter gcc,$(COMPILER)),-Wtrampolines -Wbidi-chars=any)
# Without this option, GCC's `= {0}` zeroes neither a union past its first member nor padding. clang zeroes both. Every build has it, the tests' too.
ZEROED = $(if $(filter gcc,$(COMPILER)),-fzero-init-padding-bits=all)
# The engine decodes each object into 24 KB on the stack. Zeroing that first would cost it half as much processor time again.
IN_ENGINE = $(filter $(B)/node/engine/% $(B)/node/store/% $(foreach app,$(APPS),$(B)/node/apps/$(app)/engine/%),$@)
HARDEN_LINK = -Wl,-z,relro,-z,now,-z,noexecstack,-z,nodlopen -Wl,--as-needed,--no-copy-dt-needed-entries
# The compiler takes the folder's name from PWD, which may lead through a link.
export PWD := $(CURDIR)
NO_FOLDER = '-ffile-prefix-map=$(CURDIR)=.'
# The sanitizers go without HARDEN_CODE, which would hide faults from them. There the program has a fixed address, so that addr2line finds the addresses
# of a report. No object names the folder that it was built in.
HARDEN   = -fstack-protector-strong $(if $(SAN),-fno-pie,-fPIE $(if $(IN_TESTS),,$(HARDEN_CODE) $(NO_FOLDER)))
# Undefined behaviour ends the program by an illegal instruction, and AddressSanitizer reports the place. With UBSAN_TRAP= the report also names the
# fault, at the price of 9 MB of tables that take time to compile and to set up at every start.
UBSAN_TRAP ?= -fsanitize-undefined-trap-on-error
# GCC turns comparisons of a few bytes into code that AddressSanitizer does not see. Optimised code gets its warnings in the plain build, because
# the sanitizers cause false ones.
SANFLAGS = $(if $(SAN),-fsanitize=address$(,)undefined $(UBSAN_TRAP) -fno-sanitize-recover=all -fno-omit-frame-pointer -fno-builtin-memcmp $(if $(IN_TESTS),,-w))
, := ,
# Without optimisation GCC does not know the range of a number, and warns wrongly that snprintf may cut it.
LANGUAGE_FLAGS = -std=gnu23 -I. -Ibuild/generated --embed-dir=. $(ZEROED)
ALL_CFLAGS  = $(LANGUAGE_FLAGS) -MMD -MP $(WARNINGS) $(FOR_CLANG) $(if $(IN_TESTS),-Wno-format-truncation) $(HARDEN) $(SANFLAGS) $(PKG_CFLAGS) $(CFLAGS) \
              $(if $(COVERAGE),$(if $(filter $(B)/tests/%,$@),,--coverage -O0 -w))
SAN_OPTIONS = $(if $(SAN),$(B)/tests/sanitizers.o)
ALL_LDFLAGS = $(if $(SAN),-no-pie $(SAN_OPTIONS),-pie) $(HARDEN_LINK) $(SANFLAGS) $(if $(COVERAGE),--coverage) $(LDFLAGS)

# ML-KEM is OpenSSL's from version 3.5 on, and otherwise the project's own. MLKEM=libcrypto and MLKEM=own decide; after a change, `make clean`.
ifeq ($(origin MLKEM),undefined)
MLKEM := $(if $(shell pkg-config --atleast-version=3.5 libcrypto 2>/dev/null && echo yes),libcrypto,own)
endif
ifeq ($(MLKEM),libcrypto)
MLKEM_LIBS := $(shell pkg-config --libs libcrypto)
%/crypto/mlkem_libcrypto.o: PKG_CFLAGS += -DMLKEM_LIBCRYPTO $(shell pkg-config --cflags libcrypto)
endif

# GMime, libxml2, libarchive, libyara and libcurl are not among MODULES, and not linked: only the process that needs one loads it, by the name that the linker would record.
soname = '"$(or $(shell objdump -p "$$(pkg-config --variable=libdir $(1))/lib$(2).so" | awk '$$1 == "SONAME" { print $$2 }'),$(error lib$(2).so is missing))"'
%/node/base/library.o: PKG_CFLAGS += -DSONAME_CURL=$(call soname,libcurl,curl) -DSONAME_GMIME=$(call soname,gmime-3.0,gmime-3.0) \
                                     -DSONAME_XML=$(call soname,libxml-2.0,xml2) -DSONAME_YARA=$(call soname,yara,yara) \
                                     -DSONAME_ARCHIVE=$(call soname,libarchive,archive) -DSONAME_PDF=$(call soname,libqpdf,qpdf)
%/node/formats/text/html.o: PKG_CFLAGS += $(patsubst -I%,-isystem %,$(shell pkg-config --cflags libxml-2.0))
PUBLIC_SUFFIXES ?= /usr/share/publicsuffix/public_suffix_list.dat
%/node/neverblock/suffixes.o: PKG_CFLAGS += -DPUBLIC_SUFFIXES='"$(PUBLIC_SUFFIXES)"'
%/node/formats/mail/mail.o %/node/formats/mail/gmime.o: PKG_CFLAGS += $(patsubst -I%,-isystem %,$(shell pkg-config --cflags gmime-3.0))

LIBS_CRYPTO = -lsodium -lzstd $(MLKEM_LIBS)
LIBS_GOSSIP = $(if $(filter msgpack-c,$(MSGPACK)),-lmsgpack-c,-lmsgpackc)
LIBS_NODE   = -lczmq -lzmq -lrocksdb -lgnutls -lp11-kit -lmicrohttpd -lseccomp -lsystemd -lqrencode -lpcre2-8 \
              -lmaxminddb -lyajl -lyaml -lidn2 -lunistring -lpsl -lnettle -lminizip -lexpat -luuid -llzma -lbz2 -lxxhash -lz -lpthread -lm

CRYPTO_SOURCES = $(filter-out $(if $(MLKEM_LIBS),crypto/mlkem.c,crypto/mlkem_libcrypto.c),$(wildcard crypto/*.c))
GOSSIP_SOURCES = $(wildcard gossip/*/*.c)
SINK_SOURCES   = $(wildcard node/sink/program/*.c)
# The applications, the lowest first: each may use those before it.
APPS = oneway logs misp hits casework discussions victims console
APP_SOURCES    = $(foreach app,$(APPS),$(wildcard $(addprefix node/apps/$(app)/,*.c */*.c engine/*/*.c)))
CORE_SOURCES  := $(filter-out node/main.c $(SINK_SOURCES) node/apps/%,$(wildcard node/*.c node/*/*.c node/*/*/*.c node/engine/*/*/*.c node/engine/*/*/*/*.c))
NODE_SOURCES  := $(CORE_SOURCES) $(APP_SOURCES)
objects = $(patsubst %.c,$(B)/%.o,$(1))
ARCHIVES = $(B)/node.a $(B)/gossip.a $(B)/crypto.a

UNIT_TESTS = $(patsubst %.c,$(B)/%,$(wildcard tests/unit/*/test_*.c tests/unit/node/*/test_*.c tests/apps/*/unit/test_*.c))
TEST_HELPERS = $(call objects,$(wildcard tests/unit/support/*.c))

.PHONY: all sink check check-all coverage programs with-clang story-programs tests sim-gate sim-night sim-plain mutants policy-mutants engine-mutants histories history-mutants kills demo year clean packages format tidy golden
.DELETE_ON_ERROR:
.SECONDARY:

all: $(B)/comity $(B)/man/made

# A first build counts the program's files as it compiles them: "[12/1300]".
UNBUILT := $(call objects,$(CRYPTO_SOURCES) $(GOSSIP_SOURCES) $(NODE_SOURCES) node/main.c)
UNBUILT := $(filter-out $(wildcard $(UNBUILT)),$(UNBUILT))
PROGRESS = $(if $(filter $@,$(UNBUILT)),$(eval BEGUN += x)[$(words $(BEGUN))/$(words $(UNBUILT))] )
$(B)/%.o: %.c
	@mkdir -p $(@D); echo "  CC   $(PROGRESS)$<"
	$(Q)$(CC) $(ALL_CFLAGS) -c $< -o $@

# Debian's ccache does not know #embed: unless it runs the preprocessor, it misses a change of the embedded file.
$(call objects,$(shell grep -rl --include='*.c' --exclude-dir=node_modules '^.embed' node) node/apps/console/web/assets.c): export CCACHE_NODIRECT = 1

# The console's files, gzipped, and their list, which is replaced when it changes.
LANGUAGES     := $(sort $(wildcard node/languages/*.json))
CONSOLE_FILES := $(sort $(wildcard $(addprefix node/apps/console/,frame/*.js frame/*.svg frame/*.html styles/*.css) node/apps/*/pages/*.js)) \
                 $(LANGUAGES) node/apps/console/languages.json
CONSOLE_LIST   = build/generated/node/apps/console/files.h
CONSOLE_GZIPPED = $(CONSOLE_FILES:%=build/generated/%.gz)
console_symbol = $(subst -,_,$(subst .,_,$(notdir $(1))))
CONSOLE_MACRO  = FILES(X) $(foreach file,$(CONSOLE_FILES),X($(call console_symbol,$(file)), "$(notdir $(file))"))
ifneq ($(shell sed -n 's/^.define //p' $(CONSOLE_LIST) 2>/dev/null),$(CONSOLE_MACRO))
.PHONY: $(CONSOLE_LIST)
endif
$(CONSOLE_LIST): $(CONSOLE_GZIPPED)
	@printf 'static const uint8_t console_%s[] = {\n\043embed "build/generated/%s.gz"\n};\n' \
	    $(foreach file,$(CONSOLE_FILES),$(call console_symbol,$(file)) $(file)) >$@
	@printf '\043define %s\n' '$(CONSOLE_MACRO)' >>$@
$(B)/node/apps/console/web/assets.o: $(CONSOLE_LIST)
# {"de": "Deutsch", ...}, from the catalogues themselves, so that a new language is one file.
build/generated/node/apps/console/languages.json.gz: $(LANGUAGES) node/languages
	@mkdir -p $(@D)
	$(Q)grep -Ho '"language\.name": *"[^"]*"' $(LANGUAGES) | sed 's,.*/\(.*\)\.json:"language\.name","\1",' | paste -s -d , | \
	    sed 's/.*/{&}/' | gzip -9n >$@
# A catalogue goes without the blanks around its keys.
build/generated/node/languages/%.gz: node/languages/%
	@mkdir -p $(@D)
	$(Q)sed 's/^ *\("[^"]*":\) */\1/' $< >$(@:.gz=) && zopfli $(@:.gz=)
build/generated/%.gz: %
	@mkdir -p $(@D)
	$(Q)zopfli -c $< >$@

$(B)/crypto.a: $(call objects,$(CRYPTO_SOURCES))
$(B)/gossip.a: $(call objects,$(GOSSIP_SOURCES))
$(B)/node.a: $(call objects,$(NODE_SOURCES)) $(B)/apps_all.o
$(B)/core.a: $(call objects,$(CORE_SOURCES)) $(B)/apps_none.o
$(ARCHIVES) $(B)/core.a $(B)/tests/e2e/link_relay: | $(SAN_OPTIONS)
$(B)/%.a:
	@rm -f $@
	$(Q)$(AR) rcs $@ $^

# The list of node/base/apps.h: with all applications, and with none.
build/generated/apps_%.c: LISTED = $(if $(filter all,$*),$(APPS))
build/generated/apps_%.c: Makefile
	@mkdir -p $(@D)
	@{ echo '#include "node/base/apps.h"'; $(foreach app,$(LISTED),echo 'extern const struct app app_$(app);';) \
	   echo 'const struct app *const apps[] = {$(LISTED:%=&app_%,) nullptr};'; } >$@
$(B)/apps_%.o: build/generated/apps_%.c
	@mkdir -p $(@D)
	$(Q)$(CC) $(ALL_CFLAGS) -c $< -o $@

# The commit, for `comity version`, in an object that only the program links: a new commit costs one link. Empty outside a git checkout.
COMMIT := $(if $(wildcard .git),$(shell git rev-parse --short=12 HEAD 2>/dev/null))
COMMIT := $(COMMIT)$(if $(COMMIT),$(if $(shell git --no-optional-locks status --porcelain --untracked-files=no 2>/dev/null),-modified))
COMMIT_SOURCE = const char version_commit[] = "$(COMMIT)";
ifneq ($(shell cat $(B)/commit.c 2>/dev/null),$(COMMIT_SOURCE))
.PHONY: $(B)/commit.c
endif
$(B)/commit.c:
	@mkdir -p $(@D); echo '$(COMMIT_SOURCE)' >$@
$(B)/commit.o: $(B)/commit.c
	$(Q)$(CC) $(ALL_CFLAGS) -c $< -o $@

$(B)/comity: $(B)/node/main.o $(B)/commit.o $(ARCHIVES)
	$(Q)$(CC) $(ALL_LDFLAGS) $^ $(LIBS_NODE) $(LIBS_GOSSIP) $(LIBS_CRYPTO) -o $@

# The node without applications. It never ships: that it links and runs is a check of the borders (tests/rules/core.sh).
CORE_ARCHIVES = $(B)/core.a $(B)/gossip.a $(B)/crypto.a
$(B)/core/comity: $(B)/node/main.o $(B)/commit.o $(CORE_ARCHIVES)
	@mkdir -p $(@D)
	$(Q)$(CC) $(ALL_LDFLAGS) $^ $(LIBS_NODE) $(LIBS_GOSSIP) $(LIBS_CRYPTO) -o $@

sink: $(B)/comity-sink $(B)/man/made
$(B)/comity-sink: $(call objects,$(SINK_SOURCES)) $(CORE_ARCHIVES)
	$(Q)$(CC) $(ALL_LDFLAGS) $^ -lcurl -lnats $(LIBS_NODE) $(LIBS_GOSSIP) $(LIBS_CRYPTO) -o $@

# Hundreds of programs of the same archives: gold links them in a third of the time.
$(B)/tests/%: ALL_LDFLAGS += $(if $(shell command -v ld.gold),-fuse-ld=gold)
# Line numbers are a third of such a program and of its link's time. Only the sanitizers and DEBUG_INFO=-g need them.
WITHOUT_LINES = $(if $(SAN)$(filter-out -g1,$(DEBUG_INFO)),,-Wl$(,)-S)

# A unit test may use all three layers; the linker takes what it needs.
$(B)/helpers.a: $(TEST_HELPERS)
$(UNIT_TESTS): %: %.o $(B)/helpers.a $(ARCHIVES)
	$(Q)$(CC) $(ALL_LDFLAGS) $(WITHOUT_LINES) $< $(STAND_IN) $(B)/helpers.a $(ARCHIVES) $(LIBS_NODE) $(LIBS_GOSSIP) $(LIBS_CRYPTO) -lcmocka -o $@

# Every table of fields is tested and fuzzed: their list is made from the sources, and replaced only when it changes.
SCHEMAS_FOUND = build/generated/tests/unit/schemas_found.h
$(SCHEMAS_FOUND): tests/unit/support/schemas.sh $(wildcard $(addsuffix *.[ch],$(sort $(dir $(GOSSIP_SOURCES) $(NODE_SOURCES) $(SINK_SOURCES)))))
	@mkdir -p $(@D)
	$(Q)sh $^ >$@.$$$$ && if cmp -s $@.$$$$ $@; then rm $@.$$$$; else mv $@.$$$$ $@; fi
$(B)/tests/unit/gossip/test_schema.o build-fuzz/tests/fuzz/fuzz_schema.o: $(SCHEMAS_FOUND)

# Thousands of chains: with signatures that cost nothing.
$(B)/tests/unit/node/identity/test_thefts $(B)/tests/unit/node/engine/test_introducers: STAND_IN = $(B)/tests/sim/fake_sign.o
$(B)/tests/unit/node/identity/test_thefts $(B)/tests/unit/node/engine/test_introducers: $(B)/tests/sim/fake_sign.o
# Chains of the greatest length: what was verified once is known.
$(B)/tests/unit/crypto/test_agency_choice: STAND_IN = $(B)/tests/sim/real.o $(SIM_KNOWN)
$(B)/tests/unit/crypto/test_agency_choice: $(B)/tests/sim/real.o
# Libraries that fail on request.
wrapped = $(patsubst %,-Wl$(,)--wrap=%,$(1))
$(B)/tests/unit/crypto/test_selftest: STAND_IN = $(call wrapped,crypto_sign_verify_detached crypto_generichash \
                                                   crypto_aead_xchacha20poly1305_ietf_decrypt verify_key_import crypto_scalarmult mlkem_open)
$(B)/tests/unit/crypto/test_no_memory: STAND_IN = $(call wrapped,malloc calloc realloc ZSTD_createCCtx)
# Made-up communities, as `make evaluate` has them.
SIMULATED = $(addprefix $(B)/tests/community/,community.o accuracy.o baselines.o)
$(B)/tests/unit/node/assess/test_reliability: STAND_IN = $(SIMULATED)
$(B)/tests/unit/node/assess/test_reliability: $(SIMULATED)
$(B)/tests/unit/node/assess/test_conduct: STAND_IN = $(B)/tests/community/community.o
$(B)/tests/unit/node/assess/test_conduct: $(B)/tests/community/community.o

SCALE_SOURCES = $(wildcard tests/sim/scale*.c tests/sim/baseline*.c)
# The stand-ins for signatures and hashes come before the archive's and the library's own.
STAND_INS = $(call objects,tests/sim/fake_sign.c tests/sim/fake_hash.c)
SCALE_WORLD = $(wildcard $(patsubst %,tests/sim/%.c,world* carriers/* identity item check disk ledger blob queue hostile memory))
$(B)/tests/sim/scale: $(call objects,$(SCALE_SOURCES) $(SCALE_WORLD)) $(STAND_INS) $(B)/gossip.a $(B)/crypto.a
	$(Q)$(CC) $(ALL_LDFLAGS) $(SIM_WRAP) $^ $(LIBS_GOSSIP) $(LIBS_CRYPTO) -lm -o $@

# The simulator twice: with real signatures and hashes, and with stand-ins.
# Allocations go through tests/sim/memory.c, so that they can fail.
SIM_OBJECTS = $(call objects,$(filter-out tests/sim/fake_sign.c tests/sim/fake_hash.c tests/sim/real.c $(SCALE_SOURCES),$(wildcard tests/sim/*.c tests/sim/carriers/*.c)))
SIM_WRAP    = -Wl,--wrap=malloc -Wl,--wrap=calloc -Wl,--wrap=realloc
SIM_KNOWN   = $(patsubst %,-Wl$(,)--wrap=%,verify_signature verify_key_import sign_make sign_public_of_seed crypto_scalarmult crypto_scalarmult_base mlkem_open)
$(B)/tests/sim/sim: $(SIM_OBJECTS) $(B)/tests/sim/real.o $(B)/gossip.a $(B)/crypto.a
	$(Q)$(CC) $(ALL_LDFLAGS) $(SIM_WRAP) $(SIM_KNOWN) $^ $(LIBS_GOSSIP) $(LIBS_CRYPTO) -lcmocka -o $@
$(B)/tests/sim/simfast: $(SIM_OBJECTS) $(STAND_INS) $(B)/gossip.a $(B)/crypto.a
	$(Q)$(CC) $(ALL_LDFLAGS) $(SIM_WRAP) $^ $(LIBS_GOSSIP) $(LIBS_CRYPTO) -lcmocka -o $@

# Agencies' nodes in one process: what leads out of them is the test's (tests/world/harness/wraps.c).
WORLD_TESTS = $(patsubst %.c,$(B)/%,$(wildcard tests/world/test_*.c tests/world/*/test_*.c tests/apps/*/world/test_*.c))
WORLD_PARTS = $(call objects,$(wildcard tests/world/harness/*.c tests/world/helpers/*.c) tests/sim/carriers/tube.c)
WORLD_WRAPS = $(patsubst %,-Wl$(,)--wrap=%,clock_wall_ms clock_monotonic_ms clock_monotonic_ns clock_thread_ns random_init_kernel channel_wait \
                rocksdb_write rocksdb_flush_wal rocksdb_open_column_families committer_add committer_gather eraser_start)
$(B)/tests/world/test_unreadable $(B)/tests/world/test_histories: private WORLD_WRAPS += \
    $(call wrapped,pages_from pages_at pages_head_from index_find index_find_observable)
$(B)/tests/world/test_guards: private WORLD_WRAPS += $(call wrapped,ending_notice)
$(B)/tests/world/test_stolen_requests: private WORLD_WRAPS += $(call wrapped,request_find)
$(B)/tests/world/test_stolen_requests: $(call objects,$(wildcard tests/world/stolen/*.c))
$(B)/tests/world/test_control: $(B)/tests/unit/support/schema_fixture.o
$(B)/tests/world/test_unreadable: $(call objects,$(wildcard tests/world/unreadable/*.c))
$(B)/tests/world/test_exits: $(call objects,$(wildcard tests/world/exits/*.c))
$(B)/tests/world/test_markers: $(call objects,$(wildcard tests/world/markers/*.c))
$(B)/tests/world/test_remedies: $(call objects,$(wildcard tests/world/remedies/*.c))
$(B)/tests/world/test_histories: $(call objects,$(wildcard tests/world/histories/*.c))
$(WORLD_TESTS) $(B)/tests/world/year/year: %: %.o $(WORLD_PARTS) $(B)/tests/sim/real.o $(ARCHIVES)
	$(Q)$(CC) $(ALL_LDFLAGS) $(WITHOUT_LINES) $(WORLD_WRAPS) $(SIM_KNOWN) $(filter %.o,$^) $(ARCHIVES) $(LIBS_NODE) $(LIBS_GOSSIP) $(LIBS_CRYPTO) -lcmocka -o $@
# What a node keeps for keys and epochs after a year in virtual time.
year: $(B)/tests/world/year/year
	@$<
# A campaign of random histories, from the seed FIRST on; planted bugs, each of which some history must find.
FIRST ?= 1
COUNT ?= 500
histories: $(B)/tests/world/test_histories
	@HISTORY_SEEDS=$(FIRST):$(COUNT) $<
history-mutants: $(B)/tests/world/test_histories
	@/usr/bin/python3 -B tests/mutants/history_mutants.py --build $(B) --jobs $(JOBS)

$(B)/tests/e2e/link_relay: $(B)/tests/e2e/link_relay.o $(B)/tests/e2e/caller/caller.o
	$(Q)$(CC) $(ALL_LDFLAGS) $^ -o $@

$(B)/tests/e2e/%: $(B)/tests/e2e/%.o $(ARCHIVES)
	$(Q)$(CC) $(ALL_LDFLAGS) $^ $(LIBS_NODE) $(LIBS_GOSSIP) $(LIBS_CRYPTO) -o $@

# The scripted member: everything of a real one but its conscience.
$(B)/tests/e2e/hostile/hostile: $(call objects,$(wildcard tests/e2e/hostile/*.c)) $(B)/helpers.a $(ARCHIVES)
	$(Q)$(CC) $(ALL_LDFLAGS) $^ $(LIBS_NODE) $(LIBS_GOSSIP) $(LIBS_CRYPTO) -lcmocka -o $@

# A node that stops in the midst of a recall.
$(B)/tests/e2e/comity_half_recall: $(B)/node/main.o $(B)/tests/e2e/faulty/half_recall.o $(ARCHIVES)
	$(Q)$(CC) $(ALL_LDFLAGS) -Wl,--wrap=crypto_sign_detached $^ $(LIBS_NODE) $(LIBS_GOSSIP) $(LIBS_CRYPTO) -o $@

# A node that hears late that there is no further page, or no such record, and whose disk may take its time.
$(B)/tests/e2e/comity_late_answer: $(B)/node/main.o $(B)/tests/e2e/faulty/late_answer.o $(B)/tests/e2e/faulty/slow_disk.o $(ARCHIVES)
	$(Q)$(CC) $(ALL_LDFLAGS) $(patsubst %,-Wl$(,)--wrap=%,store_page_from rocks_get rocksdb_write rocksdb_flush_wal) $^ $(LIBS_NODE) $(LIBS_GOSSIP) $(LIBS_CRYPTO) -o $@

# A node whose key process takes a second over each epoch.
$(B)/tests/e2e/comity_late_key: $(B)/node/main.o $(B)/tests/e2e/faulty/late_key.o $(ARCHIVES)
	$(Q)$(CC) $(ALL_LDFLAGS) -Wl,--wrap=epoch_open $^ $(LIBS_NODE) $(LIBS_GOSSIP) $(LIBS_CRYPTO) -o $@

# A node whose passphrases take no time to check.
$(B)/tests/e2e/comity_quick_passphrase: $(B)/node/main.o $(B)/tests/e2e/faulty/quick_passphrase.o $(ARCHIVES)
	$(Q)$(CC) $(ALL_LDFLAGS) -Wl,--wrap=crypto_pwhash $^ $(LIBS_NODE) $(LIBS_GOSSIP) $(LIBS_CRYPTO) -o $@

SIM_TESTS = $(B)/tests/sim/sim $(B)/tests/sim/simfast $(B)/tests/sim/scale
E2E_TOOLS = $(patsubst %.c,$(B)/%,$(wildcard tests/e2e/*.c)) $(B)/tests/e2e/hostile/hostile \
            $(B)/tests/e2e/comity_half_recall $(B)/tests/e2e/comity_late_answer $(B)/tests/e2e/comity_late_key \
            $(B)/tests/e2e/comity_quick_passphrase
TESTS     = $(UNIT_TESTS) $(WORLD_TESTS) $(SIM_TESTS) $(E2E_TOOLS)

# `make check` runs the quick tests, `make check-all` all of them (tests/builds.py); with SAN=1, under the sanitizers alone.
# JOBS=N processors; FILTER=name for a part of all tests; SAN_SHARE=K/N for a share of the sanitized runs. Ends with "N passed, N failed".
JOBS ?= $(shell nproc)
RUN  = tests/run.py $(if $(filter check-all,$@),--all) $(if $(SAN),--build build-san) $(if $(SAN_SHARE),--share $(SAN_SHARE)) $(FILTER)
STEP = tests/tools/costs.py
check check-all:
	@$(STEP) downloads "get packages" $(RUN) --provide
	@programs=$$($(RUN) --programs build) && $(STEP) builds "build" $(MAKE) --no-print-directory SAN= programs PROGRAMS="$$programs"
	@programs=$$($(RUN) --programs build-san) && $(STEP) builds "build (sanitized)" $(MAKE) --no-print-directory SAN=1 programs PROGRAMS="$$programs"
	@$(RUN) --jobs $(JOBS) $(if $(RESULTS),--results $(RESULTS))

# Stories and the tests of the network process are left out: a sandboxed process may not write its counters. The table comes even if a test failed.
coverage: RUN = tests/run.py --all --build build-cov --suite unit,world,fuzz,sim $(FILTER) \
                --without sim/sim,sim/scale,unit/node/net/test_net,unit/node/net/test_net_damage
coverage:
	@$(RUN) --provide
	@programs=$$($(RUN) --programs build-cov) && $(MAKE) --no-print-directory SAN= COVERAGE=1 programs PROGRAMS="$$programs"
	@find build-cov -name '*.gcda' -delete
	@COMITY_TEST_SECONDS=3600 $(RUN) --jobs $(JOBS); code=$$?; tests/tools/coverage.py build-cov && exit $$code

programs: $(PROGRAMS)
	@:

# The programs as Debian's users compile them, for tests/rules/clang.sh. clang's warnings do not depend on its optimiser, which takes most of the time.
with-clang: $(CONSOLE_LIST)
	@$(MAKE) --no-print-directory B=build-clang SAN= WERROR=1 CC="$(strip $(filter ccache,$(CC)) $(CLANG))" CFLAGS="-O0 -U_FORTIFY_SOURCE" \
	    build-clang/comity build-clang/comity-sink

story-programs: all sink $(E2E_TOOLS) $(B)/tests/world/test_host
tests: $(TESTS) $(if $(SAN),sim-plain)
# The sanitizers must not change what happens: their simulator runs the plain one beside itself.
sim-plain:
	@$(MAKE) --no-print-directory SAN= build/tests/sim/simfast

# --- the simulator: its gate alone; a night of seeds (SEEDS=N, JOBS=N); planted bugs, each of which must be caught ---
SEEDS ?= 20000
sim-gate: $(B)/tests/sim/simfast
	@$<
sim-night: $(B)/tests/sim/simfast $(B)/tests/sim/sim
	@$(B)/tests/sim/simfast --seeds 100000:$(SEEDS) --jobs $(JOBS) --situations
	@$(B)/tests/sim/simfast --seeds 200000:$$(($(SEEDS) / 40)) --minutes 30 --jobs $(JOBS)
	@$(B)/tests/sim/simfast --seeds 400000:$$(($(SEEDS) / 10)) --profile confidential --jobs $(JOBS)
	@$(B)/tests/sim/sim --seeds 300000:$$(($(SEEDS) / 40)) --jobs $(JOBS)
mutants: $(B)/tests/sim/simfast
	@/usr/bin/python3 -B tests/mutants/sim_mutants.py --build $(B) --jobs $(JOBS)
# Ten minutes in which an agency's nodes die in turn, every ten seconds, under tools that read; `make check` has one minute of it.
kills: $(B)/tests/world/siblings/test_switch
	@COMITY_KILL_MINUTES=10 $<
# Planted bugs in the engine, each of which a quick unit test must catch.
engine-mutants: tests
	@/usr/bin/python3 -B tests/mutants/engine_mutants.py --build $(B) --jobs $(JOBS)
# Every comparison in the policy's rules, changed one at a time: the table of decisions must notice.
policy-mutants: $(B)/tests/unit/gossip/test_golden_policy
	@/usr/bin/python3 -B tests/mutants/policy_mutants.py --build $(B) --jobs $(JOBS)

demo:
	@$(MAKE) --no-print-directory all
	@COMITY=$(B)/comity bash deploy/demo/demo.sh

include deploy/package/package.mk
# A package is built without tests/.
-include tests/fuzz/fuzz.mk tests/bench/bench.mk

# Writes the golden files anew; the difference is the review.
golden: tests
	@for test in $(foreach test,$(UNIT_TESTS),$(if $(or $(findstring golden,$(test)),$(findstring wire,$(test)),$(findstring test_schema,$(test)),$(findstring vectors,$(test))),$(test))); do COMITY_GOLDEN_UPDATE=1 $$test >/dev/null || exit 1; done; git diff --stat -- tests/golden

tidy: all sink
	@sh tests/rules/tidy.sh $(B)

# All that `make check-all` would install.
packages:
	@sh deploy/package/packages.sh $(PACKAGES_BUILD) $(PACKAGES_SINK) $(PACKAGES_TEST)
	@tests/run.py --all --provide --no-judges

clean:
	rm -rf build build-san build-cov build-fuzz build-clang

format:
	clang-format -i $(shell git ls-files '*.c' '*.h')

-include $(shell find $(foreach build,$(B) $(FUZZ_B),$(addprefix $(build)/,crypto gossip node tests)) -name '*.d' 2>/dev/null)
