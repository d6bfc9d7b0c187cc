package labkit.monitors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import labkit.events.Event;
import labkit.events.EventListener;
import labkit.events.RecordedEvent;
import labkit.events.Violation;
import labkit.events.ViolationKind;
import labkit.monitors.clients.ShardMonitors;
import labkit.monitors.facts.Monitor;
import org.junit.jupiter.api.Test;

/** The malformed events here stand in for bugs in monitors. */
@SuppressWarnings("NullAway")
class GuardedMonitorsTest {

  private static final Event BREAKS_ONE_MONITOR = new Event.Annotated(0, "");
  private static final Event BREAKS_SHARED_CODE = new Event.NetworkModeChanged(null, true);
  private static final Event BREAKS_A_CONDITION = new Event.Annotated(1, "");
  private static final Event BREAKS_THE_EXPLAINER = new Event.Annotated(2, "");

  private final List<String> notes = new ArrayList<>();

  private static final class Fragile extends Monitor {
    @Override
    public void onEvent(Event event) {
      if (event.equals(BREAKS_ONE_MONITOR)) {
        throw new IllegalStateException();
      }
      if (event.equals(BREAKS_A_CONDITION)) {
        reportSuspicion(ViolationKind.CUSTOM, "suspected")
            .lastsWhile(() -> {
              throw new IllegalStateException();
            });
      }
    }
  }

  private static final class FragileExplainer implements Explainer {
    @Override
    public List<Monitor> observersOf(int group) {
      return List.of(new Fragile());
    }

    @Override
    public void onEvent(RecordedEvent recorded) {
      if (recorded.event().equals(BREAKS_THE_EXPLAINER)) {
        throw new StackOverflowError();
      }
    }
  }

  private List<String> violationsIn(Event... events) {
    GuardedMonitors monitors = new GuardedMonitors(_ -> new FragileExplainer(), notes::add);
    feed(monitors, events);
    return monitors.violations().stream().map(Violation::headline).toList();
  }

  private static void feed(EventListener monitors, Event... events) {
    for (int i = 0; i < events.length; i++) {
      monitors.onEvent(new RecordedEvent(i, i, events[i], null));
    }
  }

  private static Event violation(String headline) {
    return new Event.RuleBroken(headline, List.of(0));
  }

  @Test
  void disablesOnlyTheMonitorThatThrows() {
    assertThat(violationsIn(BREAKS_ONE_MONITOR, BREAKS_ONE_MONITOR, violation("late")))
        .containsExactly("late");
    assertThat(notes)
        .singleElement()
        .asString()
        .startsWith(GuardedMonitors.NOTE_PREFIX + "its check Fragile")
        .contains("IllegalStateException");
  }

  @Test
  void disablesAllWhenSharedCodeThrowsButKeepsEarlierViolations() {
    assertThat(violationsIn(violation("early"), BREAKS_SHARED_CODE, violation("late")))
        .containsExactly("early");
    assertThat(notes)
        .singleElement()
        .asString()
        .startsWith(GuardedMonitors.NOTE_PREFIX + "its invariant checks");
  }

  @Test
  void keepsTheMonitorsWhenAdviceThrows() {
    assertThat(violationsIn(BREAKS_A_CONDITION, BREAKS_THE_EXPLAINER, violation("late")))
        .containsExactly("late");
    assertThat(notes)
        .hasSize(2)
        .anyMatch(note -> note.startsWith(GuardedMonitors.NOTE_PREFIX + "its explanations"))
        .anyMatch(note -> note.startsWith(GuardedMonitors.NOTE_PREFIX + "its check Fragile"));
  }

  @Test
  void onlyAMonitorThatAVerdictMayDependOnCanMalfunction() {
    GuardedMonitors monitors = new GuardedMonitors(_ -> new FragileExplainer(), notes::add);

    feed(monitors, BREAKS_ONE_MONITOR, BREAKS_THE_EXPLAINER);
    assertThat(monitors.malfunction()).isEmpty();

    feed(monitors, BREAKS_SHARED_CODE);
    assertThat(monitors.malfunction().orElseThrow()).contains("NullPointerException");
  }

  /** A query that is not passed on would silently get its default, empty answer. */
  @Test
  void passesOnEveryMethodOfAListener() {
    assertThat(GuardedMonitors.class.getMethods())
        .noneMatch(method -> method.getDeclaringClass() == EventListener.class);
  }

  @Test
  void unguardedMonitorsRethrow() {
    EventListener unguarded =
        new ClusterMonitors(new ShardMonitors(), _ -> List.of(), (_, _) -> {});

    assertThatThrownBy(() -> feed(unguarded, BREAKS_SHARED_CODE))
        .isInstanceOf(NullPointerException.class);
  }
}
