package labkit.serve;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FreePortsTest {

  @Test
  void neverOffersAPortInAnotherJvmsBlockEvenIfItIsFree() throws IOException {
    try (ServerSocket other = FreePorts.reserveBlock()) {
      int last = other.getLocalPort();
      for (int i = 0; i < 2 * FreePorts.CLUSTERS_PER_BLOCK; i++) {
        Layout layout = FreePorts.layout(Layout.MAX_SERVERS, Path.of("unused"));
        int highest = layout.peerAddress(layout.servers() - 1).getPort();

        assertThat(new int[] {layout.port(), highest})
            .doesNotContain(IntStream.rangeClosed(last + 1 - FreePorts.BLOCK_SIZE, last).toArray());
      }
    }
  }
}
