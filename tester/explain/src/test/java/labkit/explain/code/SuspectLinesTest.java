package labkit.explain.code;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.events.EventLog;
import labkit.events.MessageJson;
import labkit.events.RecordedEvent;
import labkit.events.Subject;
import labkit.events.TraceLevel;
import labkit.simulator.Simulation;
import labkit.simulator.SimulationOptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import simulated.WrongResults;

/** The lines behind a wrong result. No name helps here, because there is no message. */
@Tag("simulated")
class SuspectLinesTest {

  static {
    Simulation.prepare("simulated.WrongResults");
  }

  private static final class Run {

    private final Supplier<WrongResults.Server> server;
    private Optional<RecordedEvent> result = Optional.empty();

    Run(Supplier<WrongResults.Server> server) {
      this.server = server;
    }

    Simulation.Outcome simulate() {
      return Simulation.run(1, SimulationOptions.DEFAULT, this::body);
    }

    private void body() throws InterruptedException {
      EventLog log = new EventLog(Simulation::nanosSinceStart, TraceLevel.EVENTS_ONLY);
      try {
        int answer = server.get().answer(handler -> call(log, handler));
        log.add(new Event.Returned(0, Event.Answer.DONE, String.valueOf(answer)));
        result = Optional.of(log.entries().getLast());
      } finally {
        log.end(new Event.Failed("wrong"));
      }
    }

    private static int call(EventLog log, IntSupplier handler) throws InterruptedException {
      AtomicInteger reply = new AtomicInteger();
      log.add(new Event.Sent(1, Caller.client(0), 0, "handle", MessageJson.NONE));
      Thread.startVirtualThread(
              () -> {
                log.add(new Event.Delivered(1, 0));
                reply.set(handler.getAsInt());
                log.add(new Event.Answered(1, 0, MessageJson.NONE));
                log.add(new Event.Arrived(1, Caller.client(0)));
              })
          .join();
      return reply.get();
    }
  }

  private static List<String> leads(Supplier<WrongResults.Server> server) {
    Run run = new Run(server);
    Simulation.Outcome original = run.simulate();
    Investigation.Question question =
        new Investigation.Question(
            Subject.NONE,
            Optional.empty(),
            run.result,
            Optional.empty(),
            original.failure() != null,
            null,
            _ -> true,
            "",
            "",
            0);
    Investigation.Answer answer =
        Investigation.answer(
            question,
            InvestigationTest.classesIn(WrongResults.class),
            EnumSet.allOf(Investigation.Product.class),
            Duration.ofMinutes(1),
            () -> Optional.ofNullable(run.simulate().failure()));
    assertThat(run.simulate().hash()).as("the same run afterward").isEqualTo(original.hash());
    return InvestigationTest.describe(answer);
  }

  @Test
  void findsTheAssignmentThatReplacedLoadedData() {
    assertThat(leads(WrongResults.Overwritten::new))
        .contains(
            "Overwritten.reset: replaced data, which Overwritten.load had set at T, and so dropped elements");
  }

  @Test
  void saysWhichLineSetTheReplacedDataEvenIfItIsTheSameLine() {
    assertThat(leads(WrongResults.OverwrittenTwice::new))
        .contains(
            "OverwrittenTwice.install: replaced data, which OverwrittenTwice.install had set at T, and so dropped elements");
  }

  @Test
  void findsTheAssignmentThatReplacedAValueBeforeItWasRead() {
    assertThat(leads(WrongResults.Forgetful::new))
        .contains("Forgetful.reset: set vote to -1, replacing what Forgetful.load had set at T");
  }

  @Test
  void findsARemovalThroughAViewAfterManyOtherChanges() {
    assertThat(leads(WrongResults.Truncated::new))
        .contains("Truncated.stepDown: called clear() on entries; entries.size() = 3");
  }

  @Test
  void namesTheLayerThatDidNotPassAValueOn() {
    assertThat(leads(WrongResults.Rewrapped::new))
        .anyMatch(it -> it.startsWith("Rewrapped.handle: returned Reply[value=0, isFound=true]"));
  }

  @Test
  void printsNoLineThatOnlyPassesAValueOn() {
    assertThat(leads(WrongResults.Relayed::new))
        .contains("Relayed.add: set total to -3")
        .noneMatch(it -> it.startsWith("Relayed.relay"));
  }

  @Test
  void followsAReplyBackToTheStateBehindIt() {
    assertThat(leads(WrongResults.Remote::new)).contains("Remote.bump: set version to 2");
  }

  @Test
  void findsTheBranchThatSkippedAnUpdate() {
    assertThat(leads(WrongResults.NeverUpdated::new))
        .contains(
            "NeverUpdated.observe: skipped a change to term on line N; newTerm = 2, term = 1");
  }

  @Test
  void startsWithTheLineThatThrew() {
    assertThat(leads(WrongResults.Throws::new))
        .startsWith(
            "Throws.answer: the exception came from here; next = 2 from line N in advance at T")
        .contains("Throws.advance: set next to 2");
  }

  @Test
  void namesTheCallerOfAnExceptionAndClaimsNoSkipOfAChangeThatWasMade() {
    List<String> leads = leads(WrongResults.ChangedAnyway::new);
    assertThat(leads.getFirst())
        .contains("the exception came from here, called from line N in answer");
    assertThat(leads).noneMatch(it -> it.contains("skipped"));
  }

  @Test
  void doesNotTakeACollectionOfUnknownSizeForAnEmptyOne() {
    assertThat(leads(WrongResults.Copied::new))
        .isNotEmpty()
        .noneMatch(it -> it.contains("dropped"));
  }

  @Test
  void namesTheLineThatFirstCompletedTheFutureBehindAResult() {
    assertThat(leads(WrongResults.HandedOver::new))
        .anyMatch(it -> it.startsWith("HandedOver.deliver: "))
        .noneMatch(it -> it.contains("giveUp"));
  }

  @Test
  void findsTheSameLinesAgainAfterARunWithManyObjects() {
    List<String> first = leads(WrongResults.Wasteful::new);
    assertThat(leads(WrongResults.Wasteful::new)).isNotEmpty().isEqualTo(first);
  }

  @Test
  void showsTheFieldBehindAConditionThatIsStoredInAVariable() {
    assertThat(leads(WrongResults.HalfChecked::new))
        .anyMatch(it -> it.matches("HalfChecked.answer: .*(isGranted = true|vote = -1).*"));
  }

  @Test
  void startsWithTheTestThatChoseAResultAndTheLineThatFedIt() {
    List<String> leads = leads(WrongResults.LeftBehind::new);

    assertThat(leads.getFirst()).startsWith("LeftBehind.put: returned 409, ");
    assertThat(leads.get(1)).startsWith("LeftBehind.put: called put() on versions");
  }

  @Test
  void followsOnlyTheKeyThatWasRead() {
    assertThat(leads(WrongResults.TwoKeys::new))
        .anyMatch(it -> it.startsWith("TwoKeys.putMine: "))
        .noneMatch(it -> it.contains("putTheirs"));
  }

  @Test
  void printsNoLineThatTheResultDoesNotDependOn() {
    assertThat(leads(WrongResults.NeverUpdated::new))
        .isNotEmpty()
        .noneMatch(it -> it.contains("Chores"));
    assertThat(leads(WrongResults.Overwritten::new)).hasSize(2);
  }

  @Test
  void namesTheViewBehindAConcurrentModificationAndTheChangeThatInvalidatedIt() {
    assertThat(leads(WrongResults.StaleView::new))
        .anyMatch(it -> it.startsWith("StaleView.build: took subList() of log"))
        .anyMatch(it -> it.startsWith("StaleView.append: called add() on log, which invalidated"));
  }

  @Test
  void doesNotRecordACallThatOnlyTheKitMakes() {
    assertThat(leads(WrongResults.Compared::new))
        .isNotEmpty()
        .noneMatch(it -> it.contains("equals"));
  }

  @Test
  void claimsNoSkipInAnImplementationThatTheCallHasNeverReached() {
    assertThat(leads(WrongResults.TwoStores::new))
        .isNotEmpty()
        .noneMatch(it -> it.contains("skipped"));
  }
}
