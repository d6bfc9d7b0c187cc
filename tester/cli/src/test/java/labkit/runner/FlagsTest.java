package labkit.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.constant.ClassDesc;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.GoldenFile;
import labkit.ProjectLayout;
import labkit.UsageException;
import labkit.engine.Machine;
import labkit.files.FileTree;
import labkit.simulator.choices.Fault;
import labkit.verdict.WorkerSetup;
import labkit.verdict.WorkerSetup.MonitorMode;
import labkit.workers.Jit;
import org.apache.commons.lang3.StringUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Flag syntax, defaults and error messages. */
class FlagsTest {

  @Test
  void workersWithMoreRunsInvestMoreInCompiling() {
    assertThat(Stream.of(1, 199, 200, 1_000_000).map(Jit::forCost))
        .containsExactly(Jit.QUICK, Jit.QUICK, Jit.LIGHT, Jit.FULL);
    assertThat(Jit.cost(70, "raft.TortureTest")).isGreaterThan(Jit.cost(70, "raft.RaftTest"));
    assertThat(Jit.forCost(Jit.cost(Long.MAX_VALUE / 2, "raft.TortureTest"))).isEqualTo(Jit.FULL);

    assertThat(parse("-seeds=1-9").workers().program().command(Jit.LIGHT))
        .containsSubsequence("@build/sim.args", "-XX:TieredStopAtLevel=4", "-cp");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # One dash or two, with an equals sign or without; of two values the last counts.
          -run=4A                      | runFilter | 4A
          --run=4A                     | runFilter | 4A
          -run 4A                      | runFilter | 4A
          --run 4A                     | runFilter | 4A
          -count 2 -count 3            | count   | 3
          ''                           | verbose | true
          -v                           | verbose | true
          -v=true                      | verbose | true
          -v=false                     | verbose | false
          ''                           | timelines | FAILED
          -vis always                  | timelines | ALL
          -vis=never                   | timelines | NONE
          # Durations as Go writes them.
          -timeout 90s                 | timeout | PT1M30S
          -timeout 10m                 | timeout | PT10M
          -timeout 1h30m               | timeout | PT1H30M
          -timeout 1.5s                | timeout | PT1.5S
          -timeout 500ms               | timeout | PT0.5S
          -timeout 0                   | timeout | PT0S
          # Real time, unless it is told to simulate or gets seeds.
          ''                           | sim     | false
          -sim                         | sim     | true
          -sim=false                   | sim     | false
          -seeds=5                     | sim     | true
          -run TestX/seed=2            | sim     | true
          -run TestX/seed=2            | seed    | 2
          -seeds 3-17                  | seeds   | SeedRange[first=3, last=17]
          -seeds=5                     | seeds   | SeedRange[first=5, last=5]
          -seeds=1-5 -run TestX/seed=2 | seeds   | SeedRange[first=1, last=5]
          """)
  void readsAFlag(String typed, String field, String value) {
    assertThat(parse(typed)).extracting(field).hasToString(value);
  }

  @Test
  void strictMonitorsStayOnWhenOnlyResultsAreWanted() {
    WorkerSetup setup = parse("-monitors=strict -sim").workerSetup().resultsOnly();

    assertThat(setup.monitorMode()).isEqualTo(MonitorMode.STRICT);
    assertThat(setup.tracing()).isEqualTo(WorkerSetup.Tracing.FOR_VERDICTS);
  }

  @Test
  void picksRandomSeedByDefault() {
    assertThat(parse("").seed).isBetween(1L, 999_999L);
  }

  @Test
  void asksForARangeIfSeveralSeedsAreNamed() {
    assertThatThrownBy(() -> parse("-run=X/seed=2|Y/seed=7"))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining("-seeds=2-7");
  }

  @Test
  void noOtherClassAssignsAFlag() throws IOException, URISyntaxException {
    Path folder =
        Path.of(Objects.requireNonNull(Flags.class.getResource("Flags.class")).toURI()).getParent();
    Set<ClassDesc> owners =
        Set.of(ClassDesc.of(Flags.class.getName()), ClassDesc.of(SimulationFlags.class.getName()));
    Set<ClassDesc> writers = new HashSet<>();
    for (Path file : FileTree.files(Objects.requireNonNull(folder))) {
      if (file.toString().endsWith(".class")) {
        ClassModel type = ClassFile.of().parse(file);
        type.methods().stream()
            .flatMap(method -> method.code().stream())
            .flatMap(CodeModel::elementStream)
            .filter(it ->
                it instanceof FieldInstruction field
                    && field.opcode() == Opcode.PUTFIELD
                    && owners.contains(field.owner().asSymbol()))
            .forEach(_ -> writers.add(type.thisClass().asSymbol()));
      }
    }

    assertThat(writers).isEqualTo(owners);
  }

  @Test
  void readsAListOfFaults() {
    assertThat(parse("-sim -faults pause,slow-disk").simulation.faults)
        .containsExactly(Fault.PAUSE, Fault.SLOW_DISK);
  }

  @Test
  void startsNoMoreWorkersThanTheMemoryHolds() {
    assertThat(parse("-seeds=1-9").workers().program().command(Jit.QUICK)).contains("-Xmx1024m");
    assertThat(parse("-seeds=1-9 -j=1000000").workers().maxCount()).isBetween(1, 100_000);
  }

  @ParameterizedTest
  @CsvSource({
    "8192, -j 8, 512",
    "8192, -j 4, 1280",
    "8192, -j 4 -process all, 768",
    "90000, -j 2, 3072"
  })
  void parallelWorkersShareTheMemory(long totalMb, String arguments, int heapMb) {
    Machine machine =
        new Machine() {
          @Override
          public int cores() {
            return 8;
          }

          @Override
          public long memoryMb() {
            return totalMb;
          }
        };

    assertThat(new WorkerPlan(parse(arguments), machine).program().jvm().heapMb())
        .isEqualTo(heapMb);
  }

  @ParameterizedTest
  @CsvSource({
    "-seeds=1-9 -vis=always, VIS_ENABLE",
    "-seeds=1-9 -trace=all, TRACE",
    "-seeds=1-9 -field=all, FIELD",
    "-seeds=1-9 -j=1000000, J=1000000",
    "-vis=never -vis-file=a.html, VIS_FILE",
    "-sim -j=2, J ",
    "-sim -why -only=none, why",
    "-debug-server=2, DEBUG_SERVER",
    "-monitors=attack, -monitors"
  })
  void notesASettingThatHasNoEffect(String arguments, String setting) {
    assertThat(parse(arguments).ignoredSettings()).singleElement().asString().contains(setting);
  }

  @ParameterizedTest
  @CsvSource({
    "-field=log, SIM=1",
    "-sim -field=log[1], not a field name",
    "-sim -field=S1., not a field name",
    "-sim -stop=3, FIELD",
    "-sim -stop=0, number",
    "-sim -stop=rpc3, DEBUG=1"
  })
  void rejectsAFieldOrStopThatCannotWork(String arguments, String advice) {
    assertThatThrownBy(() -> parse(arguments))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining(advice);
  }

  @Test
  void aSweepRecordsNoFields() {
    assertThat(parse("-seeds=1-9 -field=all").workerSetup())
        .isEqualTo(parse("-seeds=1-9").workerSetup());
  }

  @Test
  void notesNothingIfEverySettingApplies() {
    assertThat(parse("-sim -why -vis=always -trace=all").ignoredSettings()).isEmpty();
  }

  @Test
  void realTimeTestsRunInParallelOnlyOnRequest() {
    assertThat(parse("-v").workers().maxCount()).isEqualTo(1);
    assertThat(parse("-parallel 1").workers().isParallel()).isFalse();
    assertThat(parse("-parallel 4 -sim").workers().isParallel()).isFalse();
    assertThat(parse("-parallel 4").workers().isParallel()).isTrue();
    assertThat(parse("-j 1000000").workers().maxCount())
        .isBetween(1, parse("-v").workers().realTimeCapacity());
  }

  @Test
  void saysWhyTestsCannotRunInParallel() {
    Flags debugged =
        parse(
            new Launch(
                ProjectLayout.CURRENT, "make", "", false, false, 5005, List.of(), Machine.LOCAL),
            "-j=4");
    assertThat(debugged.workers().isParallel()).isFalse();
    assertThat(debugged.workers().whyNotParallel().orElseThrow()).contains("DEBUG");
    assertThat(parse("-j 4 -vis-file run.html").workers().whyNotParallel().orElseThrow())
        .contains("VIS_FILE");
    assertThat(parse("-vis-file run.html").workers().whyNotParallel()).isEmpty();
  }

  @Test
  void refusesToSimulateTestsThatRunOnlyInRealTime() {
    assertThatThrownBy(() ->
            parse(
                new Launch(
                    ProjectLayout.CURRENT, "make", "", false, true, 0, List.of(), Machine.LOCAL),
                "-sim"))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining("FOLDER");
  }

  @Test
  void everyVariableWithAFlagNamesOneThatExists() {
    assertThat(Variable.values())
        .filteredOn(variable -> variable.flag != null)
        .allSatisfy(variable ->
            assertThat(catchThrowable(() -> parse(variable.flag + "=1 -count=0")))
                .hasMessageNotContaining("unknown flag"));
  }

  /** Invalid command lines, each with the flag or value that its error must name. */
  static Stream<Arguments> invalid() {
    return """
    -bench                     ; -bench
    sometimes                  ; sometimes
    -run=(                     ; '('
    -skip=*                    ; -skip
    -run=*/seed=2              ; '*'
    -run=TestX/y               ; TestX/y
    -run=X/seed=2/y            ; X/seed=2/y
    -run=X/seed=2 -seed=3      ; -seed
    -run                       ; -run
    -count=x                   ; -count
    -count=0                   ; -count
    -timeout=3x                ; 3x
    -timeout=-3s               ; -timeout
    -seed=1.5                  ; 1.5
    -v=maybe                   ; maybe
    -xml=no/such/x.xml         ; no/such/x.xml
    -xml=src                   ; src
    -xml=/                     ; -xml
    -sim=maybe                 ; maybe
    -seeds=9-3                 ; 9-3
    -seeds=few                 ; few
    -seeds=-3                  ; -3
    -seeds=1 -seed=1           ; -seeds
    -seeds=1 -count=2          ; -count
    -seeds=1 -xml=x            ; -xml
    -vis sometimes             ; sometimes
    -vis-file src              ; src
    -vis-file README.md        ; README.md
    -xml=pom.xml               ; pom.xml
    -j=0                       ; -j
    -j=many                    ; many
    -monitors=x                ; -monitors
    -twice                     ; -twice
    -race                      ; -race
    -faults=pause              ; -faults
    -sim -faults=x             ; 'x'
    -sim -stale                ; -stale
    -why                       ; -why
    -only=none                 ; -only
    -sim -only=yeld            ; yeld
    -sim -only=ZZZZZZZZZZZZZ   ; ZZZZZZZZZZZZZ
    -process=two               ; two
    -sim -process=1            ; -process
    -run=X/seed=2|Y/seed=7     ; -seeds=2-7
    """
        .lines()
        .map(line ->
            Arguments.of(
                StringUtils.substringBefore(line, ";").strip(),
                StringUtils.substringAfter(line, ";").strip()));
  }

  @ParameterizedTest
  @MethodSource("invalid")
  void rejectsAnInvalidFlagInOneLineThatNamesIt(String typed, String culprit) {
    assertThatThrownBy(() -> parse(typed))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining(culprit)
        .message()
        .hasLineCount(1);
  }

  @Tag("golden")
  @Test
  void usageErrorsMatchGoldenFile() {
    String errors =
        invalid()
            .map(each -> String.valueOf(each.get()[0]))
            .map(typed -> typed + "\n    " + catchThrowable(() -> parse(typed)).getMessage())
            .collect(Collectors.joining("\n"));
    GoldenFile.assertMatches("flag-errors", errors.replace(Path.of("").toAbsolutePath() + "/", ""));
  }

  private static Flags parse(Launch launch, String flag) {
    return Flags.parse(Map.of(), List.of("some.Class", flag), launch);
  }

  private static Flags parse(String typed) {
    return Flags.parse(("some.Class " + typed).strip().split(" ", -1));
  }
}
