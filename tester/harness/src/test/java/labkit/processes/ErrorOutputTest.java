package labkit.processes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;

class ErrorOutputTest {

  @Test
  void forwardsLinesThatSpanChunksAndTruncatesLongOnes() throws InterruptedException {
    // The second line ends just past the first chunk, and the third spans several chunks.
    String text = "a".repeat(65_533) + "\nbébé\n" + "c".repeat(200_000) + "\n\nunfinished";
    BlockingQueue<String> received = new LinkedBlockingQueue<>();

    var _ =
        new ErrorOutput(
            new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)), received::add);

    List<String> lines = new ArrayList<>();
    while (lines.size() < 5) {
      lines.add(received.take());
    }
    assertThat(lines)
        .containsExactly("a".repeat(2_000), "bébé", "c".repeat(2_000), "", "unfinished");
  }
}
