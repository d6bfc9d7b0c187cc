package labkit.serve;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.Gson;
import com.google.gson.JsonParseException;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Asks a replica for its status, as any other client would. */
final class StatusClient {

  private static final Gson GSON = new Gson();
  private static final int TIMEOUT_MS = 500;
  private static final int MAX_BYTES = 1024;

  /**
   * What the process on a replica's port has answered. It may belong to another cluster.
   *
   * @param replica whose port it is
   * @param networkId null if the response has no {@link HttpApi#CLUSTER_HEADER}
   */
  record Answer(int replica, @Nullable String networkId, Status status) {

    boolean isFromMemberOf(String cluster) {
      return cluster.equals(networkId) && status.replica() == replica;
    }
  }

  private StatusClient() {}

  static List<Answer> askAll(Layout layout) {
    return IntStream.range(0, layout.servers())
        .mapToObj(replica -> ask(layout, replica))
        .flatMap(Optional::stream)
        .toList();
  }

  /** Empty if the replica is down, paused or still starting. */
  static Optional<Answer> ask(Layout layout, int replica) {
    try {
      HttpURLConnection connection =
          (HttpURLConnection)
              URI.create(layout.statusUrl(replica)).toURL().openConnection(Proxy.NO_PROXY);
      connection.setInstanceFollowRedirects(false);
      connection.setConnectTimeout(TIMEOUT_MS);
      connection.setReadTimeout(TIMEOUT_MS);
      try (InputStream in = connection.getInputStream()) {
        String json = new String(in.readNBytes(MAX_BYTES), UTF_8);
        String networkId = connection.getHeaderField(HttpApi.CLUSTER_HEADER);
        return Optional.ofNullable(GSON.fromJson(json, Status.class))
            .filter(status -> status.pid() > 0)
            .map(status -> new Answer(replica, networkId, status));
      }
    } catch (IOException | JsonParseException _) {
      return Optional.empty();
    }
  }
}
