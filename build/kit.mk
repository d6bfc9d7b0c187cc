# Builds target/kit.jar: the kit's own code, with the files of src/main/java that build/kit-files lists. It is
# compiled without the solution's files, so that it cannot depend on them.
#
# Maven would add seconds to each build, so it only finds the libraries (build/env, when pom.xml has changed).
# This file must work with GNU make 3.81 and the tools of BSD and macOS.

MVN ?= mvn
.DELETE_ON_ERROR:

# A line that begins with ! names files that are a solution's own, such as a package raft.rpc.
LISTED := $(shell cat build/kit-files)
MAIN_FILES = $(wildcard $(addprefix src/main/java/,$(1)))
NAMED := $(call MAIN_FILES,$(filter-out !% */rpc/%,$(LISTED)))
# */rpc stands for the packages that a skeleton, a test or another contract uses. Any other package rpc is part of a
# solution, and must stay out of the jar that students get.
RPC_USERS := src/skeleton/java $(wildcard $(patsubst src/main/%,src/test/%,$(wildcard src/main/java/*))) $(NAMED)
SHARED_RPC := $(sort $(subst .,/,$(shell grep -rhosE --include='*.java' '[A-Za-z0-9_]+\.rpc\.' $(RPC_USERS))))
IN_SHARED_RPC := $(foreach folder,$(SHARED_RPC),$(patsubst */rpc/%,$(folder)%,$(filter */rpc/%,$(LISTED))))
KIT_MAIN := $(filter-out $(call MAIN_FILES,$(patsubst !%,%,$(filter !%,$(LISTED)))), \
  $(sort $(NAMED) $(call MAIN_FILES,$(IN_SHARED_RPC))))
TESTER := $(shell find tester -name '*.java' ! -name '.*')
KIT := $(KIT_MAIN) $(TESTER)
# What the tester reads at run time, by the names that it has below tester/.
RESOURCES := $(shell cd ./tester && find . -type f ! -name '*.java' ! -name '.*')
# Tests run them, too.
SCRIPTS := $(shell find scripts -name '*.play' ! -name '.*' ! -name '* *' 2>/dev/null)

# All targets except help and clean need a JDK and the libraries.
ifneq ($(filter-out help clean,$(or $(MAKECMDGOALS),help)),)
PROBLEM := $(shell JAVA_HOME="$(JAVA_HOME)" sh build/env "$(MVN)")
ifneq ($(PROBLEM),)
$(error $(PROBLEM))
endif
include target/env.mk
export LIBS_OF_POM
endif

JAVAC := "$(JDK)/bin/javac" -J-XX:+UseSerialGC -J-XX:TieredStopAtLevel=1
JAVAC_FLAGS = $(RELEASE_FLAG) -g -parameters -proc:none -encoding UTF-8
JAVA := "$(JDK)/bin/java" -Xlog:aot=off -Xlog:cds=off @build/jvm.args

# Changes when a file is added, deleted or replaced by an older one, which the files' times do not show.
target/kit.list: FORCE
	@sums=$$(cksum $(KIT_FILES)); echo "$$sums" | cmp -s - $@ || echo "$$sums" >$@
KIT_FILES := $(sort $(KIT) $(RESOURCES:./%=tester/%) $(SCRIPTS))

# The main class is also compiled for old JVMs: it tells them what is needed.
START := labkit/command/Start

# Written to a temporary folder first, because two makes may run at once.
target/kit.jar: target/env.mk target/kit.list build/manifest $(KIT) $(RESOURCES:./%=tester/%) $(SCRIPTS)
	@echo 'Building the kit...' >&2
	@dir=$$(mktemp -d target/kit.XXXXXX) && \
	$(JAVAC) $(JAVAC_FLAGS) -d $$dir -cp "$(JARS)" $(KIT) && \
	$(JAVAC) --release 8 -Xlint:-options -nowarn -proc:none -d $$dir tester/$(START).java && \
	(cd tester && tar cf - $(RESOURCES)) | (cd $$dir && tar xf -) && \
	$(if $(SCRIPTS),tar cf - $(SCRIPTS) | (cd $$dir && tar xf -) &&) \
	"$(JDK)/bin/jar" --create --no-compress --file $$dir.hooks -C $$dir labkit/simulator/hooks && \
	"$(JDK)/bin/jar" --create --no-compress --manifest build/manifest --file $$dir.jar -C $$dir . && \
	mv -f $$dir.hooks target/hooks.jar && mv -f $$dir.jar $@; \
	status=$$?; rm -rf $$dir $$dir.hooks $$dir.jar; exit $$status

.PHONY: FORCE
