package labrpc.hooks;

import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * An object whose RPC handlers may be in another process. {@link labrpc.Service#of} accepts a proxy
 * that implements this interface in place of the object itself.
 *
 * <p>Threading: any number of concurrent calls.
 */
public interface RemoteService {

  /** The class names of a handler's argument and reply. */
  record Types(String args, String reply) {}

  /** The handlers' types, by method name. */
  SortedMap<String, Types> handlerTypes();

  /**
   * Calls a handler in the remote process.
   *
   * @return the reply, or null if the process has exited in the meantime
   * @throws Exception whatever the handler throws
   */
  byte @Nullable [] handle(String methodName, byte[] request) throws Exception;

  /** Calls {@link labrpc.Service#whyNoHandler} in the remote process. */
  String whyNoHandler(String methodName);
}
