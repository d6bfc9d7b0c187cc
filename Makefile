# Runs the labs, builds handouts and grades them. `make` alone lists the targets and variables.
#
#   make demo                              plant a bug in the reference solution, and watch a test find it
#   make rsm1                              run Lab 4A's tests in real time
#   make SEEDS=1-20 RUN="-run 4B" kvraft1  simulate Lab 4B's tests, each with 20 seeds
#   make handout PARTS=4 OUT=..            write a folder in which to do Lab 4 yourself
#
# This file and those that it includes must work with GNU make 3.81.

# ---- The labs. The students' Makefile turns each line of build/labs into a target: `make rsm1` runs `./lab rsm1`.
#
#   mr                   Lab 1: MapReduce
#   kvsrv1 lock1         Lab 2: the key/value server and the lock
#   raft1                Lab 3: Raft
#   rsm1                 Lab 4A: the replicated state machine
#   kvraft1              Labs 4B and 4C: the key/value service
#   shardkv extension5   Lab 5: the sharded key/value service, and an example extension
#   production           Lab 6: Raft in production
#   all                  all of the above
#   torture2 torture3 torture4 torture5   harsher faults for Labs 2 to 5

include src/handout/Makefile

# ---- The kit.

include tester/tools/kit.mk

INSTRUCTOR_TARGETS := test handout grade javadoc
.PHONY: $(INSTRUCTOR_TARGETS)

# The kit's quick tests, and every lab in simulation.
test: quick-tests

# The students' folder and zip, for the labs in PARTS. What they need from other labs is included compiled, and so is
# RAFT, if set. PLAN is the assignment or its plan, NAME names the folder and zip, and the file INTRO opens its README.
# With REPO, the handout is staged in that clone of the students' repository instead, and OVERRIDE names
# what that update may undo.
# The shell reads these variables from its environment, so they may contain any character. One that another program
# has exported does not count.
if_typed = $(if $(filter command override,$(origin $1)),$2)
handout: target/kit.jar
	@sh lab check-targets
	@sh build/kit tool labkit.handout.HandoutCommand "$(call if_typed,OUT,$$OUT)" "$${PARTS-}" \
	  "$(call if_typed,PLAN,$$PLAN)" "$(call if_typed,NAME,$$NAME)" "$(call if_typed,INTRO,$$INTRO)" \
	  "$(call if_typed,REPO,$$REPO)" "$(call if_typed,OVERRIDE,$$OVERRIDE)"

# Grades a class; see docs/instructors/grading.md. The variables reach the grader exactly as they were typed.
grade: export GRADE_TYPED := $(GRADE_TYPED)
grade:
	@exec env GRADE_BY=make sh build/grade run

javadoc: target/kit.jar
	@sh tester/tools/javadoc target
	@echo 'wrote target/javadoc/index.html'

# The failure that the README shows.
demo: FORCE
	@sh tester/tools/demo

help::
	@echo
	@echo '  demo              plant a bug in a copy of the reference solution, and watch a test find it'
	@echo '  handout           build the student folder and zip: PLAN=lab4 PARTS="3 4" NAME=cs451 INTRO=FILE'
	@echo '                    or stage an update in a clone of their repository: PLAN=lab4 REPO=../labs'
	@echo '  grade             grade a class; see docs/instructors/grading.md'
	@echo '  javadoc           document the API for writing your own lab'
	@echo '  help-dev          list the targets for working on the kit itself'

# ---- For contributors. `make help-dev` lists these targets.

include tester/tools/dev.mk tester/tools/mutants.mk tester/tools/bench.mk
