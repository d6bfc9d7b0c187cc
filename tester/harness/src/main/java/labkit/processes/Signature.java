package labkit.processes;

import java.lang.invoke.MethodType;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import trace.Probe.DiskMirror;

/**
 * A method that can be called remotely, between the test's process and a server's.
 *
 * @param text the name and descriptor, which identify the method within its interface
 * @param bytes {@code text} in UTF-8
 * @param isOneWay whether the caller continues without waiting for a reply
 * @param isInterruptible whether an interrupt ends the wait for the reply
 */
record Signature(
    Method method,
    String text,
    byte[] bytes,
    List<Type> parameters,
    boolean isOneWay,
    boolean isInterruptible) {

  /** The void methods of these interfaces need no reply, because the pipe cannot lose a call. */
  private static final Set<Class<?>> ONE_WAY_INTERFACES = Set.of(DiskMirror.class, Reports.class);

  private static final Map<Method, Signature> BY_METHOD = new ConcurrentHashMap<>();
  private static final Map<Class<?>, Map<String, Signature>> BY_INTERFACE =
      new ConcurrentHashMap<>();

  static Signature of(Method method) {
    return BY_METHOD.computeIfAbsent(method, Signature::make);
  }

  private static Signature make(Method method) {
    method.setAccessible(true); // the interface itself need not be public
    String text =
        method.getName()
            + MethodType.methodType(method.getReturnType(), method.getParameterTypes())
                .toMethodDescriptorString();
    return new Signature(
        method,
        text,
        text.getBytes(StandardCharsets.UTF_8),
        List.of(method.getGenericParameterTypes()),
        method.getReturnType() == void.class
            && ONE_WAY_INTERFACES.contains(method.getDeclaringClass()),
        Arrays.asList(method.getExceptionTypes()).contains(InterruptedException.class));
  }

  /** Whether a call needs a platform thread, so that spinning virtual threads cannot starve it. */
  boolean needsPlatformThread() {
    return Connection.isKill(method)
        || (method.getDeclaringClass() == Node.class && method.getName().endsWith("Threads"));
  }

  /** An interface's methods, keyed by {@link #text}. */
  static Map<String, Signature> allOf(Class<?> interfaceType) {
    return BY_INTERFACE.computeIfAbsent(
        interfaceType,
        _ ->
            Arrays.stream(interfaceType.getMethods())
                .map(Signature::of)
                .collect(Collectors.toMap(Signature::text, Function.identity())));
  }

  /** Calls the method, and rethrows its exception unwrapped. */
  @Nullable Object invoke(Object target, @Nullable Object... arguments) throws Throwable {
    try {
      return method.invoke(target, arguments);
    } catch (InvocationTargetException e) {
      throw e.getCause() == null ? e : e.getCause();
    }
  }
}
