package trace;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class TraceTest {

  /** Enables one topic, and records the messages that it receives. */
  private static final class Listener extends Probe {

    final List<String> messages = new ArrayList<>();

    @Override
    public boolean wants(String topic) {
      return topic.equals("election");
    }

    @Override
    public void logged(String topic, String text) {
      messages.add(topic + ": " + text);
    }

    @Override
    public boolean takesAnnotations() {
      return true;
    }

    @Override
    public void annotated(String text) {
      messages.add("note: " + text);
    }
  }

  /** Fails the test if it is ever converted to a string. */
  private static final class MustNotBeFormatted {

    @Override
    public String toString() {
      throw new AssertionError("a disabled message was formatted");
    }
  }

  private final Listener listener = new Listener();
  private final Probe originalProbe = Probe.installed();

  private void installListener() {
    Probe.install(listener);
  }

  @AfterEach
  void restoreProbe() {
    Probe.install(originalProbe);
  }

  @Test
  void logsOnlyEnabledTopics() {
    installListener();
    Trace.log("election", "%d of %d votes", 2, 3);
    Trace.log("append", "sent");
    assertThat(listener.messages).containsExactly("election: 2 of 3 votes");
    assertThat(Trace.isOn("election")).isTrue();
    assertThat(Trace.isOn("append")).isFalse();
  }

  @Test
  void neverFormatsDisabledMessages() {
    installListener();
    Trace.log("append", "%s", new MustNotBeFormatted());
    Probe.install(new Probe() {});
    Trace.log("election", "%s", new MustNotBeFormatted());
    Trace.annotate("%s", new MustNotBeFormatted());
    assertThat(listener.messages).isEmpty();
  }

  @Test
  void treatsAMessageWithoutArgumentsLiterally() {
    installListener();
    Trace.log("election", "100% of the votes");
    Trace.annotate("100% of the votes");
    assertThat(listener.messages)
        .containsExactly("election: 100% of the votes", "note: 100% of the votes");
  }

  @Test
  void showsAnInvalidFormatWithItsArguments() {
    installListener();
    Trace.log("election", "%d votes", "two");
    Trace.annotate("%d votes", "two");
    assertThat(listener.messages).hasSize(2).allMatch(line -> line.contains("%d votes [two] ("));
  }
}
