# Benchmarks, for the Makefile: make bench prints README.md's table, and make bench PARTS="api notify" others.
.PHONY: bench soak evaluate figures

BENCH_PROGRAMS = $(patsubst %.c,$(B)/%,$(filter-out $(if $(shell pkg-config --exists libnats 2>/dev/null && echo yes),,tests/bench/bench_nats.c),$(wildcard tests/bench/bench_*.c)))
BENCH_HELPERS  = $(call objects,$(filter-out $(wildcard tests/bench/bench_*.c),$(wildcard tests/bench/*.c)))
$(B)/tests/bench/bench_%: $(B)/tests/bench/bench_%.o $(BENCH_HELPERS) $(ARCHIVES)
	$(Q)$(CC) $(ALL_LDFLAGS) $(filter %.o,$^) $(ARCHIVES) $(LIBS_NODE) $(LIBS_GOSSIP) $(LIBS_CRYPTO) $(if $(findstring nats,$@),-lnats) -o $@
bench: all sink
	@tests/run.py --provide clusters/test_jetstream
	@$(MAKE) --no-print-directory programs PROGRAMS="$(BENCH_PROGRAMS) $(E2E_TOOLS)"
	@/usr/bin/python3 -B tests/bench/bench.py --build $(B) $(PARTS)

# Two nodes under a steady load for two hours, or SOAK_MINUTES: do memory, files and descriptors stay level?
soak: all
	@/usr/bin/python3 -B tests/bench/soak.py $(abspath $(B)/comity) $(SOAK_MINUTES) 2>$(B)/soak.log || { tail -n 5 $(B)/soak.log; exit 1; }

# How well the truth is found when agencies err, copy and collude: the product's estimate beside a majority and Dawid-Skene, in made-up communities.
$(B)/tests/community/community: $(call objects,$(wildcard tests/community/*.c)) $(ARCHIVES)
	$(Q)$(CC) $(ALL_LDFLAGS) $^ $(LIBS_NODE) $(LIBS_GOSSIP) $(LIBS_CRYPTO) -o $@
evaluate: $(B)/tests/community/community
	@$<

# The mesh at scale, simulated: delay, copies, healing, sync and growth beside models of gossipsub and Plumtree; FIGURES="push heal" for a part.
# Large pages save a fifth of the time: a thousand nodes' tables fill 2 GB.
figures: $(B)/tests/sim/scale
	@GLIBC_TUNABLES=glibc.malloc.hugetlb=1 $(B)/tests/sim/scale --figures $(FIGURES)
