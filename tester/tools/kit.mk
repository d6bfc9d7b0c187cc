# What the root Makefile and the other files here share: how to build the kit and run its programs.

# The variables of the kit's own targets. ./lab refuses names that it does not know, so it is not told about these.
INSTRUCTOR_VARIABLES := INTRO KEY NAME OUT OVERRIDE PARTS PLAN REPO SUBMISSIONS
CONTRIBUTOR_VARIABLES := ALL_SEEDS BASELINE DESIGN_LABS FINISHED HANDOUTS IN_TURN LAST_SEED LONG MB \
  MODULE MUTANT N OF PART PICTURE PORCUPINE RACES_IN SAMPLE SHARD SHOW STUDENT STYLES SUITE TEST TEST_SEEDS VARIANT WITH
OWN := $(INSTRUCTOR_VARIABLES) $(CONTRIBUTOR_VARIABLES)
GRADE_TYPED := $(LAB_TYPED)
LAB_TYPED := $(filter-out $(OWN),$(LAB_TYPED))

AGAIN = $(MAKE) --no-print-directory
MAVEN := sh build/kit maven -T2
JAVA := sh build/kit run
# For a program that runs for seconds, in which the optimizing JIT compiler would double the CPU time.
BRIEF_JAVA := $(JAVA) -XX:TieredStopAtLevel=1 -XX:+UseSerialGC
# Runs a mutation tool or one of the programs among the kit's tests, with the reference solutions or SOLUTION.
TOOL_CLASSES := $(patsubst %,target/modules/labkit-%,labs/classes mutation/classes */test-classes skeletons/classes)
TOOL = MORE_CLASSES=$$(printf '%s\n' $(TOOL_CLASSES) | paste -s -d : -) exec $(JAVA)
WITH_SOLUTION = $(if $(SOLUTION),-Dsolution="$$(cd "$$SOLUTION" && pwd)")

.PHONY: FORCE tools

target/kit.jar: FORCE
	@sh build/kit

tools: target/kit.jar
	@$(MAVEN) $(WITH_SOLUTION) test-compile
