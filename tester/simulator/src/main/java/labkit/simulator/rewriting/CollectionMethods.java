package labkit.simulator.rewriting;

import java.util.Set;

/** What the methods of collections do to the elements. */
final class CollectionMethods {

  /** What a call does. */
  enum Effect {
    /** It reads all elements, or some that cannot be known. */
    READS_ALL,
    /** It asks which elements there are. */
    READS_STRUCTURE,
    READS_ELEMENT,
    WRITES_ELEMENT,
    /** It adds or replaces an element. */
    PUTS,
    /** It may add or remove an element. */
    MAY_CHANGE,
    CHANGES_STRUCTURE,
    /** It sets the value of a map's entry. */
    WRITES_VALUE,
    /** It has nothing to do with the elements. */
    NONE
  }

  private static final Set<String> COUNTING =
      words(
          "size isEmpty hasNext iterator listIterator descendingIterator values keySet entrySet"
              + " subList containsKey firstKey lastKey headMap tailMap subMap headSet tailSet"
              + " subSet descendingMap descendingSet descendingKeySet navigableKeySet reversed"
              + " length floorKey ceilingKey higherKey lowerKey first last");

  private static final Set<String> CHANGING =
      words(
          "addAll putAll removeAll removeIf retainAll clear sort replaceAll compute"
              + " computeIfAbsent computeIfPresent merge push pop addFirst addLast removeFirst"
              + " removeLast flip ensureCapacity trimToSize append insert delete deleteCharAt"
              + " setLength setCharAt reverse replace");

  private static final Set<String> PERHAPS_CHANGING =
      words(
          "add remove putIfAbsent poll pollFirst pollLast offer offerFirst offerLast"
              + " pollFirstEntry pollLastEntry removeFirstOccurrence removeLastOccurrence");

  /**
   * Methods of concurrent maps that only read. All others may release something to other threads.
   */
  private static final Set<String> LOOKING =
      words(
          "get getOrDefault containsKey containsValue contains size isEmpty mappingCount keySet"
              + " values entrySet iterator hasNext next getValue getKey forEach stream firstKey"
              + " lastKey firstEntry lastEntry floorKey ceilingKey headMap tailMap subMap");

  private static final Set<String> VIEWS =
      words(
          "iterator listIterator values keySet entrySet subList headMap tailMap subMap headSet"
              + " tailSet subSet descendingMap descendingSet descendingKeySet navigableKeySet"
              + " descendingIterator reversed spliterator stream elements keys");

  /** Methods of a stream that return another one, which reads the elements later. */
  private static final Set<String> STEPS =
      words(
          "filter map mapToInt mapToLong mapToDouble mapToObj flatMap flatMapToInt flatMapToLong"
              + " flatMapToDouble mapMulti mapMultiToInt mapMultiToLong mapMultiToDouble distinct"
              + " sorted peek limit skip takeWhile dropWhile boxed asLongStream asDoubleStream"
              + " sequential parallel unordered onClose gather iterator spliterator");

  private static final Set<String> FUNCTIONS =
      Set.of("compute", "computeIfAbsent", "computeIfPresent", "merge");

  private static final Set<String> NO_COLLECTIONS =
      words(
          "Objects Timer TimerTask UUID Random SplittableRandom Scanner Locale Date Calendar"
              + " Formatter StringJoiner Comparator Base64 StringTokenizer Map$Entry"
              + " AbstractMap$SimpleEntry AbstractMap$SimpleImmutableEntry Base64$Encoder"
              + " Base64$Decoder Arrays Collections Currency Properties HexFormat");

  private static final Set<String> MAYBE_CONCURRENT =
      words(
          "Map SortedMap NavigableMap SequencedMap AbstractMap Collection Set SortedSet"
              + " NavigableSet AbstractSet Iterator Map$Entry");

  private CollectionMethods() {}

  static Set<String> words(String text) {
    return Set.of(text.split(" "));
  }

  static Effect effect(String owner, String method) {
    if (method.equals("getClass") || method.equals("comparator")) {
      return Effect.NONE;
    }
    if (isIterator(owner)) {
      return ofIterator(method);
    }
    if (isStream(owner)) {
      return STEPS.contains(method) ? Effect.NONE : Effect.READS_ALL;
    }
    if (isEntry(owner)) {
      return Effect.WRITES_VALUE;
    }
    return switch (method) {
      case "get", "getOrDefault", "getFirst", "getLast", "charAt" -> Effect.READS_ELEMENT;
      case "set" ->
          owner.equals("java/util/BitSet") ? Effect.CHANGES_STRUCTURE : Effect.WRITES_ELEMENT;
      case "put" -> Effect.PUTS;
      default -> {
        if (COUNTING.contains(method)) {
          yield Effect.READS_STRUCTURE;
        }
        if (CHANGING.contains(method)) {
          yield Effect.CHANGES_STRUCTURE;
        }
        yield PERHAPS_CHANGING.contains(method) ? Effect.MAY_CHANGE : Effect.READS_ALL;
      }
    };
  }

  private static boolean isIterator(String owner) {
    return owner.endsWith("Iterator") || owner.equals("java/util/Enumeration");
  }

  private static boolean isStream(String owner) {
    return owner.startsWith("java/util/stream/") && owner.endsWith("Stream");
  }

  private static boolean isEntry(String owner) {
    return owner.equals("java/util/Map$Entry");
  }

  private static Effect ofIterator(String method) {
    return switch (method) {
      case "hasNext", "hasPrevious", "nextIndex", "previousIndex" -> Effect.READS_STRUCTURE;
      case "remove", "add", "set" -> Effect.CHANGES_STRUCTURE;
      default -> Effect.READS_ALL;
    };
  }

  static boolean onlyLooks(String owner, String method) {
    return LOOKING.contains(method) || isStream(owner);
  }

  /** Whether its result is a view of the collection. */
  static boolean isView(String owner, String method) {
    return isStream(owner) ? STEPS.contains(method) : VIEWS.contains(method);
  }

  /** Whether it returns an element, which may be an entry of a map. */
  static boolean takes(String owner, String method) {
    return isIterator(owner) && method.equals("next");
  }

  /** Whether it applies a function of the caller to the present value. */
  static boolean runsFunction(String method) {
    return FUNCTIONS.contains(method);
  }

  /** Whether a call is about the elements of a collection. */
  static boolean isOfCollection(String owner, String method) {
    return isCollection(owner) || isStream(owner) || (isEntry(owner) && method.equals("setValue"));
  }

  /** Whether a class of the JDK is a collection or a view of one. */
  static boolean isCollection(String owner) {
    return owner.equals("java/lang/Iterable")
        || owner.equals("java/lang/StringBuilder")
        || isConcurrentMap(owner)
        || (owner.startsWith("java/util/")
            && owner.indexOf('/', "java/util/".length()) < 0
            && !NO_COLLECTIONS.contains(owner.substring("java/util/".length()))
            && !owner.startsWith("java/util/Optional"));
  }

  /** Whether the static type shows that the object is a concurrent map. */
  static boolean isConcurrentMap(String owner) {
    return owner.equals("java/util/concurrent/ConcurrentHashMap")
        || owner.equals("java/util/concurrent/ConcurrentMap")
        || owner.equals("java/util/concurrent/ConcurrentNavigableMap")
        || owner.equals("java/util/concurrent/ConcurrentHashMap$KeySetView")
        || owner.startsWith("java/util/concurrent/ConcurrentSkipList");
  }

  /** Whether an object of this static type may be a concurrent map or a view of one. */
  static boolean mayBeConcurrentMap(String owner) {
    return isConcurrentMap(owner)
        || owner.equals("java/lang/Iterable")
        || isStream(owner)
        || MAYBE_CONCURRENT.contains(owner.substring(owner.lastIndexOf('/') + 1));
  }
}
