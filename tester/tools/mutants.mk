# The targets that measure the quality of the labs' tests; see docs/contributors/mutants.md.

# ---- Programs that run the labs' tests on many solutions or seeds and print a table.

# Its workers do the heavy work, so optimizing its own JVM would only cost CPU time.
mutants: TABLE := -XX:TieredStopAtLevel=1 -XX:+UseSerialGC mutants.MutantTable
mutants: TABLE_FLAGS = $(if $(SHOW),-show) $(if $(filter-out 0,$(RACE)),-race) $(MUTANT)
mechanical-mutants: TABLE := mutants.MechanicalTable
mechanical-mutants: TABLE_FLAGS = $(if $(SHOW),-show) $(MUTANT)
report-checks: TABLE := -XX:TieredStopAtLevel=1 -XX:+UseSerialGC mutants.ReportCheckTable
report-checks: TABLE_FLAGS = $(if $(SHOW),-show) $(MUTANT)
correct-variants: TABLE := correct.VariantTable
correct-variants: TABLE_FLAGS = $(VARIANT)
circumstances: TABLE := -XX:TieredStopAtLevel=1 -XX:+UseSerialGC mutants.CircumstanceTable
circumstances: TABLE_FLAGS = $(if $(SHOW),-show) $(VARIANT)

TABLES := mutants mechanical-mutants report-checks correct-variants circumstances
.PHONY: $(TABLES)
$(TABLES): tools
	@$(TOOL) $(TABLE) -j $(or $(J),1) $(if $(LAST_SEED),-seeds $(LAST_SEED)) $(if $(OF),-of $(OF)) $(SHARD:%=-shard %) \
	  $(if $(WITH),-tests '$(WITH)') $(if $(FINISHED),-finished) $(TABLE_FLAGS)

# ---- A correct solution whose design is drawn from the seed of each run.

.PHONY: designs quick-designs show-designs

DRAWN := src/test/fixtures/drawn
DESIGN_SEEDS := $(or $(SEEDS),$(if $(SEED),$(SEED)-$(SEED)),1-20)
# torture4 includes the torture tests of Lab 3.
DESIGN_LABS := kvsrv1 lock1 torture2 raft1 rsm1 kvraft1 torture4 shardkv torture5 production
# The default plan has all script, contract and Lab 6 tests, and the torture tests that tests.txt puts in a part.
DESIGN_TESTS = Script|Contract|6[ABC]$$$(shell sed -n 's/^\(Test[A-Za-z0-9]*\) in .*/|\1$$/p' \
  tester/grading/src/main/resources/labkit/grader/grades/tests.txt | tr -d '\n')

# Continues after a lab has failed, so that one long run reports everything.
designs:
	@failed=; for lab in $(DESIGN_LABS); do \
	  $(AGAIN) SOLUTION=$(DRAWN) SEEDS=$(DESIGN_SEEDS) SEED= RUN='-run $(DESIGN_TESTS)' $$lab || failed="$$failed $$lab"; \
	done; \
	[ -z "$$failed" ] || { echo "Random designs failed in$$failed. make SEED=N show-designs prints design N."; exit 1; }

# The sample for CI. Lab 4's designs run on a randomized Raft too. The other labs are left to more-seeds.
quick-designs:
	@$(AGAIN) SEEDS=1-2 DESIGN_LABS='kvsrv1 rsm1 kvraft1' designs

show-designs: tools
	@classes=$$(sh lab SOLUTION=$(DRAWN) class-path shardkv kvraft1 | paste -s -d : -) && \
	  MORE_CLASSES=$$classes:target/modules/labkit-mutation/classes exec $(JAVA) correct.DesignPrinter $(DESIGN_SEEDS) \
	  $(notdir $(patsubst %/Design.java,%,$(wildcard $(DRAWN)/*/Design.java)))
