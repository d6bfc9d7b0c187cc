# `make` alone lists the most important targets; docs/architecture.md has those for contributors.
# src/handout/Makefile, which students get, runs the labs; build/kit.mk builds the kit, and build/bench.mk has the
# benchmarks.

include src/handout/Makefile
include build/kit.mk
include build/bench.mk

# The program need not know the variables of this file.
OWN := ALL_SEEDS DESIGN_LABS FINISHED HANDOUTS IN_TURN ISOLATION KEY LAST_SEED LEFT_OUT MB MISTAKE N OF OUT PART PARTS PICTURE PLAN RACES_IN SHOW STYLES \
  SUBMISSIONS TEST TEST_SEEDS VARIANT WHY WITH
GRADE_TYPED := $(LAB_TYPED)
LAB_TYPED := $(filter-out $(OWN),$(LAB_TYPED))

$(COMMANDS): target/kit.jar
$(COMMANDS): export LAB_KIT := built

help::
	@echo
	@echo '  handout           the folder and zip for students: PARTS="3 4"'
	@echo '  grade             marks for a class, see docs/grading.md'

TEST_SEEDS := 1-1
ALL_SEEDS := 1-5

# `make test` records no caches for later runs: it is over before they pay.
test: export AOT :=
test: STYLES :=
test: smoke-while-compiling kit-tests simulated

# Tests in real time mostly wait, and the compiler uses one core. The pipe carries nothing: it runs both at once, and
# Ctrl-C ends both. If the tests do not compile, kit-tests fails.
smoke-while-compiling: target/kit.jar
	@$(AGAIN) target/tests.list | $(AGAIN) smoke

.PHONY: test test-all all-kit-tests long-kit-tests simulated smoke smoke-while-compiling realtime pictures scenarios kit-tests checker-soak grade handout freeze lint format

# ---- Files that are made from runs: the pictures of the manual, or the one that PICTURE names, and what the kit's own
# tests expect of scripts and of made-up runs.

pictures: target/solution.files
	@$(call FRESH,target/pictures/classes,src/test/java/labkit/report/ManualPictures.java)
	@exec $(call RUN_FRESH,target/pictures/classes,labkit.report.ManualPictures $(PICTURE))

scenarios:
	@SCENARIOS=write $(AGAIN) TEST=ScenariosTest kit-tests
	@SCENARIOS=write $(AGAIN) TEST=MadeUpRunsTest kit-tests

# ---- The labs.

# Calls another target with other variables.
AGAIN = $(MAKE) --no-print-directory
REAL_TIME := SIM= SEEDS= RACE= FAULTS= PROCESS=

# Solutions in other styles show that the kit does not depend on the reference's. `make test` omits them.
STYLES := monitors executors
simulated:
	@$(AGAIN) SEEDS=$(TEST_SEEDS) SEED= RUN= all
	@for style in $(STYLES); do $(AGAIN) SOLUTION=src/test/fixtures/$$style SEEDS=1-1 SEED= RUN= all || exit 1; done

# Some tests in real time, which simulations cannot replace.
smoke:
	@$(AGAIN) $(REAL_TIME) RUN='-run LeaderFailure4A' rsm1
	@$(AGAIN) $(REAL_TIME) RUN='-run ^TestBasic4B$$' kvraft1
	@$(AGAIN) $(REAL_TIME) PROCESS=1 RUN='-run ManyClientsReliable' lock1

test-all: all-kit-tests
	@$(AGAIN) TEST_SEEDS=$(ALL_SEEDS) simulated smoke
	@$(AGAIN) TEST_SEEDS=1-1 RACE=1 simulated
	@$(AGAIN) J=2 LAST_SEED=3 MISTAKE= RACE= mistakes
	@$(AGAIN) J=2 LAST_SEED=3 MISTAKE= RACE=1 mistakes

realtime:
	@$(AGAIN) $(REAL_TIME) RUN= all

# ---- What several targets need.

SOLUTION_TOOL := $(JAVA) -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp "$(JARS):target/kit.jar" \
  labkit.solution.SolutionCommand

# The names of the solution's files, for compilers.
target/solution.files: target/kit.jar FORCE
	@$(SOLUTION_TOOL) files >$@

# Compiles into a new folder: $(call FRESH,FOLDER,FILES AND FLAGS). Tests that the files need are found below
# src/test/java.
FRESH = rm -rf $(1) && mkdir -p $(1) && \
  $(JAVAC) $(JAVAC_FLAGS) -d $(1) -cp "$(JARS):target/kit.jar" -sourcepath src/test/java $(2)
# Runs a class from this folder: $(call RUN_FRESH,FOLDER,FLAGS AND CLASS).
RUN_FRESH = $(JAVA) -cp "$(JARS):target/kit.jar:$(1)" $(2)

# ---- The kit's own tests, run by Maven on the JDK that build/env has found.

MAVEN = JAVA_HOME="$(JDK)" MAVEN_OPTS="$$MAVEN_OPTS --sun-misc-unsafe-memory-access=allow" \
  sh build/maven $(MVN) -B -ntp -q -Dstyle.color=never

# Long tests have JUnit's tag `long`; those that take minutes also have `soak`. long-kit-tests omits the latter.
# One class with all its tests: make TEST=VariablesTest kit-tests
TEST :=
all-kit-tests: LEFT_OUT := -Dleft.out=
long-kit-tests: LEFT_OUT := -Dgroups=long -Dleft.out=soak
all-kit-tests long-kit-tests: RACED := raced
# The execution in pom.xml to which the class belongs.
IS_IN = $(wildcard $(TEST:%=src/test/java/labkit/simulator/$(1)%.java))
EXECUTION = $(or $(if $(call IS_IN)$(filter KitBroken%,$(TEST)),simulated),$(if $(call IS_IN,raced/),raced),default-test)
RUNS = $(if $(TEST),$(EXECUTION),default-test simulated $(RACED))
kit-tests long-kit-tests all-kit-tests: target/tests.list
	@printf '%s\n' $(LAB_TESTS:src/test/java/%=%) >target/lab-tests
	@rm -rf target/surefire-reports target/handouts && \
	$(MAVEN) $(RUNS:%=surefire:test@%) $(if $(TEST),-Dtest='$(TEST)' -Dleft.out=,$(LEFT_OUT)) && \
	echo "ok  	the kit's own tests: $$(cat target/surefire-reports/*.xml | grep -c '<testcase ')" && \
	{ ! grep -qs 'so the pages are not tested' target/surefire-reports/*.xml || \
	  echo 'note: there is no Chromium here: the page of a run was not tested'; }

# Those of the labs are run by the runner. All files in their packages are the labs', but those whose names begin with
# Kit.
LAB_TESTS = $(filter-out $(wildcard src/test/java/*/Kit*.java),$(wildcard $(sort $(shell \
  sed -n 's|^[a-z][^ ]*  *[^ ]*  *\([a-z]*\)\..*|src/test/java/\1/*.java|p' build/labs))))

format:
	@$(MAVEN) spotless:apply
	@sh build/biome/run format

MAIN := $(shell find src/main/java -name '*.java' ! -name '.*')
TESTS := $(shell find src/test/java -name '*.java' ! -name '.*')

# Compiles the tests to where Maven expects them. It would need four times as long, and compile the kit again.
target/tests.list: target/kit.jar $(MAIN) $(TESTS) FORCE
	@[ -z "$(filter-out FORCE,$?)" ] && echo '$(sort $(MAIN) $(TESTS))' | cmp -s - $@ || { \
	echo 'Compiling the tests...' >&2; \
	rm -rf $@ target/classes target/test-classes && mkdir -p target/classes target/test-classes && \
	(cd target/test-classes && "$(JDK)/bin/jar" --extract --file ../kit.jar labkit runner scripts META-INF/services) && \
	$(JAVAC) $(JAVAC_FLAGS) -nowarn -d target/classes -cp "$(JARS)" $(MAIN) && \
	$(JAVAC) $(JAVAC_FLAGS) -nowarn -d target/test-classes -cp "$(JARS):target/test-classes:target/classes" $(TESTS) && \
	echo '$(sort $(MAIN) $(TESTS))' >$@; }

# Samples for the tests of the simulator. They misuse threads on purpose, so lint does not check them.
SAMPLES := $(filter src/test/java/simulated/%,$(TESTS))

# Error Prone is a plugin of javac and uses its internals.
JAVAC_PACKAGES := api code comp file main model parser processing tree util
LINT_JAVAC = "$(JDK)/bin/javac" -J-XX:TieredStopAtLevel=1 -J-XX:+UseSerialGC -J--sun-misc-unsafe-memory-access=allow \
  $(JAVAC_PACKAGES:%=-J--add-opens=jdk.compiler/com.sun.tools.javac.%=ALL-UNNAMED) \
  @build/lint.args -processorpath "$$(cat target/lint.classpath)" -d target/lint
CHECKS := -XepOpt:NullAway:OnlyNullMarked=true -XepOpt:NullAway:JSpecifyMode=true \
  -Xep:AnnotateFormatMethod:OFF -Xep:ArrayRecordComponent:OFF -Xep:CanonicalDuration:OFF \
  -Xep:DoNotCallSuggester:OFF -Xep:EnumOrdinal:OFF -Xep:FutureReturnValueIgnored:OFF -Xep:ImmutableEnumChecker:OFF \
  -Xep:JavaTimeDefaultTimeZone:OFF -Xep:NonApiType:OFF \
  -Xep:OperatorPrecedence:OFF \
  -Xep:TypeParameterUnusedInFormals:OFF
AS_ERRORS := -Werror '-Xplugin:ErrorProne -Xep:NullAway:ERROR $(CHECKS)'
AS_WARNINGS := '-Xplugin:ErrorProne -XepAllErrorsAsWarnings -Xep:NullAway:WARN $(CHECKS)'

lint: target/lint.classpath target/solution.files
	@$(MAVEN) spotless:check
	@sh build/biome/run lint
	@rm -rf target/lint
	@$(LINT_JAVAC) -cp "$(JARS)" $(AS_ERRORS) $(KIT)
	@$(LINT_JAVAC) -cp "$(JARS):target/lint" $(AS_WARNINGS) @target/solution.files
	@"$(JDK)/bin/javac" $(JAVAC_FLAGS) -nowarn -d target/lint -cp "$(JARS):target/lint" \
	  -sourcepath src/test/java $(SAMPLES)
	@$(LINT_JAVAC) -cp "$(JARS):target/lint" $(AS_ERRORS) $(filter-out $(SAMPLES),$(TESTS))
	@echo 'lint: no errors'

target/lint.classpath: pom.xml target/env.mk
	@$(MAVEN) -Plint dependency:build-classpath -Dmdep.outputFile=$@

# ---- The handout. PARTS: the labs. What they need of other labs is included compiled; with RAFT, that Raft always is.
# OUT: the folder to write to.

PARTS ?= 3 4
# An OUT that another program has exported does not count.
HANDOUT_FOLDER := $(if $(filter command override,$(origin OUT)),$(OUT),target/handout)
HANDOUT_TOOL := $(JAVA) -cp "$(JARS):target/kit.jar" labkit.handout

handout: target/kit.jar
	@rm -rf "$(HANDOUT_FOLDER)/raft-labs" "$(HANDOUT_FOLDER)/raft-labs.zip"
	@$(HANDOUT_TOOL).HandoutCommand "$(HANDOUT_FOLDER)" "$(PARTS)"

target/handout-raft.jar: target/kit.jar FORCE
	@rm -rf target/raft && mkdir target/raft && $(SOLUTION_TOOL) raft target/raft
	@$(HANDOUT_TOOL).Archive "$@" target/raft ""

# ---- Frozen files of releases, in src/test/fixtures/released; see docs/architecture.md.

freeze: target/handout-raft.jar
	@$(call FRESH,target/freeze,src/test/java/released/Freeze.java)
	@exec $(call RUN_FRESH,target/freeze,released.Freeze "$$(git rev-parse --short=7 HEAD)" target/handout-raft.jar)

# ---- Grading, see docs/grading.md. The variables reach the grader exactly as they were typed.

grade: export GRADE_TYPED := $(GRADE_TYPED)
grade: target/kit.jar
	@exec env GRADE_BY=make sh build/grade run

# ---- Programs that run the labs' tests on many solutions or seeds, and print a table. docs/internals/mistakes.md
# describes them and their variables.

# Which test finds each known mistake.
mistakes: TABLE := mistakes.Table
mistakes: TABLE_FLAGS = $(if $(SHOW),-show) $(if $(filter-out 0,$(RACE)),-race) $(MISTAKE)
# How many of OF seeds find it. The default plan of the grader takes its numbers of seeds from the file that this writes.
power: TABLE := mistakes.PowerTable
# What the default plan gives to it, to right solutions and to the skeleton.
marks-of-mistakes: TABLE := mistakes.MarksTable
# What the first line of its failure says.
causes: TABLE := mistakes.Causes
# Whether the script that the kit writes after its failure shows it, too.
scripts-of-mistakes: TABLE := mistakes.ScriptsOfMistakes
# Whether correct solutions pass that differ from the reference.
correct-variants: TABLE := correct.VariantTable
correct-variants: TABLE_FLAGS = $(VARIANT)
# The hash of each run of the reference.
hashes: TABLE := mistakes.RunHashes

TABLES := mistakes power marks-of-mistakes causes scripts-of-mistakes correct-variants hashes
TABLE_FLAGS = $(MISTAKE)
.PHONY: $(TABLES)
$(TABLES): target/solution.files
	@$(call FRESH,target/tables/$@,@target/solution.files $(LAB_TESTS) src/test/java/$(subst .,/,$(TABLE)).java)
	@exec $(call RUN_FRESH,target/tables/$@,$(TABLE) -j $(or $(J),1) $(if $(LAST_SEED),-seeds $(LAST_SEED)) \
	  $(if $(OF),-of $(OF)) $(if $(WITH),-tests '$(WITH)') $(if $(WHY),-why) $(if $(FINISHED),-finished) $(TABLE_FLAGS))

# ---- A correct solution whose design is drawn from the seed of each run; see docs/internals/mistakes.md.

DRAWN := src/test/fixtures/drawn
DESIGN_SEEDS := $(or $(SEEDS),$(if $(SEED),$(SEED)-$(SEED)),1-20)
# torture4 includes the torture tests of Lab 3.
DESIGN_LABS := kvsrv1 lock1 torture2 raft1 rsm1 kvraft1 torture4 shardkv torture5
# The default plan has all script and contract tests, and the torture tests that tests.txt puts in a part.
DESIGN_TESTS = Script|Contract$(shell sed -n 's/^\(Test[A-Za-z0-9]*\) in .*/|\1$$/p' \
  tester/labkit/grader/marks/tests.txt | tr -d '\n')

.PHONY: designs quick-designs show-designs

# Goes on after a lab has failed, so that one long run reports everything.
designs: target/kit.jar
	@failed=; for lab in $(DESIGN_LABS); do \
	  $(AGAIN) SOLUTION=$(DRAWN) SEEDS=$(DESIGN_SEEDS) SEED= RUN='-run $(DESIGN_TESTS)' $$lab || failed="$$failed $$lab"; \
	done; \
	[ -z "$$failed" ] || { echo "Drawn designs have failed in$$failed. make SEED=N show-designs prints design N."; exit 1; }

# The sample for CI. Torture tests and Lab 5 cost the most, so they get one design.
quick-designs:
	@$(AGAIN) SEEDS=1-2 DESIGN_LABS='kvsrv1 raft1 rsm1 kvraft1' designs
	@$(AGAIN) SEEDS=1-1 DESIGN_LABS='torture4 shardkv' designs

show-designs: target/kit.jar
	@$(call FRESH,target/designs,$$(find $(DRAWN) -name '*.java') src/test/java/correct/DesignPrinter.java)
	@exec $(call RUN_FRESH,target/designs,correct.DesignPrinter $(DESIGN_SEEDS) \
	  $(notdir $(patsubst %/Design.java,%,$(wildcard $(DRAWN)/*/Design.java))))

# ---- Compares the checkers on N random histories, which depend on SEED.

checker-soak: target/kit.jar
	@$(call FRESH,target/checker,src/test/java/labkit/checker/CheckerSoak.java)
	@exec $(call RUN_FRESH,target/checker,labkit.checker.CheckerSoak $(or $(N),1000000) $(or $(SEED),1))
