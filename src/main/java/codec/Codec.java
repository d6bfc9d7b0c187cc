package codec;

import labrpc.json.Json;

/**
 * Serializes objects to bytes (UTF-8 JSON) and back.
 *
 * <p>Only plain data can be serialized: records, classes with a no-argument constructor (all fields
 * except static and transient ones), enums, strings, numbers, booleans, arrays, lists, sets, maps
 * and Optional. Decoding returns a deep copy that shares nothing with the original.
 *
 * <p>Only the elements of a collection are serialized, and the field's declared type determines the
 * class of the copy. Encoding warns if that drops a comparator, an access order or the like; see
 * docs/students/rpc.md.
 *
 * <p>If a field's declared type does not determine the value's class ({@code Object}, an interface,
 * an abstract class or a type variable), the value is tagged with its class: {@code
 * {"Put":{"key":"k","value":"a"}}}. You must {@link #register} that class, unless the declared type
 * is a sealed interface that permits it. Strings and booleans need no tag. Boxed numbers, lists,
 * sets and maps are already registered.
 *
 * <p>Threading: thread-safe.
 */
public final class Codec {

  private Codec() {}

  /**
   * Registers types whose values may be stored in a field declared as {@code Object} or as an
   * interface, such as the commands in Raft's log. Such values are tagged with the simple name of
   * their class. Registering a sealed interface registers all of its permitted classes. Registering
   * a type twice has no effect.
   *
   * <p>A restarted server is a new process, with no types registered. Register your types in a
   * static block, or in the constructor before anything reads from the disk.
   *
   * @throws IllegalArgumentException if a type cannot be serialized, or if a different type with
   *     the same simple name is already registered
   */
  public static void register(Class<?>... types) {
    Json.register(types);
  }

  /**
   * Serializes a value according to its runtime class.
   *
   * @throws IllegalArgumentException if the value contains something that cannot be serialized or
   *     is not registered
   */
  public static byte[] encode(Object value) {
    return Json.encode(value);
  }

  /**
   * Deserializes a value of the given type from bytes produced by {@link #encode}.
   *
   * @throws IllegalArgumentException if the bytes do not encode a value of that type
   */
  public static <T> T decode(byte[] bytes, Class<T> type) {
    return Json.decode(bytes, type);
  }

  /**
   * Checks that values of a type can be serialized.
   *
   * @throws IllegalArgumentException if they cannot; the message names the offending field
   */
  public static void check(Class<?> type) {
    Json.check(type);
  }

  /** Whether a class belongs to the JDK. A solution does not need this. */
  public static boolean isOfTheJdk(Class<?> type) {
    return Json.isOfTheJdk(type);
  }
}
