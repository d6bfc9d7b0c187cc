package labkit.serve;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/**
 * Finds ports for a test's cluster. A port that is free may belong to a replica that another test
 * JVM is restarting, so each JVM reserves a block of ports and uses no others.
 */
final class FreePorts {

  // Below the ephemeral range, so that no connection takes the port of a replica that is down.
  private static final int FIRST = 20_000;
  private static final int BLOCKS = 60;

  /** A block's lower half has the HTTP ports, and its upper half the ports for other replicas. */
  static final int BLOCK_SIZE = 200;

  /** This leaves one port after each cluster unused, including the block's last. */
  private static final int PORTS_PER_CLUSTER = Layout.MAX_SERVERS + 1;

  static final int CLUSTERS_PER_BLOCK = BLOCK_SIZE / 2 / PORTS_PER_CLUSTER;

  /** Stays open until this JVM exits. */
  private static final ServerSocket reservation = reserveBlock();

  private static final AtomicInteger next = new AtomicInteger();

  private FreePorts() {}

  /** Reserves a block by listening on its last port. */
  static ServerSocket reserveBlock() {
    for (int block = 1; block <= BLOCKS; block++) {
      try {
        return new ServerSocket(
            FIRST + block * BLOCK_SIZE - 1, 1, InetAddress.ofLiteral("127.0.0.1"));
      } catch (IOException _) {
        // Another JVM has this block.
      }
    }
    throw new IllegalStateException("all %d blocks of ports are taken".formatted(BLOCKS));
  }

  static Layout layout(int servers, Path data) {
    int first = reservation.getLocalPort() + 1 - BLOCK_SIZE;
    return IntStream.range(0, CLUSTERS_PER_BLOCK)
        .map(_ -> next.getAndIncrement() % CLUSTERS_PER_BLOCK)
        .mapToObj(cluster -> new Layout(servers, first + cluster * PORTS_PER_CLUSTER, data))
        .filter(FreePorts::areFree)
        .findFirst()
        .orElseThrow();
  }

  static boolean areFree(Layout layout) {
    return IntStream.range(0, layout.servers())
        .allMatch(i -> isFree(layout.httpAddress(i)) && isFree(layout.peerAddress(i)));
  }

  static boolean isFree(InetSocketAddress address) {
    try (ServerSocket _ = new ServerSocket(address.getPort(), 1, address.getAddress())) {
      return true;
    } catch (IOException _) {
      return false;
    }
  }
}
