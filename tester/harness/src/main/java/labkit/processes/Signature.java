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
import raft.Persister;

/**
 * A method that can be called from the other process.
 *
 * @param text identifies it among the methods of its object
 * @param bytes the same on the wire
 * @param isTold whether the caller does not wait, and gets no answer
 * @param isInterruptible whether an interrupt ends the wait for the answer
 */
record Signature(
    Method method,
    String text,
    byte[] bytes,
    List<Type> parameters,
    boolean isTold,
    boolean isInterruptible) {

  /** Their methods without a result are told: what is in the pipe is safe, so nobody waits. */
  private static final Set<Class<?>> TOLD = Set.of(Persister.Sink.class, Reports.class);

  private static final Map<Method, Signature> KNOWN = new ConcurrentHashMap<>();
  private static final Map<Class<?>, Map<String, Signature>> BY_FACE = new ConcurrentHashMap<>();

  static Signature of(Method method) {
    return KNOWN.computeIfAbsent(method, Signature::make);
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
        method.getReturnType() == void.class && TOLD.contains(method.getDeclaringClass()),
        Arrays.asList(method.getExceptionTypes()).contains(InterruptedException.class));
  }

  /** Whether it must run even if virtual threads of the code under test never block. */
  boolean isUrgent() {
    return method.getName().equals("kill") || method.getName().equals("places");
  }

  /** The methods of an interface by their texts. */
  static Map<String, Signature> allOf(Class<?> face) {
    return BY_FACE.computeIfAbsent(
        face,
        _ ->
            Arrays.stream(face.getMethods())
                .map(Signature::of)
                .collect(Collectors.toMap(Signature::text, Function.identity())));
  }

  /** Calls the method, and throws what it throws. */
  @Nullable Object invoke(Object target, @Nullable Object... arguments) throws Throwable {
    try {
      return method.invoke(target, arguments);
    } catch (InvocationTargetException e) {
      throw e.getCause() == null ? e : e.getCause();
    }
  }
}
