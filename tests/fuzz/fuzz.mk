# Fuzzing, for the Makefile: make fuzz [SECONDS=600] [TARGETS="fuzz_wire fuzz_card"] runs every target that long.
.PHONY: fuzz fuzz-build

FUZZ_B       = build-fuzz
FUZZ_SOURCES = $(wildcard tests/fuzz/fuzz_*.c)
FUZZ_FLAGS   = $(filter-out $(ZEROED),$(LANGUAGE_FLAGS)) -O1 -g -fsanitize=address$(,)undefined -fno-sanitize-recover=all -fno-omit-frame-pointer $(PKG_CFLAGS)
# The node adds 0 to the null pointer of an empty list. clang's check refuses that; GCC's, in `make check-all`, does not.
FUZZ_FLAGS  += -fno-sanitize=pointer-overflow
TARGETS     ?= $(notdir $(basename $(FUZZ_SOURCES))) fuzz_statements
SECONDS     ?= 600

$(FUZZ_B)/%.o: %.c
	@mkdir -p $(@D)
	$(Q)$(CLANG) $(FUZZ_FLAGS) -fsanitize=fuzzer-no-link -MMD -MP -c $< -o $@

$(FUZZ_B)/node/apps/console/web/assets.o: $(CONSOLE_LIST)
$(FUZZ_B)/all.a: $(patsubst %.c,$(FUZZ_B)/%.o,$(CRYPTO_SOURCES) $(GOSSIP_SOURCES) $(NODE_SOURCES) build/generated/apps_all.c)
	@rm -f $@
	$(Q)$(AR) rcs $@ $^

$(FUZZ_B)/fuzz_%: $(FUZZ_B)/tests/fuzz/fuzz_%.o $(FUZZ_B)/all.a
	$(Q)$(CLANG) $(FUZZ_FLAGS) -fsanitize=fuzzer $^ $(LIBS_NODE) $(LIBS_GOSSIP) $(LIBS_CRYPTO) -o $@

# This target needs running engines, so it is linked like a world test. tests/world/test_statements.c replays its seeds.
$(FUZZ_B)/tests/world/harness/speak.o: FUZZ_FLAGS += -D__SANITIZE_ADDRESS__
$(FUZZ_B)/fuzz_statements: $(patsubst $(B)/%,$(FUZZ_B)/%,$(B)/tests/world/fuzz/fuzz_statements.o $(WORLD_PARTS) $(B)/tests/sim/real.o) $(FUZZ_B)/all.a
	$(Q)$(CLANG) $(FUZZ_FLAGS) -fsanitize=fuzzer $(WORLD_WRAPS) $(SIM_KNOWN) $^ $(LIBS_NODE) $(LIBS_GOSSIP) $(LIBS_CRYPTO) -lcmocka -o $@

# All other targets in one program, which `make check-all` runs on the inputs in tests/fuzz/corpus/.
$(B)/tests/fuzz/fuzz_%.o: ALL_CFLAGS += -DLLVMFuzzerTestOneInput=$(basename $(@F)) -DLLVMFuzzerInitialize=$(basename $(@F))_start
$(B)/tests/fuzz/fuzz_schema.o: $(SCHEMAS_FOUND)
$(B)/tests/fuzz/replay.o: ALL_CFLAGS += '-DTARGETS=$(patsubst tests/fuzz/%.c,X(%),$(FUZZ_SOURCES))'
$(B)/tests/fuzz/replay.o: $(FUZZ_SOURCES)
$(B)/tests/fuzz/replay: $(call objects,tests/fuzz/replay.c $(FUZZ_SOURCES)) $(ARCHIVES)
	$(Q)$(CC) $(ALL_LDFLAGS) $^ $(LIBS_NODE) $(LIBS_GOSSIP) $(LIBS_CRYPTO) -o $@

fuzz-build: $(addprefix $(FUZZ_B)/,$(TARGETS))
fuzz:
	@$(MAKE) --no-print-directory fuzz-build
	@sh tests/fuzz/run.sh $(FUZZ_B) $(SECONDS) $(JOBS) $(TARGETS)
