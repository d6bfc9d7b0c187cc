package labkit.events;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ThreadSentenceTest {

  private static final ThreadSentence.ServerThread TICKER =
      new ThreadSentence.ServerThread(2, "ticker", "ticker of server-0-2");

  private static final ThreadSentence.ServerThread TEST =
      new ThreadSentence.ServerThread(Caller.TESTER, "TestBasic4A", "TestBasic4A");

  @Test
  void usesFullThreadNamesByDefault() {
    ThreadSentence sentence =
        new ThreadSentence(List.of(TICKER, new ThreadSentence.Words(" waits for "), TEST));
    assertThat(sentence.text()).isEqualTo("ticker of server-0-2 waits for TestBasic4A");
    assertThat(sentence.text(ThreadSentence.ServerThread::name))
        .isEqualTo("ticker waits for TestBasic4A");
  }

  @Test
  void listsEachServerOnce() {
    ThreadSentence.ServerThread first = new ThreadSentence.ServerThread(0, "a", "a of server-0-0");
    ThreadSentence sentence =
        new ThreadSentence(
            List.of(TICKER, new ThreadSentence.Words("server-0-7"), TEST, TICKER, first));
    assertThat(sentence.servers()).containsExactly(2, 0);
    Event.Warned warned =
        new Event.Warned(
            Event.Warning.DEADLOCK, new ThreadSentence(List.of(first)), List.of(sentence));
    assertThat(warned.servers()).containsExactly(0, 2);
  }
}
