package mutants;

import static labkit.timeline.CodeTrace.ABSENT;
import static labkit.timeline.CodeTrace.OMITTED;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import labkit.events.Caller;
import labkit.events.ContractEvent;
import labkit.events.Event;
import labkit.events.MessageJson;
import labkit.events.Request;
import labkit.events.Subject;
import labkit.events.ViolationKind;
import labkit.explain.code.Lead;
import labkit.mutation.Claim;
import labkit.mutation.Claim.Check;
import labkit.mutation.Claim.Verdict;
import labkit.mutation.FieldTrace.Write;
import labkit.mutation.InnocentLayer;
import labkit.mutation.LineTrace.Visit;
import labkit.mutation.LogWitness;
import labkit.mutation.RoleWitness;
import labkit.mutation.RoleWitness.Sighting;
import labkit.mutation.SecondWitness;
import labkit.mutation.ValueWitness;
import labkit.simulator.fields.RunningThread;
import labkit.timeline.CodeTrace;
import labkit.timeline.CodeTrace.Origin;
import labkit.timeline.CodeTrace.Role;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Each check of {@code make report-checks} accepts the truth and rejects a lie. */
class PlantedLiesTest {
  private static final List<Write> HISTORY = List.of(change(1, "4"), change(3, "5"));

  /** Lines 20 to 22 run once a second. */
  private static final List<Visit> VISITS =
      Stream.of(1, 2, 3, 4)
          .flatMap(second ->
              Stream.of(20, 21, 22)
                  .map(line ->
                      new Visit(
                          second * 1_000_000_000L,
                          new RunningThread(1, OptionalInt.of(0), null),
                          "Raft.java",
                          "adopt",
                          line,
                          line,
                          "Vote")))
          .toList();

  private static Write change(int second, String value) {
    return new Write(second * 1_000_000_000L, 0, "Raft", 1, "term", -1, value, "Raft.java:20");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1.000 s: set term to 4 | 1.000 s: set term to 5
          1.000 s: called Vote() | 1.000 s: called Reply()
          1.000 s: called Vote() | 1.500 s: called Vote()
          3.000 s: set term to 5 | 3.500 s: set term to 5
          3.000 s: set term to 5 | 4.000 s: set term to 5
          3.000 s: lowered term from 4 to 5 | 3.000 s: lowered term from 6 to 5
          2.000 s: term = 4 from line 20 at 1.000 s | 4.000 s: term = 4 from line 20 at 1.000 s
          4.000 s: term = 5 from line 20 at 3.000 s | 4.000 s: term = 5 from line 20 at 1.000 s
          """)
  void secondWitnessRefutesARemark(String truth, String lie) {
    assertThat(witness(truth)).containsOnly(Verdict.UPHELD);
    assertThat(witness(lie)).contains(Verdict.FALSE);
  }

  @Test
  void secondWitnessDoesNotVouchForAFieldThatItHasNotSeen() {
    assertThat(witness("1.000 s: set log to null")).containsExactly(Verdict.UNCHECKED);
  }

  private static List<Verdict> witness(String remark) {
    return new SecondWitness(
            List.of("Raft.adopt (Raft.java:20) | term = later;", "  on S0 at " + remark))
        .check(HISTORY, VISITS).stream().map(Claim::verdict).toList();
  }

  /** One thread makes two calls, and a third call's thread dies. Each runs line 20. */
  private static final List<Sighting> CALLS =
      List.of(
          sighting(500, 1, new Event.Called(0, 1, "put", Request.Simple.OTHER)),
          sighting(600, 2, new Event.SnapshotApplied(0, 5)),
          sighting(1200, 2, new Event.Applied(0, 6, "w")),
          sighting(1500, 1, new Event.Returned(1, Event.Answer.DONE, "OK")),
          sighting(1600, 1, new Event.Called(0, 2, "put", Request.Simple.OTHER)),
          sighting(1700, 2, new Event.Called(1, 3, "put", Request.Simple.OTHER)),
          sighting(1800, 4, new Event.Applied(0, 7, "x")),
          sighting(2500, 1, new Event.Returned(2, Event.Answer.DONE, "OK")),
          sighting(3000, 2, new Event.PeriodicTaskFailed(0, Error.class, "")),
          sighting(3000, 2, new Event.Threw(0, "", false, true, Optional.empty())),
          sighting(3500, 4, new Event.Sent(1, Caller.server(1), 0, "append", MessageJson.NONE)),
          sighting(3600, 1, new Event.Delivered(1, 0)),
          sighting(4000, 2, new ContractEvent.Executed(0, 7, null, null)));

  private static Sighting sighting(int millis, int thread, Event event) {
    return new Sighting(millis * 1_000_000L, thread, event);
  }

  @ParameterizedTest
  @EnumSource(names = {"RETURNED", "DECIDED", "WAITS", "REGISTERED"})
  void roleWitnessRefutesALineFromAnotherCall(Lead.Role role) {
    assertThat(roles(lead(role, 1, 2))).containsExactly(Verdict.UPHELD);
    assertThat(roles(lead(role, 1, 1))).as("the previous call").containsExactly(Verdict.FALSE);
    assertThat(roles(lead(role, 2, 2))).as("a concurrent call").containsExactly(Verdict.FALSE);
    assertThat(roles(lead(role, 3, 2))).as("never ran").containsExactly(Verdict.FALSE);
  }

  @Test
  void roleWitnessRefutesAResultThatWasComputedBeforeTheCall() {
    assertThat(roles(lead(Lead.Role.COMPUTED, 1, 2))).containsExactly(Verdict.UPHELD);
    assertThat(roles(lead(Lead.Role.COMPUTED, 1, 1))).containsExactly(Verdict.FALSE);
  }

  @Test
  void roleWitnessRefutesAnExecutionThatDidNotThrow() {
    assertThat(roles(lead(Lead.Role.TASK_DIED, 2, 3))).containsExactly(Verdict.UPHELD);
    assertThat(roles(lead(Lead.Role.TASK_DIED, 2, 2))).as("earlier").containsExactly(Verdict.FALSE);
    assertThat(roles(lead(Lead.Role.TASK_DIED, 1, 3)))
        .as("another thread")
        .containsExactly(Verdict.FALSE);
  }

  @Test
  void roleWitnessRefutesASignalThatDidNotComeBetweenTheTestAndTheWait() {
    Lead test = lead(Lead.Role.TESTED, 1, 2);
    Lead wait = lead(Lead.Role.WAITS, 1, 2);

    assertThat(roles(test, lead(Lead.Role.SIGNALED, 2, 2), wait)).containsOnly(Verdict.UPHELD);
    assertThat(roles(test, lead(Lead.Role.SIGNALED, 2, 1), wait)).contains(Verdict.FALSE);
    assertThat(roles(test, lead(Lead.Role.SIGNALED, 2, 3), wait)).contains(Verdict.FALSE);
  }

  /** Two reports that differ in their last line, which in both has run when it says. */
  private record Lie(List<Lead> others, Lead truth, Lead lie) {
    Lie(Lead truth, Lead lie, Lead... others) {
      this(List.of(others), truth, lie);
    }

    Verdict verdictOn(Lead last) {
      return roles(Stream.concat(others.stream(), Stream.of(last)).toArray(Lead[]::new)).getLast();
    }
  }

  @ParameterizedTest
  @EnumSource
  void roleWitnessCanBothUpholdAndRefuteEveryRole(Lead.Role role) {
    Lie lie = lieAbout(role);

    assertThat(List.of(lie.truth, lie.lie)).map(Lead::role).containsOnly(role);
    assertThat(lie.verdictOn(lie.truth)).isEqualTo(Verdict.UPHELD);
    assertThat(lie.verdictOn(lie.lie)).isEqualTo(Verdict.FALSE);
  }

  /** This has no default, so a new role does not compile until a check can refute it. */
  private static Lie lieAbout(Lead.Role role) {
    Lead wait = lead(Lead.Role.WAITS, 1, 2);
    return switch (role) {
      case RETURNED, DECIDED, WAITS, REGISTERED, COMPUTED ->
          new Lie(lead(role, 1, 2), lead(role, 1, 1));
      case THREW, TASK_DIED -> new Lie(lead(role, 2, 3), lead(role, 2, 2));
      case WROTE, MISWROTE, CHANGED_COMMAND ->
          new Lie(on(21, role, ": set term to 4"), on(21, role, ": set votedFor to 4"));
      case ACTED, VIOLATED ->
          new Lie(on(22, role, ": delivered entry 7"), on(21, role, ": delivered entry 7"));
      case ALLOWED -> {
        Lead test = lead(role, 1, 2, ": this test led to line 21");
        yield new Lie(linked(test, 21, execution(1, 2)), linked(test, 21, execution(1, 1)));
      }
      case SKIPPED -> {
        Lead test = lead(role, 1, 2, ": this test skipped a line, which changes term");
        yield new Lie(linked(test, 23, Optional.empty()), linked(test, 21, Optional.empty()));
      }
      case HANDLED ->
          new Lie(
              lead(role, 1, 2, ": for entry 7, it got this far"),
              lead(role, 1, 2, ": for entry 8, it got this far"));
      case NEVER_RAN -> new Lie(unrun(23), unrun(21));
      case TOOK_VIEW ->
          new Lie(lead(role, 1, 1), lead(role, 1, 3), lead(Lead.Role.INVALIDATED_VIEW, 2, 2));
      case INVALIDATED_VIEW ->
          new Lie(lead(role, 2, 3), lead(role, 2, 1), lead(Lead.Role.TOOK_VIEW, 1, 2));
      case TESTED -> new Lie(lead(role, 1, 2), lead(role, 1, 3), wait);
      case CHANGED -> new Lie(lead(role, 2, 2), lead(role, 1, 2), wait);
      case SIGNALED -> new Lie(lead(role, 2, 2), lead(role, 2, 3), wait);
      case UNWOKEN, LOCKED, STALLED -> new Lie(on(22, role, ""), on(20, role, ""));
      case HOLDS_LOCK -> new Lie(lead(role, 1, 3), lead(role, 2, 3), on(22, Lead.Role.LOCKED, ""));
    };
  }

  @Test
  void roleWitnessRefutesAReactionToAMessageOnceTheNextHasArrived() {
    String fact = ": for the snapshot through index 5, it got this far";
    assertThat(roles(lead(Lead.Role.HANDLED, 2, 1, fact))).containsExactly(Verdict.UPHELD);
    assertThat(roles(lead(Lead.Role.HANDLED, 2, 2, fact))).containsExactly(Verdict.FALSE);
  }

  @Test
  void roleWitnessRefutesTheWrongEntryOnAThreadThatBelongsToNoCall() {
    String fact = ": this test ran (for entry %d)";
    assertThat(roles(lead(Lead.Role.HANDLED, 2, 4, fact.formatted(7))))
        .containsExactly(Verdict.UPHELD);
    assertThat(roles(lead(Lead.Role.HANDLED, 2, 4, fact.formatted(8))))
        .containsExactly(Verdict.FALSE);
  }

  @Test
  void roleWitnessRefutesAReactionToAnotherServersMessage() {
    assertThat(roles(lead(Lead.Role.HANDLED, 1, 4, ": for S1's AppendEntries, it got this far")))
        .containsExactly(Verdict.UPHELD);
    assertThat(roles(lead(Lead.Role.HANDLED, 1, 4, ": for S2's AppendEntries, it got this far")))
        .containsExactly(Verdict.FALSE);
  }

  @Test
  void logWitnessRefutesAnEntryThatIsDrawnBeforeItExists() {
    LogWitness witness = new LogWitness();
    witness.onEvent(new ContractEvent.StartReturned(0, 1, 2, 1));
    assertThat(witness.check(0, 2, 0).verdict()).isEqualTo(Verdict.UPHELD);
    assertThat(witness.check(0, 3, 0).verdict()).isEqualTo(Verdict.FALSE);
  }

  private static Lead lead(Lead.Role role, int thread, int second) {
    return lead(role, thread, second, "");
  }

  private static Lead lead(Lead.Role role, int thread, int second, String fact) {
    return new Lead(place(20), role, fact, execution(thread, second), Optional.empty());
  }

  /** A line of the failing call. */
  private static Lead on(int line, Lead.Role role, String fact) {
    return new Lead(place(line), role, fact, execution(1, 2), Optional.empty());
  }

  private static Lead unrun(int line) {
    String fact = "this line changes term, but it had not run by 3.000 s";
    return new Lead(place(line), Lead.Role.NEVER_RAN, fact, Optional.empty(), Optional.empty());
  }

  private static Lead linked(Lead lead, int line, Optional<Lead.Execution> execution) {
    Optional<Lead.Link> link = Optional.of(new Lead.Link(place(line), execution));
    return new Lead(lead.place(), lead.role(), lead.fact(), lead.execution(), link);
  }

  private static StackTraceElement place(int line) {
    return new StackTraceElement("Raft", "adopt", "Raft.java", line);
  }

  private static Optional<Lead.Execution> execution(int thread, int second) {
    return Optional.of(new Lead.Execution(0, thread, second * 1_000_000_000L));
  }

  /**
   * Once a second, two threads each make a test on line 20, set term on line 21, and send and wait
   * on line 22. The failing call is the first thread's second one.
   */
  private static List<Verdict> roles(Lead... leads) {
    List<List<String>> lines =
        List.of(
            List.of("", Visit.TEST),
            List.of("", Visit.assignmentTo("term")),
            List.of("", "send", "wait", Visit.RETURN));
    List<Visit> visits = new ArrayList<>();
    for (long second = 1; second <= 4; second++) {
      for (int number = 1; number <= 2; number++) {
        RunningThread thread = new RunningThread(number, OptionalInt.of(0), null);
        for (int line = 20; line <= 22; line++) {
          for (String callee : lines.get(line - 20)) {
            visits.add(
                new Visit(
                    second * 1_000_000_000L, thread, "Raft.java", "adopt", line, line, callee));
          }
        }
      }
    }
    Subject.Call failing = new Subject.Call(Caller.client(0), "put", 2, 1_600_000_000L);
    return new RoleWitness(List.of(leads), Optional.of(failing), Optional.empty(), CALLS, visits)
        .check().stream().map(Claim::verdict).toList();
  }

  @Test
  void innocentLayerRejectsOnlyItsOwnFaults() {
    List<String> report =
        List.of(
            "observed: " + ViolationKind.FOLLOWER_LEFT_BEHIND.headline(1, 0, 0),
            "observed: " + ViolationKind.ENTRY_SKIPPED.headline("S0", 1),
            "Fatal: no leader; busy loop: raft-0-ticker of server-0-0 spins");
    assertThat(InnocentLayer.RAFT.check(report))
        .map(Claim::verdict)
        .containsExactly(Verdict.FALSE, Verdict.UPHELD, Verdict.FALSE);
    assertThat(InnocentLayer.SERVICE.check(report))
        .map(Claim::verdict)
        .containsExactly(Verdict.UPHELD, Verdict.FALSE, Verdict.UPHELD);
  }

  @Test
  void everyMixedSolutionCanBeAssembled() throws IOException {
    for (MixedSolution solution : MixedSolution.all()) {
      assertThat(solution.sources()).containsKey(Path.of("raft/Raft.java"));
    }
  }

  @ParameterizedTest
  @CsvSource({"2, 4, UPHELD", "2, 5, FALSE", "4, 5, UPHELD", "4, 4, FALSE"})
  void checksAValueInTheCodeView(int second, String value, Verdict verdict) {
    assertThat(check(Check.CODE_VIEW, 20, List.of(second), access(0, Role.READ, value, OMITTED)))
        .containsExactly(verdict);
  }

  /** A collection that has changed since it was stored did not come from there. */
  @ParameterizedTest
  @CsvSource({"3, 5, UPHELD", "1, 5, FALSE", "3, {}, UPHELD", "1, {}, FALSE"})
  void checksAnOriginInTheCodeView(int writtenAt, String value, Verdict verdict) {
    assertThat(
            check(
                Check.CODE_VIEW_ORIGINS,
                20,
                List.of(writtenAt, 4),
                access(0, Role.WRITE, value, OMITTED),
                access(1, Role.READ, value, 0)))
        .containsExactly(verdict);
  }

  @ParameterizedTest
  @CsvSource({"20, UPHELD", "23, FALSE"})
  void checksAMarkInTheCodeView(int line, Verdict verdict) {
    assertThat(check(Check.CODE_VIEW_MARKS, line, List.of(2))).containsExactly(verdict);
  }

  private static CodeTrace.Value access(int step, Role role, String text, int from) {
    CodeTrace.Access access = new CodeTrace.Access(0, 1, 1, role == Role.WRITE, List.of());
    return new CodeTrace.Value(
        step, role, "term", text, Origin.COPY, from, from, Origin.COPY, ABSENT, ABSENT, access);
  }

  /** The trace has one line, which runs at each of these times. */
  private static List<Verdict> check(
      Check check, int line, List<Integer> seconds, CodeTrace.Value... values) {
    CodeTrace trace =
        new CodeTrace(
            List.of(new CodeTrace.SourceFile("raft/Raft.java", "")),
            List.of(new CodeTrace.Method("Raft.adopt", 0, /* isLambda= */ false)),
            List.of(
                new CodeTrace.Site(
                    0, line, ABSENT, List.of(), false, false, List.of(), null, List.of())),
            List.of("term"),
            seconds.stream()
                .map(_ -> new CodeTrace.Call(0, ABSENT, 0, 1, ABSENT, 1, true, ABSENT))
                .toList(),
            seconds.stream()
                .map(it -> new CodeTrace.Step(0, seconds.indexOf(it), 0, it * 1_000_000L, ABSENT))
                .toList(),
            List.of(values),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            0,
            5_000_000,
            /* isSameRun= */ true);
    return new ValueWitness(trace)
        .check(HISTORY, VISITS).stream()
            .filter(it -> it.check() == check)
            .map(Claim::verdict)
            .toList();
  }
}
