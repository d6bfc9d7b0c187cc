# The targets for testing, formatting and releasing the kit; see CONTRIBUTING.md.

.PHONY: help-dev quick-tests quick-labs test-all more-seeds kit-tests long-kit-tests ci-kit-tests soak-kit-tests \
  all-kit-tests simulated smoke jvm-caches realtime checker-soak format lint pictures golden scenarios freeze \
  page-tests

help-dev:
	@cat tester/tools/usage-dev

# ---- Tests.

TEST_SEEDS := 1-1
ALL_SEEDS := 2-5

# Maven tests most modules one after another, so the labs use the idle core. Unlike a background job, a pipeline stops
# on Ctrl-C. The JVM caches are used but not recorded: the run would be over before they paid off.
LABS_LOG := target/quick-labs.log
quick-tests: export AOT = $(shell [ ! target/lab.aot -nt target/kit.jar ] || echo yes)
# LONG=1 adds the long tests to the same Maven run, so that each module's JVMs start and warm up only once.
LONG :=
KIT_TESTS := $(if $(LONG),ci-kit-tests,kit-tests)
quick-tests: $(if $(LONG),jvm-caches)
	@sh build/kit verbose
	@rm -f $(LABS_LOG).failed; \
	  { nice $(AGAIN) quick-labs >$(LABS_LOG) 2>&1 || touch $(LABS_LOG).failed; } | $(AGAIN) $(KIT_TESTS); status=$$?; \
	  $(AGAIN) page-tests || status=1; \
	  if [ -e $(LABS_LOG).failed ]; then cat $(LABS_LOG); exit 1; fi; \
	  grep -E '^(ok |note:|warning:)' $(LABS_LOG); exit $$status

# Starting javac or a second simulator takes longer than most labs' tests. So one JVM compiles all the labs ahead of
# their runs, which report any errors. The flags of ./lab would suit only a JVM that mostly waits.
# With LONG=1, RunHashesTest makes the same runs of Lab 4, and checks their hashes too.
QUICK_LABS := $(filter-out torture% $(if $(LONG),rsm1 kvraft1),$(LABS))
quick-labs:
	@$(BRIEF_JAVA) labkit.command.LabCommand class-path $(QUICK_LABS) >/dev/null 2>&1 || true
	@$(AGAIN) J=1 SEEDS=$(TEST_SEEDS) SEED= RUN= $(if $(LONG),$(QUICK_LABS),all)

page-tests:
	@sh tester/tools/biome/run test

# Everything that the project can check.
test-all:
	@.ci/run all

more-seeds:
	@$(AGAIN) TEST_SEEDS=$(ALL_SEEDS) simulated
	@$(AGAIN) TEST_SEEDS=1-1 RACE=1 simulated
	@$(AGAIN) SEEDS=1-2 DESIGN_LABS=raft1 designs
	@$(AGAIN) SEEDS=1-1 DESIGN_LABS='torture4 shardkv production' designs

# Each prefix is a Maven profile. TEST=VariablesTest runs one class, and MODULE=checker one module and what it needs.
TEST :=
MODULE :=
SELECTION = $(if $(TEST),-Dtest='$(TEST)'$(if $(SAMPLE), $(AS_IN_CI)),$(patsubst %-kit-tests,-P%,$(filter %-kit-tests,$@)))
# The commit chooses the cases of @Sampled tests that CI runs. SAMPLE=COMMIT repeats that commit's choice, and with TEST
# it runs only what CI would.
SAMPLE :=
AS_IN_CI := -Dsuite='!soak' -Dsampled.cases=sample
SAMPLE_SEED = $(or $(SAMPLE),$(shell git rev-parse --short=9 HEAD 2>/dev/null),0)
IS_SAMPLE = $(if $(TEST),$(SAMPLE),$(filter long-kit-tests ci-kit-tests,$@))
kit-tests long-kit-tests ci-kit-tests soak-kit-tests all-kit-tests:
	@rm -rf target/surefire-reports target/handouts
	@echo "Building and testing the kit..."
	@sh build/kit test -T2 $(SELECTION) -Dsampled.seed='$(SAMPLE_SEED)' -Dsampled.week='$(WEEK)' \
	  $(MODULE:%=-pl tester/% -am) -Dmaven.test.failure.ignore --fail-at-end test; \
	  sh tester/tools/test-results $$? $(if $(IS_SAMPLE),'$(SAMPLE_SEED)')

# These suites start hundreds of JVMs, so the JVM caches pay off.
long-kit-tests ci-kit-tests soak-kit-tests all-kit-tests: jvm-caches
jvm-caches: target/kit.jar
	@$(BRIEF_JAVA) labkit.command.LabCommand record-caches

# SUITE=handout limits ci-kit-tests to one suite; see tester/tools/suites. Naming the classes would lift CI's limits, so
# they are set again.
SUITE :=
ifeq ($(SUITE),modules)
ci-kit-tests: SELECTION = -Pci -pl '!tester/it'
else ifneq ($(SUITE),)
SUITE_CLASSES = $(or $(shell sh tester/tools/suites classes $(SUITE) | paste -s -d , -),$(error Unknown suite $(SUITE)))
ci-kit-tests: SELECTION = $(AS_IN_CI) -Dtest.timeout=20m -Dtest='$(SUITE_CLASSES)'
endif

# SHARD=2/4 runs every fourth class that has weekly tests, starting with the second.
SHARD :=
ifneq ($(SHARD),)
SOAK_CLASSES = $(shell sh tester/tools/soak-classes $(SHARD) | sed 's|.*/src/test/java/||' | paste -s -d , -)
soak-kit-tests: SELECTION = -Dsuite='soak | sampled' -Dsampled.cases=rest -Dtest='$(or $(TEST),$(SOAK_CLASSES))'
endif

# Solutions in other styles show that the kit does not depend on the reference's. `make test` omits them.
STYLES := monitors executors
simulated:
	@$(AGAIN) SEEDS=$(TEST_SEEDS) SEED= RUN= all
	@for style in $(STYLES); do $(AGAIN) SOLUTION=src/test/fixtures/$$style SEEDS=1-1 SEED= RUN= all || exit 1; done

# A few tests in real time, which simulation cannot replace.
REAL_TIME := SIM= SEEDS= RACE= FAULTS= PROCESS=
smoke:
	@$(AGAIN) $(REAL_TIME) RUN='-run LeaderFailure4A' rsm1
	@$(AGAIN) $(REAL_TIME) RUN='-run ^TestBasic4B$$' kvraft1
	@$(AGAIN) $(REAL_TIME) PROCESS=1 RUN='-run ManyClientsReliable' lock1

realtime:
	@$(AGAIN) $(REAL_TIME) RUN= all

# Compares the checkers on N random histories, drawn from SEED.
checker-soak: tools
	@$(TOOL) labkit.checker.CheckerSoak $(or $(N),1000000) $(or $(SEED),1)

# ---- Style.

format:
	@$(MAVEN) -N spotless:apply
	@sh tester/tools/biome/run format

# Formatting every file takes long enough for the optimizing JIT compiler, if it starts late and inlines little.
FORMATTER_JIT := $(addprefix -XX:,TieredStopAtLevel=4 FreqInlineSize=60 MaxInlineLevel=6 InlineSmallCode=600 \
  Tier4InvocationThreshold=20000 Tier4MinInvocationThreshold=2500 Tier4CompileThreshold=60000)

# Runs each tool even if another has failed.
lint:
	@status=0; \
	  sh tester/tools/biome/run lint || status=1; \
	  MAVEN_OPTS="$$MAVEN_OPTS $(FORMATTER_JIT)" $(MAVEN) -N spotless:check || status=1; \
	  sh tester/tools/lint/run || status=1; \
	  exit $$status
	@echo 'lint: no errors'

# ---- Generated files: the manual's pictures (or only PICTURE) and the golden files of the kit's tests.

pictures: tools
	@$(TOOL) labkit.viewer.ManualPictures $(PICTURE)

golden scenarios:
	@$(MAVEN) $(if $(TEST),-Dtest='$(TEST)',-Dsuite=golden) $(MODULE:%=-pl tester/% -am) -Dgolden.write=true test

# ---- Releases.

# Saves this commit's data and programs in src/test/fixtures/released; see CONTRIBUTING.md.
freeze: tools
	@$(AGAIN) TEST=ApiTest,VersionTest,MakeNamesTest MODULE=it kit-tests
	@rm -rf target/freeze && mkdir target/freeze
	@$(TOOL) released.Freeze "$$(git rev-parse --short=7 HEAD)"
