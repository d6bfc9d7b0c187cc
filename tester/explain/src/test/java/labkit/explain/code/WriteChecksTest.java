package labkit.explain.code;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.Optional;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.events.MessageJson;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WriteChecksTest {

  private record OnServer(int server) implements WriteChecks.Writer<String> {
    @Override
    public boolean isInConstructor() {
      return false;
    }

    @Override
    public String place() {
      return "here";
    }
  }

  private final WriteChecks<String> checks = new WriteChecks<>();
  private final Object[] rafts = {new Object(), new Object(), new Object()};
  private final int[] matchIndex = new int[3];
  private long rpcCount;

  private void write(int server, String field, Object value) {
    Variable variable = new Variable(field.hashCode(), "raft/Raft", field, Variable.Kind.FIELD);
    checks.onWrite(rafts[server], variable, value, new OnServer(server));
  }

  private void match(int follower, int index) {
    write(0, "matchIndex", matchIndex);
    checks.onElementWrite(matchIndex, follower, index, new OnServer(0));
  }

  /** S0 sends the entries 1 through {@code last}. */
  private void replicate(int follower, int last, int leaderCommit) {
    String json =
        "{\"term\":1,\"prevLogIndex\":0,\"prevLogTerm\":0,\"entries\":[%s],\"leaderCommit\":%d}"
            .formatted(String.join(",", Collections.nCopies(last, "{\"term\":1}")), leaderCommit);
    Event sent =
        new Event.Sent(
            ++rpcCount,
            Caller.server(0),
            follower,
            "Raft.appendEntries",
            MessageJson.whole(json.getBytes(UTF_8)));
    checks.onEvent(sent, WriteChecks.requestIn(sent));
    checks.onEvent(new Event.Delivered(rpcCount, follower), Optional.empty());
  }

  private Optional<String> finding() {
    return checks.first().map(WriteChecks.Finding::text);
  }

  @ParameterizedTest
  @ValueSource(strings = {"currentTerm", "commitIndex", "lastApplied"})
  void findsTheFirstWriteThatLowersAField(String field) {
    replicate(1, 5, 0);
    write(1, field, 4);
    assertThat(finding()).isEmpty();
    write(1, field, 3);
    write(1, field, 2);
    assertThat(finding()).contains("lowered " + field + " from 4 to 3");
  }

  @Test
  void findsACommitIndexBeyondTheLog() {
    replicate(1, 5, 0);
    replicate(2, 2, 0);
    write(1, "commitIndex", 5);
    write(2, "commitIndex", 5);
    assertThat(finding())
        .contains("set commitIndex to 5, although this server does not have entry 5");
  }

  @Test
  void findsAMatchIndexBeyondWhatTheFollowerHas() {
    replicate(1, 2, 0);
    match(1, 2);
    assertThat(finding()).isEmpty();
    match(2, 2);
    assertThat(finding()).contains("set matchIndex[2] to 2, although S2 does not have entry 2");
  }

  @Test
  void acceptsAMatchIndexThatIsOneAheadFromTheStart() {
    replicate(1, 1, 0);
    match(1, 2);
    replicate(1, 2, 0);
    match(1, 3);
    assertThat(finding()).isEmpty();
  }

  @Test
  void acceptsACommitIndexThatIsAPositionInATrimmedLog() {
    replicate(1, 9, 0);
    write(0, "commitIndex", 5);
    write(0, "commitIndex", 0);
    write(0, "commitIndex", 2);
    replicate(1, 9, 7);
    assertThat(finding()).isEmpty();
  }
}
