package labkit.viewer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.events.EventLog;
import labkit.events.FieldChange;
import labkit.events.RecordedEvent;
import labkit.timeline.FieldHistory;
import labkit.timeline.SyntheticRun;
import org.junit.jupiter.api.Test;

/** The fields that {@code FIELD=} recorded, in a browser. */
class FieldViewTest extends BrowserTest {

  private static final String MARKUP = "{k=<b>restored</b>}";

  /** S1 crashes at 2 s. It restarts at 3 s, and changes its field twice in one microsecond. */
  private void openRun(String address, OptionalLong stoppedAtNanos) throws IOException {
    SyntheticRun run = new SyntheticRun().start(2);
    run.appendEntries(0, 1, 1, 0, 1, 0).accept(1, 1);
    run.at(2).add(new Event.Crashed(1)).at(3).add(new Event.Started(1)).at(5).fail("wrong");
    EventLog log = run.recording().log();
    List<RecordedEvent> lifecycle =
        log.entries().stream()
            .filter(
                it -> it.event() instanceof Event.Started || it.event() instanceof Event.Crashed)
            .toList();
    List<FieldChange> changes =
        List.of(
            change(1, lifecycle.get(0), "{k=other}"),
            change(2, lifecycle.get(1), "{k=first}"),
            change(3, lifecycle.getLast(), MARKUP),
            change(4, lifecycle.getLast(), "{}"));
    new FieldHistory(changes, lifecycle, Set.of(), stoppedAtNanos, List.of()).attachTo(log);
    open(SampleRuns.page(run, "wrong"), address, WIDTH, HEIGHT);
  }

  private static FieldChange change(int number, RecordedEvent start, String value) {
    return new FieldChange(
        FieldChange.Kind.ASSIGNMENT,
        number,
        start.number(),
        start.nanos(),
        Caller.server(start.event().laneServer().orElseThrow()),
        new FieldChange.Variable("KvServer", 1, "data"),
        ": null -> " + value,
        value,
        "restore(KvServer.java:" + number + ")",
        "");
  }

  private List<String> valuesOfS1At(double seconds, OptionalLong stoppedAtNanos)
      throws IOException {
    openRun("view=cluster&t=" + seconds, stoppedAtNanos);
    browser().clickOn("#ring [data-server='1']");
    return texts("#menu .field-value");
  }

  @Test
  void aValueLeadsBackThroughItsChanges() throws IOException {
    assertThat(valuesOfS1At(4, OptionalLong.empty())).containsExactly("{}");
    browser().clickOn("#menu .field-value");
    assertThat(number("page.cursor.micros")).isBetween(3e6, 3.1e6);
    assertThat(textOf("menu")).contains("change 4", "KvServer.java:4");
    assertAccessible();
    press("Enter"); // the focus is on the previous change
    assertThat(texts("#menu .field-value")).containsExactly(MARKUP);
    assertThat(count("#menu .earlier")).isZero();
  }

  @Test
  void aValueLastsUntilACrashOrTheEndOfRecording() throws IOException {
    assertThat(valuesOfS1At(1.5, OptionalLong.empty())).containsExactly("{k=first}");
    assertThat(valuesOfS1At(2.5, OptionalLong.empty())).isEmpty();
    assertThat(valuesOfS1At(4, OptionalLong.of(3_500_000_000L))).isEmpty();
  }

  @Test
  void theTimelineShowsTheSelectedServersFields() throws IOException {
    openRun("view=timeline&t=4&from=3.5&to=4.5", OptionalLong.empty());
    press("ArrowUp");
    assertThat(texts("#details .field-value")).containsExactly("{}");
    browser().clickOn("#details .field-value");
    browser().clickOn("#details .earlier");
    assertThat(texts("#details .field-value")).containsExactly(MARKUP);
  }
}
