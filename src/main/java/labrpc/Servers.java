package labrpc;

/**
 * Looks up any server by its network name, including servers that have not started yet.
 *
 * <p>Threading: thread-safe.
 */
@FunctionalInterface
public interface Servers {

  /**
   * Returns an RPC endpoint for a server. If the server does not exist yet, calls get no reply
   * until it does.
   *
   * @param server the server's name, such as {@code server-2-1} for server 1 of group 2
   */
  ClientEnd named(String server);
}
