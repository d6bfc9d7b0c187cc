package labrpc.hooks;

import org.jspecify.annotations.Nullable;

/**
 * Carries a serialized request to a server, and the serialized reply back. Each {@link
 * labrpc.ClientEnd} has one transport.
 *
 * <p>Threading: any number of concurrent exchanges.
 */
public interface Transport {

  /**
   * Sends a request and waits for the reply. The types are passed by name, because the server may
   * be in another process.
   *
   * @return the reply, or null whenever {@link labrpc.ClientEnd#call} would return empty
   * @throws IllegalArgumentException if the server has no such handler, or if the handler's types
   *     do not match
   */
  byte @Nullable [] exchange(String method, String argsType, String replyType, byte[] request)
      throws InterruptedException;

  /** Whether the network has been shut down, so that nothing more can be sent. */
  boolean isClosed();
}
