# The benchmarks behind the figures in docs/contributors/performance.md. Their code is in tester/bench.

BENCHMARKS := targets-bench grade-bench start-bench kit-bench sim-bench races-bench events-bench page-bench play-bench process-bench \
  checker-bench model-bench words-bench parallel-bench serve-bench code-bench
.PHONY: bench bench-classes $(BENCHMARKS)
bench: $(filter-out $(if $(PORCUPINE),,model-bench),$(BENCHMARKS))
$(BENCHMARKS): bench-classes

bench-classes: target/kit.jar
	@$(MAVEN) -Pbench $(WITH_SOLUTION) test-compile

BENCH_CLASSES := target/modules/labkit-bench/test-classes:$$(cat target/modules/labkit-bench/class-path)
BENCH := MORE_CLASSES=$(BENCH_CLASSES) $(JAVA)
# Runs a benchmark with the class path that ./lab compiles for these arguments: $(call IN_LAB,raft1)
IN_LAB = classes=$$(sh lab class-path $(1)) && MORE_CLASSES=$$classes:$(BENCH_CLASSES) $(JAVA)
# Prints the lines of command $(1) that grep selects with $(2). A pipe would hide the command's failure.
GREP_OUTPUT = output=$$($(1)) || { printf '%s\n' "$$output"; exit 1; }; printf '%s\n' "$$output" | grep $(2)
# The course's labs, without their torture tests.
COURSE := $(filter-out torture%,$(LABS))
TEST_OF = $(shell awk '$$1 == "$(1)" { print $$3 }' build/labs)
# Runs benchmark $(1) with JVM flags $(2), in a separate simulator process for each lab.
IN_EACH_LAB = $(foreach lab,$(filter-out extension%,$(COURSE)),$(call IN_LAB,$(lab)) @build/sim.args $(2) \
  bench.$(1) $(lab) $(call TEST_OF,$(lab)) $(if $(filter $(firstword $(COURSE)),$(lab)),head) &&) true

# Whole commands, with the reference or with STUDENT=DIR. BASELINE=DIR alternates with another checkout.
# N is the number of rounds, and WITH selects the commands that contain a word, such as grade.
targets-bench:
	@$(BENCH) bench.TargetsBenchmark $(if $(STUDENT),-solution '$(STUDENT)') $(if $(BASELINE),-baseline '$(BASELINE)') \
	  $(N:%=-rounds %) $(if $(WITH),-only '$(WITH)')

# How long a student waits for make grade, with the reference or with STUDENT=DIR. BASELINE=DIR alternates with another
# checkout. N is the number of mutants, and WITH selects some of "lab3 lab4 lab5 mutants". Add "passes" to
# leave out the labs' failures.
grade-bench:
	@$(BENCH) bench.GradeBenchmark $(if $(STUDENT),-solution '$(STUDENT)') $(if $(BASELINE),-baseline '$(BASELINE)') \
	  $(N:%=-mutants %) $(if $(WITH),-only '$(WITH)')

# How long students wait for the first line of output. HANDOUTS lists the zips to compare, such as earlier releases.
HANDOUTS ?= target/handout/raft-labs.zip
start-bench: handout
	@$(BENCH) bench.StartBenchmark $(HANDOUTS)

kit-bench:
	@$(BENCH) --sun-misc-unsafe-memory-access=allow bench.Main

# Simulator speed, with the JIT settings of a short sweep and of a long one.
sim-bench:
	@jit=$$($(BENCH) bench.JitOptions LIGHT) && $(call IN_EACH_LAB,SimulationBenchmark,$$jit)
	@jit=$$($(BENCH) bench.JitOptions FULL) && $(call IN_EACH_LAB,SimulationBenchmark,$$jit -Dbench.long=true)

# The cost of race detection, for each lab or for one: make RACES_IN=raft1 races-bench.
RACES_IN ?= $(COURSE) torture4 torture
races-bench:
	@mkdir -p target/$@ && echo '| lab | CPU s without | with | ratio | runs |' && echo '| --- | ---: | ---: | ---: | --- |'
	@$(foreach lab,$(RACES_IN),$(foreach races,false true,$(call IN_LAB,$(lab)) @build/sim.args \
	  -Dsimulator.races=$(races) bench.RacesBenchmark $(lab) $(call TEST_OF,$(lab)) target/$@/$(lab) &&)) true

# The cost of recording the events for a timeline.
events-bench:
	@$(call IN_EACH_LAB,EventsBenchmark,-Xmn64m)

# The timeline of a large run, in a browser.
page-bench:
	@$(BENCH) labkit.viewer.PageBenchmark

# What the Code view adds to a replay and to its page. BASELINE=DIR alternates with another checkout.
code-bench:
	@$(BENCH) labkit.viewer.CodeCostBenchmark $(if $(BASELINE),'$(BASELINE)')

# A click in the playground: in the simulator process and in a browser.
play-bench:
	@$(call GREP_OUTPUT,$(call IN_LAB,SCRIPT=figure-8 raft1) @build/sim.args -Xmn64m bench.PlayBenchmark,"^|")
	@$(BENCH) labkit.viewer.ClickBenchmark

# Servers as processes: a restart, 20,000 Puts, and the IN_TURN tests with and without processes. PART selects which.
PART ?= restarts puts tests
IN_TURN ?= ^(TestBasic4B|TestSpeed4B|TestOnePartition4B|TestPersistOneClient4B)
process-bench:
	@sh lab record-caches
	@$(foreach part,$(filter-out tests,$(PART)),$(call IN_LAB,kvraft1) kvraft.ProcessBenchmark $(part) &&) true
	@$(if $(filter tests,$(PART)),for process in 0 1; do echo "PROCESS=$$process" && \
	  $(call GREP_OUTPUT,$(AGAIN) $(REAL_TIME) PROCESS=$$process RUN='-v -run "$(IN_TURN)"' kvraft1,-e Passed -e ok); done)

# Real-time labs one test at a time, and then with J (default 8). RUN selects a subset.
parallel-bench:
	@mkdir -p target/$@ && sh lab record-caches
	@echo '| labs | s, one at a time | s, J=$(or $(J),8) | ratio |' && echo '| --- | ---: | ---: | ---: |'
	@for labs in raft1 'rsm1 kvraft1'; do seconds=; for j in 1 $(or $(J),8); do \
	  log=target/$@/$${labs%% *}-$$j.log start=$$(date +%s); \
	  $(AGAIN) $(REAL_TIME) J=$$j $$labs >$$log 2>&1 || { echo "$$labs failed; see $$log"; exit 1; }; \
	  seconds="$$seconds $$(($$(date +%s) - start))"; done; \
	  echo $$seconds | awk -v labs="$$labs" '{ printf "| %s | %d | %d | %.2f |\n", labs, $$1, $$2, $$2 / $$1 }'; done

checker-bench:
	@$(BENCH) -Xmx8g labkit.checker.CheckerBench 1000 10000 100000 1000000

# The general checker against Porcupine. PORCUPINE is a checkout of github.com/anishathalye/porcupine, and go must be on
# the PATH. The overlay adds a file to Porcupine's tests without changing the checkout.
model-bench:
	@[ -d "$(PORCUPINE)/test_data" ] || { echo 'Set PORCUPINE to a checkout of Porcupine.' >&2; exit 2; }
	@mkdir -p target/$@
	@echo '{"Replace": {"timing_test.go": "$(CURDIR)/tester/bench/src/test/go/timing_test.go"}}' >target/$@/overlay.json
	@out="$(CURDIR)/target/$@" && cd "$(PORCUPINE)" && \
	  GOCACHE="$$out/cache" go test -c -vet=off -overlay "$$out/overlay.json" -o "$$out/porcupine"
	@$(BENCH) labkit.checker.ModelBenchmark "$(PORCUPINE)" target/$@/porcupine

# Word count on MB megabytes of text: with one thread, with the solution's workers, and with sort.
MB ?= 1000
words-bench:
	@$(BENCH) mr.WordsBenchmark target/$@/texts $(MB)
	@$(BENCH) mr.WordsBenchmark target/$@/texts
	@$(call GREP_OUTPUT,$(AGAIN) $(REAL_TIME) FOLDER=target/$@/texts mr,-e workers -e different -e Passed)
	@echo 'sort and uniq:' && time -p sh -c "cat target/$@/texts/* | tr -cs A-Za-z '\n' | LC_ALL=C sort | uniq -c" | wc -l
	@rm -rf target/$@/texts

# The service of `make serve` against a three-node etcd, which must be on the PATH (Debian: etcd-server).
serve-bench:
	@$(call IN_LAB,kvraft1) labkit.serve.ServeBenchmark target/$@
