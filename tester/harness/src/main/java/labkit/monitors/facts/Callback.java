package labkit.monitors.facts;

import java.lang.reflect.Method;
import java.util.HashSet;
import java.util.Set;

/**
 * The callbacks of a {@link Monitor}. Most monitors override only a few, and need not be called for
 * the rest.
 */
enum Callback {
  REQUEST_SENT("onRequestSent"),
  PRE_VOTE_SENT("onPreVoteSent"),
  REQUEST_DELIVERED("onRequestDelivered"),
  REPLY_SENT("onReplySent"),
  REPLY_RECEIVED("onReplyReceived"),
  CLIENT_REQUEST_SENT("onClientRequestSent"),
  CLIENT_REQUEST_DELIVERED("onClientRequestDelivered"),
  CLIENT_REPLY_SENT("onClientReplySent"),
  CLIENT_REPLY_RECEIVED("onClientReplyReceived"),
  APPLIED("onApplied"),
  SAVED("onSaved"),
  EVENT("onEvent");

  /**
   * The names of the methods that a monitor declares, or inherits from a class other than Monitor.
   */
  private static final ClassValue<Set<String>> OWN_METHODS =
      new ClassValue<>() {
        @Override
        protected Set<String> computeValue(Class<?> type) {
          Set<String> names = new HashSet<>();
          for (Class<?> next = type; next != Monitor.class; next = next.getSuperclass()) {
            for (Method method : next.getDeclaredMethods()) {
              names.add(method.getName());
            }
          }
          return names;
        }
      };

  final String methodName;

  Callback(String methodName) {
    this.methodName = methodName;
  }

  boolean isOverriddenBy(Monitor monitor) {
    return OWN_METHODS.get(monitor.getClass()).contains(methodName);
  }
}
