package codec;

import codec.json.Json;

/**
 * Serializes objects to bytes (UTF-8 JSON) and back.
 *
 * <p>Only plain data can be serialized: records, classes with a no-argument constructor (all fields
 * except static and transient ones), enums, strings, numbers, booleans, arrays, lists, sets, maps
 * and Optional. Decoding returns a deep copy that shares nothing with the original.
 *
 * <p>Only the elements of a collection are serialized, and the field's declared type determines the
 * class of the copy:
 *
 * <pre>
 * List, Collection       ArrayList
 * Map, Set               LinkedHashMap, LinkedHashSet
 * SortedMap, SortedSet   TreeMap, TreeSet, in natural order
 * Queue, Deque           ArrayDeque
 * Object                 as for List, Map or Set
 * a concrete class       that class, with its default settings
 * </pre>
 *
 * <p>You get a note if a field loses a comparator, a queue's order or capacity, an access order,
 * the identity of its keys, or whatever your subclass adds. To avoid the note, encode a plain copy.
 * There is no note in these cases:
 *
 * <ul>
 *   <li>A naturally ordered TreeMap or an EnumMap is declared as a Map, so its copy adds new keys
 *       at the end. The same goes for sets.
 *   <li>A wrapper such as {@code Collections.synchronizedMap} hides every loss but a comparator.
 *   <li>A copy is always modifiable, and is thread-safe only if its declared type is.
 *   <li>Two references to one object become two objects, and an enum constant is sent without its
 *       fields.
 * </ul>
 *
 * <p>An empty EnumMap or EnumSet can be decoded as one only if its field names the enum, as in
 * {@code EnumSet<Color>}.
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
