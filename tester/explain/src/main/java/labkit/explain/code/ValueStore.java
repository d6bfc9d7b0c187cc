package labkit.explain.code;

import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.zip.CRC32C;
import labkit.timeline.CodeTrace.Origin;
import org.jspecify.annotations.Nullable;

/** Follows values through fields, arrays, the JDK's containers and unrecorded code. */
final class ValueStore {

  /** The key of the only value in a future or an atomic variable. */
  private static final String ONLY_PART = "";

  private static final int MAX_BULK_ELEMENTS = 200;
  private static final int MAX_HANDED_OUT = 40_000;

  final Previews previews;
  final RecentState state;
  final Lambdas lambdas = new Lambdas();

  private final Heap heap;

  /** By variable and server. */
  private final Map<Long, Value> lastChanges = new HashMap<>();

  /** What unrecorded code was given, by fingerprint, and also by fingerprint and server. */
  private final SequencedMap<String, Value> handedOut = new LinkedHashMap<>();

  private int objectCount;
  private @Nullable Value unrecorded;

  ValueStore(RecentState state) {
    this.state = state;
    heap = state.heap;
    previews = state.previews;
  }

  /** Stands for every value of a skimmed step. Its own step is in no excerpt. */
  Value unrecorded(Expression expression, Step step) {
    if (unrecorded == null) {
      unrecorded = new Value(expression, new Step(Integer.MAX_VALUE, step.site, 0, 0, 0), null);
      unrecorded.origin = Origin.FORGOTTEN;
    }
    return unrecorded;
  }

  /** The owner is null for a static field. */
  Contents contentsOf(@Nullable Object owner, int server) {
    Heap.Shadow shadow = heap.of(owner, server);
    if (shadow.values == null) {
      shadow.values = new Contents(++objectCount);
    }
    return shadow.values;
  }

  @Nullable Contents findContents(@Nullable Object object, int server) {
    Heap.Shadow shadow = Heap.hasIdentity(object) ? heap.find(object, server) : null;
    return shadow == null ? null : shadow.values;
  }

  /** The field in which a container was last stored, or else its type if it is a synchronizer. */
  @Nullable Variable variableOf(@Nullable Object container, int server) {
    Heap.Shadow shadow = Heap.hasIdentity(container) ? heap.find(container, server) : null;
    return shadow == null ? null : shadow.variable;
  }

  /** Gives a read or a write its place among the variable's changes on its server. */
  void addToHistory(Value value, @Nullable Variable variable) {
    if (variable != null) {
      long key = ((long) value.step.home().server << Short.SIZE) + variable.number();
      Value previous = value.isChange ? lastChanges.put(key, value) : lastChanges.get(key);
      value.variable = variable;
      value.previousChange = previous;
      value.changes = (previous == null ? 0 : previous.changes) + (value.isChange ? 1 : 0);
    }
  }

  // ---- Fields and array elements

  void assign(Value value, @Nullable Object owner, Object key, @Nullable Variable variable) {
    Contents contents = contentsOf(owner, value.step.server);
    Value old = contents.parts.put(key, value);
    value.isChange = old == null || !isSame(old, value);
    value.owner = contents.id;
    if (value.isChange) {
      value.cell = contents.cell(key);
      value.cell.add(value);
    }
    Method method = value.step.site.method;
    if (value.isChange && !(method.isConstructor() && key instanceof String)) {
      contents.lastWrite = value;
    }
    contents.isConstructed |= method.isConstructor() && !method.parameters.isEmpty();
    // A constructor that merely keeps its argument decides nothing.
    value.isStored = !method.isConstructor() || !comesFromParameter(value);
    addToHistory(value, variable);
  }

  private static boolean comesFromParameter(Value value) {
    return value.from != null && value.from.expression.kind == Expression.Kind.PARAMETER;
  }

  /**
   * Links a field or an element to its write. In a decoded message, that was a write to the
   * original, which is found among the values that the owner was copied from.
   */
  void linkPart(
      Value value,
      @Nullable Object object,
      @Nullable Contents contents,
      @Nullable Value owner,
      Object key) {
    value.owner = contents == null ? 0 : contents.id;
    if (contents != null
        && (value.tryLink(Origin.COPY, matchingPart(contents, key, value))
            || value.tryLink(Origin.LAST_CHANGE, contents.lastChange))) {
      return;
    }
    Origin link = Origin.COPY;
    Value whole = owner;
    for (int i = 0; whole != null && i < Value.MAX_CHAIN_LENGTH; i++) {
      Value part = whole.contents == null ? null : matchingPart(whole.contents, key, value);
      if ((part != null && part.step.number <= whole.step.number && value.tryLink(link, part))
          || (whole.origin == Origin.OUTSIDE
              && value.tryLink(Origin.LOOKALIKE, lookalike(value, object)))) {
        return;
      }
      link = whole.origin == Origin.LOOKALIKE ? Origin.LOOKALIKE : link;
      whole = whole.origin == Origin.COPY || whole.origin == Origin.LOOKALIKE ? whole.from : null;
    }
    boolean isSolutionsOwn =
        contents != null && (contents.creation != null || contents.isConstructed);
    if (isSolutionsOwn || !value.tryLink(Origin.PART, owner)) {
      value.origin = Origin.UNWRITTEN;
    }
  }

  /** Reflection and decoding write unseen, so a write counts only if it had this value. */
  private static @Nullable Value matchingPart(Contents contents, Object key, Value value) {
    for (Value part = contents.parts.get(key); part != null; part = part.previousChange) {
      if (part.owner == contents.id || part.equals(contents.parts.get(key))) {
        if (isSame(part, value) || Previews.mayBeSame(part.preview, value.preview)) {
          return part;
        }
        // Another thread can write a volatile field between a read and the recording of that read.
        if (!(key instanceof String) || part.step.number <= value.step.firstPart().number) {
          break;
        }
      }
    }
    return null;
  }

  private static boolean isSame(Value first, Value second) {
    return first.contents != null
        ? first.contents.equals(second.contents)
        : Previews.isScalar(first.preview) && Previews.mayBeSame(first.preview, second.preview);
  }

  // ---- Collections, futures and channels

  /** The part of a container that a call is about; null if that is unknown. */
  static @Nullable Object keyOf(@Nullable Object container, @Nullable Object firstArgument) {
    if (container instanceof Map || container instanceof Set) {
      return Previews.isScalar(firstArgument) ? firstArgument : null;
    }
    boolean holdsOneValue =
        container instanceof Future
            || container instanceof AtomicReference
            || container instanceof AtomicBoolean
            || container instanceof Number;
    return holdsOneValue ? ONLY_PART : null;
  }

  /** The cell that a call with this {@link #keyOf key} is about. */
  Cell cellOf(Object container, @Nullable Object key, int server) {
    Contents contents = contentsOf(container, server);
    if (key != null && container instanceof Map<?, ?> map) {
      contents.map = map;
      return contents.cell(key);
    }
    return contents.whole;
  }

  /** Records a call that may change the container, and that passes it this element. */
  void change(Value value, Object container, @Nullable Object key, @Nullable Object element) {
    int server = value.step.server;
    Contents contents = contentsOf(container, server);
    contents.lastChange = value;
    contents.lastWrite = value;
    if (key == null) {
      contents.parts.clear();
      contents.lastBulkChange = value;
    } else {
      contents.parts.put(key, value);
      value.key = container instanceof Map ? key : null;
    }
    value.isChange = true;
    value.cell = cellOf(container, key, server);
    if (!value.isRemoval()) {
      contents.onChanged(value);
    } // a removal may find nothing
    addToHistory(value, variableOf(container, server));
    if (element instanceof Collection<?> all
        && value.expression.name.equals("addAll")
        && previews.isPlainCollection(all)) {
      value.origin = Origin.PART;
      all.stream()
          .limit(MAX_BULK_ELEMENTS)
          .filter(Heap::hasIdentity)
          .forEach(it -> contentsOf(it, server).onInserted(contents, value));
    } else if (Heap.hasIdentity(element)) {
      value.contents =
          contentsOf(
              Heap.hasIdentity(Previews.unwrap(element)) ? Previews.unwrap(element) : element,
              server);
      value.contents.onInserted(contents, value);
    }
  }

  /** Links a call's result to the call that put it in. {@code atKey} last changed its key. */
  static boolean tryLinkElement(Value value, @Nullable Contents container, @Nullable Value atKey) {
    return (atKey != null && isSame(atKey, value) && value.tryLink(Origin.COPY, atKey))
        || (container != null
            && value.contents != null
            && value.tryLink(Origin.COPY, value.contents.insertionInto(container)))
        || value.tryLink(Origin.LAST_CHANGE, atKey);
  }

  // ---- The Persister and precompiled code, which return copies

  void handOut(Value value, @Nullable Object object) {
    fingerprint(object)
        .ifPresent(it -> {
          handedOut.putLast(it, value);
          handedOut.putLast(value.step.server + ":" + it, value);
        });
    while (handedOut.size() > MAX_HANDED_OUT) {
      handedOut.pollFirstEntry();
    }
  }

  /** The last value like this one that unrecorded code was given, preferably on the same server. */
  @Nullable Value lookalike(Value value, @Nullable Object object) {
    return fingerprint(object)
        .map(it -> handedOut.getOrDefault(value.step.server + ":" + it, handedOut.get(it)))
        .orElse(null);
  }

  /** Empty for what could be equal by chance. */
  private Optional<String> fingerprint(@Nullable Object object) {
    if (object instanceof byte[] bytes) {
      CRC32C checksum = new CRC32C();
      checksum.update(bytes);
      return Optional.of(bytes.length + " " + checksum.getValue()).filter(_ -> bytes.length > 0);
    }
    return Optional.ofNullable(object)
        .filter(it -> it.getClass().getClassLoader() != null && !Previews.isScalar(it))
        .map(it -> previews.of(it, Previews.FULL_DEPTH))
        .filter(Previews::isInformative)
        .map(Previews::format);
  }
}
