package labkit.monitors.facts;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.stream.Stream;
import labkit.events.Event;
import org.junit.jupiter.api.Test;

/** A callback that is wrongly skipped would silently switch off an invariant check. */
class CallbackTest {
  private static class Parent extends Monitor {
    @Override
    public void onEvent(Event event) {}
  }

  private static final class Child extends Parent {
    @Override
    public void onApplied(ServerFacts server, int index, LogCommand command) {}
  }

  @Test
  void findsDeclaredAndInheritedOverrides() {
    assertThat(Callback.values())
        .filteredOn(callback -> callback.isOverriddenBy(new Child()))
        .containsExactly(Callback.APPLIED, Callback.EVENT);
  }

  @Test
  void namesEveryMethodThatAMonitorCanOverride() {
    assertThat(Monitor.class.getDeclaredMethods())
        .filteredOn(method -> method.getModifiers() == Modifier.PUBLIC)
        .extracting(Method::getName)
        .containsExactlyInAnyOrderElementsOf(
            Stream.of(Callback.values()).map(callback -> callback.methodName).toList());
  }
}
