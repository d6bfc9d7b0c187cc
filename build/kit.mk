# What the root Makefile and the other files here share: how to build the kit and run its programs.

# The variables of the kit's own targets. ./lab refuses names that it does not know, so it is not told about these.
OWN := ALL_SEEDS BASELINE DESIGN_LABS FINISHED HANDOUTS IN_TURN ISOLATION KEY LAST_SEED LEFT_OUT MB MISTAKE MODULE MUTANT N OF \
  OUT PART PARTS PICTURE PLAN PORCUPINE RACES_IN SHARD SHOW STUDENT STYLES SUBMISSIONS TEST TEST_SEEDS VARIANT WHY WITH
GRADE_TYPED := $(LAB_TYPED)
LAB_TYPED := $(filter-out $(OWN),$(LAB_TYPED))

AGAIN = $(MAKE) --no-print-directory
MAVEN := sh build/kit maven -T2
JAVA := sh build/kit run
# Runs one of the programs among the kit's tests, with the reference solutions or SOLUTION.
TOOL = MORE_CLASSES=target/modules/labkit-labs/classes$$(printf :%s target/modules/*/test-classes) exec $(JAVA)
WITH_SOLUTION = $(if $(SOLUTION),-Dsolution="$$(cd "$$SOLUTION" && pwd)")

.PHONY: FORCE tools

target/kit.jar: FORCE
	@sh build/kit

tools: target/kit.jar
	@$(MAVEN) $(WITH_SOLUTION) test-compile
