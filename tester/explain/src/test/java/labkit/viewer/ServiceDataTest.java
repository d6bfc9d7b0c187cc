package labkit.viewer;

import static labkit.viewer.ServiceRun.get;
import static labkit.viewer.ServiceRun.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.util.List;
import java.util.stream.Stream;
import labkit.events.Event;
import labkit.events.OperationText;
import labkit.events.Response.Found;
import labkit.events.Violation.Certainty;
import labkit.script.Action;
import labkit.timeline.SyntheticRun;
import labkit.timeline.service.ServiceData;
import labkit.timeline.service.ServiceData.Attempt;
import labkit.timeline.service.ServiceData.Entry;
import labkit.timeline.service.ServiceData.Restore;
import labkit.timeline.service.ServiceData.WrongResult;
import labkit.viewer.ServiceRun.Command;
import labkit.viewer.ServiceRun.PutArgs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What the kit infers about each operation's way through the log. */
class ServiceDataTest {

  private record Store(long session, String name, String text, long expected) {}

  private record Flagged(boolean isPut, String key, String value, long version) {}

  private record Packed(String x, String y) {}

  private record Batch(List<Object> requests) {}

  private final ServiceRun service = new ServiceRun();

  private static WrongResult onlyWrongResult(ServiceData data) {
    assertThat(data.wrongResults()).hasSize(1);
    return data.wrongResults().getFirst();
  }

  @Test
  void tracesEachAttemptOfARetriedPutToItsEntry() {
    ServiceData data = ServiceRun.retriedPut(Event.Answer.MAYBE, "ErrMaybe").page().service();
    assertThat(data.entries())
        .extracting(Entry::index, Entry::term, Entry::result)
        .containsExactly(tuple(1, 1, "OK"), tuple(2, 2, "ErrVersion"));
    assertThat(data.attempts())
        .extracting(Attempt::server, Attempt::entries, Attempt::isMatched)
        .containsExactly(tuple(0, List.of(0), true), tuple(1, List.of(1), true));
    assertThat(data.wrongResults()).isEmpty();
  }

  @Test
  void blamesAClerkThatDeniesAnExecutedPut() {
    ServiceData data = ServiceRun.retriedPut(Event.Answer.REFUSED, "ErrVersion").page().service();
    assertThat(onlyWrongResult(data).indexes()).containsExactly(1, 2);
    assertThat(onlyWrongResult(data).server()).isEqualTo(-1);
    assertThat(data.guilty()).isZero();
  }

  @Test
  void acceptsARememberedReplyToARetry() {
    service.commitPut(1, "a", 0, put("a", 0));
    service.callPut(0, "a", 0);
    long retry = service.deliver(0, 0, put("a", 0));
    service.append(0, 1, 1, 2, put("a", 0));
    service.apply(2, put("a", 0), 0);
    service.reply(retry, 0, 0, "{'err':'OK'}");
    assertThat(service.page().service().wrongResults()).isEmpty();
  }

  @Test
  void showsASuspicionOnlyIfTheRunFailsAndMarksItAsOne() {
    service.callGet(1);
    long first = service.deliver(1, 0, get());
    service.append(0, 1, 1, 1, get());
    service.apply(1, get(), 0);
    service.reply(first, 1, 0, "{'err':'ErrWrongLeader'}");
    service.commitPut(2, "a", 0, put("a", 0));
    long retry = service.deliver(1, 0, get());
    service.append(0, 1, 1, 3, get());
    service.apply(3, get(), 0);
    service.reply(retry, 1, 0, "{'err':'ErrNoKey'}");
    ServiceData passed = PageBuilder.build(service.run.timeline(), SyntheticRun.PASSED).service();
    assertThat(passed.knownThrough()).isEqualTo(3);
    assertThat(passed.wrongResults()).isEmpty(); // a server may remember its reply to a retried Get
    assertThat(onlyWrongResult(service.page().service()).sentences().getFirst())
        .startsWith(Certainty.SUSPECTED.prefix);
  }

  @Test
  void tracesAStaleReplyToTheSnapshotThatCoveredTheMissedWrite() {
    ServiceData data = ServiceRun.staleAfterSnapshot().page().service();
    WrongResult wrong = onlyWrongResult(data);
    assertThat(wrong.server()).isEqualTo(2);
    assertThat(wrong.indexes()).containsExactly(3, 2);
    assertThat(wrong.restore()).extracting(Restore::sender, Restore::index).containsExactly(0, 2);
    assertThat(data.guilty()).isEqualTo(2);
    assertThat(data.proof()).containsExactly("a Get returned version 1");
  }

  @Test
  void acceptsAGetThatBypassesTheLogUnlessItIsStale() {
    service.commitPut(1, "a", 0, put("a", 0));
    service.commitPut(2, "b", 1, put("b", 1));
    for (Found read : List.of(new Found("b", 2), new Found("a", 1))) {
      String reply =
          "{'err':'OK','value':'%s','version':%d}".formatted(read.value(), read.version());
      service.callGet(1);
      service.reply(service.deliver(1, 2, get()), 1, 2, reply);
      service.run.done(OperationText.value(read.value(), read.version()));
    }
    WrongResult wrong = onlyWrongResult(service.page().service());
    assertThat(wrong.operation()).isEqualTo(3);
    assertThat(wrong.server()).isEqualTo(2);
    assertThat(wrong.indexes()).containsExactly(2);
  }

  @Test
  void findsTheIndexAtWhichASubmitGotAnotherOperationsResult() {
    ServiceData data = ServiceRun.overwrittenSubmit().page().service();
    assertThat(onlyWrongResult(data).operation()).isZero();
    assertThat(onlyWrongResult(data).indexes()).containsExactly(1);
    assertThat(data.entries())
        .extracting(Entry::label, Entry::index, Entry::isCommitted, Entry::operation)
        .containsExactly(
            tuple("Dec", 1, false, 0), tuple("Inc", 1, true, 2), tuple("Dec", 2, false, 1));
  }

  @Test
  void doesNotGuessBetweenEqualRequestsThatWaitTogether() {
    service.callGet(0);
    service.callGet(1);
    service.deliver(0, 0, get());
    service.deliver(1, 0, get());
    service.append(0, 1, 1, 1, get());
    service.append(0, 1, 1, 2, get());
    ServiceData data = service.page().service();
    assertThat(data.attempts())
        .extracting(Attempt::entries, Attempt::isMatched)
        .containsExactly(tuple(List.of(0, 1), false), tuple(List.of(0, 1), false));
    assertThat(data.entries()).extracting(Entry::operation).containsOnly(-1);
  }

  static Stream<Command> customPuts() {
    return Stream.of(
        new Command(
            new Store(7, "k", "a", 0),
            "{'Store':{'session':7,'name':'k','text':'a','expected':0}}"),
        new Command(
            new Flagged(true, "k", "a", 0),
            "{'Flagged':{'isPut':true,'key':'k','value':'a','version':0}}"),
        new Command(
            new Batch(List.of(new PutArgs("k", "a", 0))),
            "{'Batch':{'requests':[" + put("a", 0).json() + "]}}"));
  }

  @ParameterizedTest
  @MethodSource("customPuts")
  void readsAPutWhateverItsClassAndFieldsAreCalled(Command command) {
    service.commitPut(1, "a", 0, command);
    ServiceData data = service.page().service();
    assertThat(data.entries())
        .extracting(Entry::label, Entry::version, Entry::result, Entry::operation)
        .containsExactly(tuple("Put k=a", "0", "OK", 0));
    assertThat(data.knownThrough()).isEqualTo(1);
  }

  @Test
  void knowsNoResultsAfterAnUnreadableEntry() {
    service.commitPut(1, "a", 0, put("a", 0));
    service.commitPut(2, "b", 1, new Command(new Packed("k", "b/1"), "{'x':'k','y':'b/1'}"));
    service.commitPut(3, "c", 2, put("c", 2));
    ServiceData data = service.page().service();
    assertThat(data.knownThrough()).isEqualTo(1);
    assertThat(data.entries()).extracting(Entry::result).containsExactly("OK", null);
    assertThat(data.wrongResults()).isEmpty();
  }

  @Test
  void replaysAppliedCommandsIfTheRpcsAreUnreadable() {
    service.callPut(0, "a", 0);
    long rpc = service.deliver(0, 0, put("a", 0));
    service.run.send(0, 1, "Raft.sync", "{'era':1}").answer(1, "{'fine':true}");
    service.apply(1, put("a", 0), 0);
    service.reply(rpc, 0, 0, "{'err':'OK'}");
    ServiceData data = service.page().service();
    assertThat(data.entries())
        .extracting(Entry::term, Entry::result)
        .containsExactly(tuple(0, "OK"));
    assertThat(data.attempts()).extracting(Attempt::isMatched).containsExactly(true);
  }

  @Test
  void callsSubmitsByTheirNamesInTheScript() {
    service.run.add(new Event.ScriptLine(1, "submit S0 x", new Action.Submit(0, "x")));
    service.run.call(0, "", OperationText.submit("LedgerAdd[number=1]", 0));
    service.append(0, 1, 1, 1, new Command("", "{'LedgerAdd':{'number':1}}"));
    service.run.done("Added[number=1, place=1]");
    PageData page = service.page();
    assertThat(page.operations().getFirst())
        .extracting(PageData.Operation::what, PageData.Operation::answer)
        .containsExactly("submit(x) to S0", "the result of x");
    assertThat(page.service().entries()).extracting(Entry::label).containsExactly("x");
  }
}
