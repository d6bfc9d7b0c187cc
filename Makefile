# `make` alone lists the main targets, and `make help-dev` lists those for contributors. Maven does the building.
# src/handout/Makefile, which students get, runs the labs. These files must work with GNU make 3.81.

include src/handout/Makefile

# The labs' program need not know the variables of this file.
OWN := ALL_SEEDS DESIGN_LABS FINISHED HANDOUTS IN_TURN ISOLATION KEY LAST_SEED LEFT_OUT MB MISTAKE MODULE MUTANT N OF OUT PART \
  PARTS PICTURE PLAN PORCUPINE RACES_IN SHARD SHOW STYLES SUBMISSIONS TEST TEST_SEEDS VARIANT WHY WITH
GRADE_TYPED := $(LAB_TYPED)
LAB_TYPED := $(filter-out $(OWN),$(LAB_TYPED))

help::
	@echo
	@echo '  handout           build the student folder and zip: PARTS="3 4"'
	@echo '  grade             grade a class; see docs/grading.md'
	@echo '  javadoc           document the API for writing your own lab'
	@echo '  help-dev          list the targets for working on the kit itself'

help-dev:
	@cat build/usage-dev

.PHONY: FORCE help-dev tools test test-all kit-tests long-kit-tests soak-kit-tests all-kit-tests simulated smoke \
  jvm-caches realtime lint format handout grade freeze javadoc pictures golden scenarios checker-soak designs \
  quick-designs show-designs

AGAIN = $(MAKE) --no-print-directory
MAVEN := sh build/kit maven -T2
JAVA := sh build/kit run
# Runs one of the programs among the kit's tests, with the reference solutions or SOLUTION.
TOOL = MORE_CLASSES=target/modules/labkit-labs/classes$$(printf :%s target/modules/*/test-classes) exec $(JAVA)
WITH_SOLUTION = $(if $(SOLUTION),-Dsolution="$$(cd "$$SOLUTION" && pwd)")

target/kit.jar: FORCE
	@sh build/kit

tools: target/kit.jar
	@$(MAVEN) $(WITH_SOLUTION) test-compile

include build/bench.mk

# ---- Tests.

TEST_SEEDS := 1-1
ALL_SEEDS := 1-5

# `make test` uses the JVM caches but does not record them: it would be over before they paid off.
test: export AOT = $(shell [ ! target/lab.aot -nt target/kit.jar ] || echo yes)
test: STYLES :=
test: kit-tests simulated smoke

test-all: all-kit-tests
	@$(AGAIN) TEST_SEEDS=$(ALL_SEEDS) simulated smoke
	@$(AGAIN) TEST_SEEDS=1-1 RACE=1 simulated
	@$(AGAIN) J=2 LAST_SEED=3 MUTANT= RACE= mutants
	@$(AGAIN) J=2 LAST_SEED=3 MUTANT= RACE=1 mutants

# Each prefix is a Maven profile. TEST=VariablesTest runs one class, and MODULE=checker one module and what it needs.
TEST :=
MODULE :=
SUITE = $(if $(TEST),-Dtest='$(TEST)',$(patsubst %-kit-tests,-P%,$(filter %-kit-tests,$@)))
kit-tests long-kit-tests soak-kit-tests all-kit-tests:
	@rm -rf target/surefire-reports target/handouts
	@$(MAVEN) $(SUITE) $(MODULE:%=-pl tester/% -am) -Dmaven.test.failure.ignore --fail-at-end test; built=$$?; \
	  sh build/test-results && exit $$built

# These suites start hundreds of JVMs, so the JVM caches pay off.
long-kit-tests soak-kit-tests all-kit-tests: jvm-caches
jvm-caches: target/kit.jar
	@$(JAVA) labkit.command.LabCommand record-caches

# SHARD=2/4 runs every fourth class that has soak tests, starting with the second.
SHARD :=
ifneq ($(SHARD),)
SOAK_CLASSES = $(shell grep -rlF --include='*Test.java' -e '@Tag("soak")' -e @Sampled tester | sed 's|.*/src/test/java/||' | sort | \
  awk -v shard=$(SHARD) 'BEGIN { split(shard, s, "/") } (NR - s[1]) % s[2] == 0' | paste -s -d , -)
soak-kit-tests: SUITE = -Dsuite='soak | sampled' -Dtest='$(SOAK_CLASSES)'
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
	@sh build/biome/run format

# Runs each tool even if another has failed.
lint:
	@status=0; \
	  sh build/biome/run lint || status=1; \
	  $(MAVEN) -N spotless:check || status=1; \
	  sh build/lint/run || status=1; \
	  exit $$status
	@echo 'lint: no errors'

# ---- Generated files: the Javadoc, the manual's pictures (or only PICTURE), and the golden files of the kit's tests.

javadoc: target/kit.jar
	@sh build/javadoc target
	@echo 'wrote target/javadoc/index.html'

pictures: tools
	@$(TOOL) labkit.report.ManualPictures $(PICTURE)

golden scenarios:
	@$(MAVEN) $(if $(TEST),-Dtest='$(TEST)',-Dsuite=golden) $(MODULE:%=-pl tester/% -am) -Dgolden.write=true test

# ---- The handout. PARTS names its labs; what they need from other labs is included compiled, and so is RAFT, if set.

PARTS ?= 3 4
# An OUT that another program has exported does not count.
HANDOUT_FOLDER := $(if $(filter command override,$(origin OUT)),$(OUT),target/handout)

handout: target/kit.jar
	@sh lab check-targets
	@$(JAVA) labkit.handout.HandoutCommand "$(HANDOUT_FOLDER)" "$(PARTS)"

target/handout-raft.jar: target/kit.jar
	@rm -rf target/raft && mkdir target/raft && $(JAVA) labkit.solution.SolutionCommand raft target/raft
	@$(JAVA) labkit.handout.Archive "$@" target/raft ""

# Freezes this commit's interfaces in src/test/fixtures/released; see CONTRIBUTING.md.
freeze: target/handout-raft.jar tools
	@$(AGAIN) TEST=ApiTest MODULE=it kit-tests
	@rm -rf target/freeze && mkdir target/freeze
	@$(TOOL) released.Freeze "$$(git rev-parse --short=7 HEAD)" target/handout-raft.jar

# ---- Grading; see docs/grading.md. The variables reach the grader exactly as they were typed.

grade: export GRADE_TYPED := $(GRADE_TYPED)
grade:
	@exec env GRADE_BY=make sh build/grade run

# ---- Programs that run the labs' tests on many solutions or seeds and print a table; see docs/internals/mutants.md.

mutants: TABLE := mutants.MutantTable
mutants: TABLE_FLAGS = $(if $(SHOW),-show) $(if $(filter-out 0,$(RACE)),-race) $(MUTANT)
mechanical-mutants: TABLE := mutants.MechanicalTable
mechanical-mutants: TABLE_FLAGS = $(if $(SHOW),-show) $(N:%=-sample %) $(MUTANT)
power: TABLE := mutants.PowerTable
mutant-grades: TABLE := mutants.GradeTable
causes: TABLE := mutants.CauseTable
correct-variants: TABLE := correct.VariantTable
correct-variants: TABLE_FLAGS = $(VARIANT)
hashes: TABLE := mutants.RunHashes

TABLES := mutants mechanical-mutants power mutant-grades causes correct-variants hashes
TABLE_FLAGS = $(MUTANT)
.PHONY: $(TABLES)
$(TABLES): tools
	@$(TOOL) $(TABLE) -j $(or $(J),1) $(if $(LAST_SEED),-seeds $(LAST_SEED)) $(if $(OF),-of $(OF)) $(SHARD:%=-shard %) \
	  $(if $(WITH),-tests '$(WITH)') $(if $(WHY),-why) $(if $(FINISHED),-finished) $(TABLE_FLAGS)

# Names from earlier releases.
MUTANT ?= $(MISTAKE)
.PHONY: mistakes marks-of-mistakes
mistakes: mutants
marks-of-mistakes: mutant-grades

# ---- A correct solution whose design is drawn from the seed of each run; see docs/internals/mutants.md.

DRAWN := src/test/fixtures/drawn
DESIGN_SEEDS := $(or $(SEEDS),$(if $(SEED),$(SEED)-$(SEED)),1-20)
# torture4 includes the torture tests of Lab 3.
DESIGN_LABS := kvsrv1 lock1 torture2 raft1 rsm1 kvraft1 torture4 shardkv torture5
# The default plan has all script and contract tests, and the torture tests that tests.txt puts in a part.
DESIGN_TESTS = Script|Contract$(shell sed -n 's/^\(Test[A-Za-z0-9]*\) in .*/|\1$$/p' \
  tester/grader/src/main/resources/labkit/grader/grades/tests.txt | tr -d '\n')

# Continues after a lab has failed, so that one long run reports everything.
designs:
	@failed=; for lab in $(DESIGN_LABS); do \
	  $(AGAIN) SOLUTION=$(DRAWN) SEEDS=$(DESIGN_SEEDS) SEED= RUN='-run $(DESIGN_TESTS)' $$lab || failed="$$failed $$lab"; \
	done; \
	[ -z "$$failed" ] || { echo "Random designs failed in$$failed. make SEED=N show-designs prints design N."; exit 1; }

# The sample for CI. Torture tests and Lab 5 cost the most, so they get one design.
quick-designs:
	@$(AGAIN) SEEDS=1-2 DESIGN_LABS='kvsrv1 raft1 rsm1 kvraft1' designs
	@$(AGAIN) SEEDS=1-1 DESIGN_LABS='torture4 shardkv' designs

show-designs: tools
	@classes=$$(sh lab SOLUTION=$(DRAWN) class-path shardkv kvraft1 | paste -s -d : -) && \
	  MORE_CLASSES=$$classes:target/modules/labkit-it/test-classes exec $(JAVA) correct.DesignPrinter $(DESIGN_SEEDS) \
	  $(notdir $(patsubst %/Design.java,%,$(wildcard $(DRAWN)/*/Design.java)))
