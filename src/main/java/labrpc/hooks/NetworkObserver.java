package labrpc.hooks;

/**
 * Notifies the tester of each step in an RPC's life, in order.
 *
 * <p>Each RPC has a number that is unique within its network. The request is sent, delivered and
 * handled, and then the reply arrives. The RPC may be lost at any of these steps.
 *
 * <p>Threading: each method is called on the thread where the step happens, and must not block.
 */
public interface NetworkObserver {

  /** Ignores everything. */
  NetworkObserver NONE = new NetworkObserver() {};

  /** Why an RPC got no reply. */
  enum Loss {
    /** When the request was sent, the caller was disconnected or the server did not exist. */
    UNREACHABLE,
    /** The network lost the request. */
    REQUEST_LOST,
    /** The network lost the reply. */
    REPLY_LOST,
    /** The handler threw an exception instead of replying. */
    HANDLER_FAILED,
    /**
     * The endpoint was disabled or the server crashed before the reply was sent, or the caller
     * crashed or stopped waiting.
     */
    CUT
  }

  /** The network's fault settings. */
  enum Treatment {
    UNRELIABLE,
    LONG_REORDERING,
    LONG_DELAYS,
    DUPLICATING
  }

  /**
   * A request is being sent.
   *
   * @param request the request as JSON; must not be modified
   */
  default void sent(long rpc, String endName, String serverName, String method, byte[] request) {}

  /** The request has arrived, and its handler is about to be called. */
  default void delivered(long rpc, String serverName) {}

  /** The handler has returned. */
  default void answered(long rpc, String serverName, byte[] reply) {}

  /**
   * A duplicate of an earlier request has arrived, and its handler is about to be called. No caller
   * is waiting for the reply.
   *
   * @param duplicate the duplicate's own number, distinct from every RPC's
   * @param endName the endpoint that sent the original request
   */
  default void cameAgain(
      long duplicate, String endName, String serverName, String method, byte[] request) {}

  /** The handler for a duplicate request has returned. */
  default void answeredAgain(long duplicate, String serverName, byte[] reply) {}

  /** The reply has arrived. A delayed reply may arrive long after its server has crashed. */
  default void arrived(long rpc, String endName) {}

  /** There will be no reply. */
  default void lost(long rpc, String endName, Loss why) {}

  /** A fault setting has been turned on or off. */
  default void treats(Treatment setting, boolean isOn) {}
}
