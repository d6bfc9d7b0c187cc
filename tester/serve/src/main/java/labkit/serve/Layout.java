package labkit.serve;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;

/**
 * Where a service's replicas listen and keep their data.
 *
 * @param port the HTTP port of replica 0
 * @param data the folder that holds one subfolder per replica
 */
public record Layout(int servers, int port, Path data) {

  public static final int MAX_SERVERS = 9;

  /** How far a replica's port for other replicas lies above its HTTP port. */
  private static final int PEER_PORT_OFFSET = 100;

  public static final int MAX_PORT = 65_535 - PEER_PORT_OFFSET - (MAX_SERVERS - 1);

  private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");

  InetSocketAddress httpAddress(int replica) {
    return new InetSocketAddress(LOOPBACK, port + replica);
  }

  InetSocketAddress peerAddress(int replica) {
    return new InetSocketAddress(LOOPBACK, port + PEER_PORT_OFFSET + replica);
  }

  String url(int replica) {
    return "http://" + LOOPBACK.getHostAddress() + ":" + (port + replica);
  }

  String statusUrl(int replica) {
    return url(replica) + "/status";
  }

  Path folder(int replica) {
    return data.resolve("replica-" + replica);
  }

  Path stateFile(int replica) {
    return folder(replica).resolve("state");
  }

  Path clusterFile() {
    return data.resolve("raftlab.cluster");
  }
}
