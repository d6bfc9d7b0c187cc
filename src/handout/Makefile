# Run `make` to list the lab commands. Each target delegates to ./lab.
# This file must work with GNU make 3.81.

# Pass NAME=value arguments to ./lab verbatim, through the environment, so that neither make
# nor the shell expands them.
LAB_TYPED := $(foreach name,$(.VARIABLES),$(if $(filter command,$(origin $(name))),$(name)))
$(foreach name,$(LAB_TYPED),$(eval override $(name) := $$(value $(name))))
export LAB_TYPED $(LAB_TYPED)

ifeq ($(wildcard build/labs),)
$(error build/labs is missing. Unpack the archive into a new folder and copy it from there. If this is a clone, check that build/ was committed)
endif
LABS := $(shell LC_ALL=C sed -n 's/^\([a-z][a-z0-9_-]*\) .*/\1/p' build/labs | awk '!seen[$$0]++')
# The kit's own repository defines its own test and grade targets, which test the kit and grade a class.
COMMANDS := $(sort $(LABS) all $(if $(wildcard lib/kit.jar),test grade) check check-submission serve timeline)
MODIFIERS := why play explore

# Every target that has a rule, including those of a file that includes this one.
KNOWN_GOALS = $(shell LC_ALL=C MAKEFLAGS= $(MAKE) -f $(firstword $(MAKEFILE_LIST)) -pqr help 2>/dev/null | \
  awk -F: '/^[^. \t][^ =]*::?( |$$)/ && last !~ /^. Not a target/ { print $$1 } { last = $$0 }')

# Make would notice a mistyped goal only after running the goals before it. So ./lab checks any goal without a rule
# right away, as well as any series of labs. A goal that it accepts is a lab whose line LABS did not recognize.
OTHER_GOALS := $(filter-out $(COMMANDS) help $(MODIFIERS) clean list-targets,$(MAKECMDGOALS))
UNKNOWN_GOALS := $(if $(OTHER_GOALS),$(filter-out $(KNOWN_GOALS),$(OTHER_GOALS)))
ifneq ($(UNKNOWN_GOALS)$(word 2,$(filter $(LABS),$(MAKECMDGOALS))),)
QUOTED_GOALS := $(foreach goal,$(filter $(LABS) $(UNKNOWN_GOALS),$(MAKECMDGOALS)),'$(subst ','\'',$(goal))')
$(if $(shell LAB_TYPED= sh lab check-targets $(QUOTED_GOALS) >&2 || echo refused),$(error Nothing was run))
COMMANDS += $(UNKNOWN_GOALS)
endif

.DEFAULT_GOAL := help
.NOTPARALLEL:
.PHONY: $(COMMANDS) help $(MODIFIERS) clean list-targets

$(COMMANDS):
	@exec sh lab $(filter $(MODIFIERS),$(MAKECMDGOALS)) $@

help::
	@sh lab help

clean:
	@[ ! -e target ] || LAB_TYPED= sh lab clean

# The targets that ./lab may pass to make. They exclude those that make passes to ./lab, so the two cannot loop.
list-targets:
	@:$(info $(filter-out $(COMMANDS) $(MODIFIERS),$(KNOWN_GOALS)))

# These modify another target: why precedes the arguments of a replay line, and the others precede a lab.
$(MODIFIERS):
	@$(if $(filter-out $(MODIFIERS),$(MAKECMDGOALS)),:,exec sh lab $@)
