package codec.json;

import com.google.gson.TypeAdapter;
import java.lang.reflect.Modifier;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import org.jspecify.annotations.Nullable;

/** The types that {@link Json#register} has registered, and their tags. */
final class RegisteredTypes {

  /** A registered type. Its tag is its simple name. */
  record Registered(String tag, Class<?> type, TypeAdapter<Object> adapter, byte[] quotedTag) {

    Registered(String tag, Class<?> type, TypeAdapter<Object> adapter) {
      this(tag, type, adapter, QuickWriter.quoted(tag));
    }
  }

  private static final ConcurrentMap<String, Registered> BY_TAG = new ConcurrentHashMap<>();

  static {
    for (Class<?> builtIn :
        List.of(
            Byte.class,
            Short.class,
            Integer.class,
            Long.class,
            Float.class,
            Double.class,
            Character.class,
            BigInteger.class,
            BigDecimal.class,
            UUID.class,
            byte[].class)) {
      register(builtIn);
    }
  }

  private RegisteredTypes() {}

  static void register(Class<?> type) {
    if (type.isEnum()) { // implicitly sealed, and perhaps abstract, if its constants have bodies
      add(type);
      return;
    }
    if (type.isSealed()) {
      for (Class<?> permitted : type.getPermittedSubclasses()) {
        register(permitted);
      }
    }
    if (type.isArray() || !Modifier.isAbstract(type.getModifiers()) && type != Object.class) {
      add(type);
    } else if (!type.isSealed()) {
      throw new IllegalArgumentException(
          "Codec.register("
              + type.getSimpleName()
              + ".class): this type is abstract; register its implementations, or make it sealed");
    }
  }

  private static void add(Class<?> type) {
    Registered entry = new Registered(type.getSimpleName(), type, TypeAnalyzer.adapterFor(type));
    if (TaggedAdapter.CONTAINER_TAGS.contains(entry.tag())) {
      throw nameClash(type, "java.util." + entry.tag());
    }
    Registered existing = BY_TAG.putIfAbsent(entry.tag(), entry);
    if (existing != null && existing.type() != type) {
      throw nameClash(type, existing.type().getName());
    }
    // The thread that claimed the tag may not have gotten this far yet.
    KnownType.of(type).registered = existing == null ? entry : existing;
    PerServer.markRegistered(type);
  }

  private static IllegalArgumentException nameClash(Class<?> type, String existing) {
    return new IllegalArgumentException(
        "Codec.register: "
            + type.getName()
            + " has the same simple name as "
            + existing
            + "; values are tagged by simple name only, so rename one of the classes");
  }

  static @Nullable Registered ofType(Class<?> type) {
    return PerServer.isRegistered(type) ? KnownType.of(type).registered : null;
  }

  static @Nullable Registered ofTag(String tag) {
    Registered registered = BY_TAG.get(tag);
    return registered != null && PerServer.isRegistered(registered.type()) ? registered : null;
  }

  /** The advice for an error message about an unregistered type. */
  static String advice(String simpleName) {
    return "call Codec.register("
        + simpleName
        + ".class), for example in a static block of the class that sends it";
  }
}
