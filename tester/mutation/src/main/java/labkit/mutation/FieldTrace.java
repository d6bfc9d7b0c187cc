package labkit.mutation;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import labkit.simulator.Inspection;
import labkit.simulator.Simulation;
import labkit.simulator.fields.RunningThread;
import labkit.simulator.fields.SolutionOutline;
import labkit.simulator.hooks.StepHooks;
import labkit.usercode.ClassList;
import org.apache.commons.lang3.function.Failable;
import org.apache.commons.lang3.reflect.FieldUtils;
import org.jspecify.annotations.Nullable;

/**
 * Records some of a solution's fields by reflection, whenever one of {@link LineTrace}'s probes
 * asks. It reads values with none of the recorder's code, and skips static fields and messages.
 */
@SuppressWarnings("ReferenceEquality")
public final class FieldTrace implements AutoCloseable {

  /**
   * A field has a new value, or its array or collection has new elements.
   *
   * @param server negative for a client's object
   * @param instance counts the class's objects since the server started
   * @param index the first element that has changed; negative for an assignment
   * @param place such as {@code Raft.java:20}; empty for a default value
   */
  public record Write(
      long nanos,
      int server,
      String type,
      int instance,
      String field,
      int index,
      String value,
      String place) {

    List<Object> object() {
      return List.of(server, type, instance);
    }
  }

  private static final int MAX_OBJECTS_PER_CLASS = 500;
  private static final SolutionOutline SOLUTION = new SolutionOutline(ClassList.SOLUTION.read());

  /** Reading these takes no lock. */
  private static final Pattern PLAIN =
      Pattern.compile("java\\.util\\.(\\w+(List|Deque|Set|Map)|concurrent\\.ConcurrentHashMap)");

  private static volatile @Nullable FieldTrace current;

  /** An object's wanted fields, each with its value and then that value's parts, as last seen. */
  private record Owner(
      Object object, int server, int instance, Map<Field, @Nullable Object[]> fields) {}

  final List<Write> writes = new ArrayList<>();

  private final Set<String> names;
  private final Map<String, Deque<Owner>> ownersByClass = new HashMap<>();
  private final Map<Integer, @Nullable Object> hosts = new HashMap<>();
  private final Map<List<Object>, Integer> instanceCounts = new HashMap<>();

  /** Records the fields with these names, until it is closed. */
  FieldTrace(Set<String> names) {
    this.names = names;
    current = this;
  }

  @Override
  public void close() {
    current = null;
  }

  /**
   * The probes call this after assigning a field of the object, or with null after other changes.
   */
  public static void look(@Nullable Object object, String place) {
    FieldTrace trace = current;
    if (trace != null && Simulation.isRunning()) {
      RunningThread thread = Inspection.runningThread();
      long nanos = Simulation.nanosSinceStart();
      StepHooks.runUnobserved(
          () -> trace.owners(object, thread, nanos).forEach(it -> trace.read(it, nanos, place)));
    }
  }

  /** The object, or else all that the thread can reach. */
  private Stream<Owner> owners(@Nullable Object object, RunningThread thread, long nanos) {
    int server = thread.server().orElse(-1);
    if (server >= 0 && hosts.put(server, thread.host()) != thread.host()) { // it has restarted
      ownersByClass.values().forEach(all -> all.removeIf(it -> it.server == server));
      instanceCounts.keySet().removeIf(it -> it.contains(server));
    }
    if (object == null) {
      return ownersByClass.values().stream()
          .flatMap(Deque::stream)
          .filter(it -> server < 0 || it.server == server);
    }
    Deque<Owner> known =
        ownersByClass.computeIfAbsent(object.getClass().getName(), _ -> new ArrayDeque<>());
    if (known.stream().noneMatch(it -> it.object == object)) {
      add(object, server, nanos, known);
    }
    return known.stream().filter(it -> it.object == object).limit(1);
  }

  private void add(Object object, int server, long nanos, Deque<Owner> known) {
    Class<?> type = object.getClass();
    int instance = instanceCounts.merge(List.of(server, type.getName()), 1, Integer::sum);
    Owner owner = new Owner(object, server, instance, new HashMap<>());
    for (Field field : FieldUtils.getAllFields(type)) {
      if (names.contains(field.getName())
          && !Modifier.isStatic(field.getModifiers())
          && !SOLUTION.isData(SolutionOutline.internalName(type))
          && field.trySetAccessible()) {
        Object initial = Array.get(Array.newInstance(field.getType(), 1), 0);
        record(owner, field, new @Nullable Object[] {initial}, -1, nanos, "");
      }
    }
    if (!owner.fields.isEmpty()) {
      known.addFirst(owner);
    }
    if (known.size() > MAX_OBJECTS_PER_CLASS) {
      known.removeLast();
    }
  }

  private void read(Owner owner, long nanos, String place) {
    owner.fields.forEach((field, before) -> {
      Object value = Failable.get(() -> field.get(owner.object));
      @Nullable Object[] now =
          Stream.concat(Arrays.stream(new @Nullable Object[] {value}), partsOf(value)).toArray();
      int differs = Arrays.mismatch(before, now, (a, b) -> areSame(a, b) ? 0 : 1);
      if (differs >= 0) {
        record(owner, field, now, differs - 1, nanos, place);
      }
    });
  }

  private void record(
      Owner owner, Field field, @Nullable Object[] now, int index, long nanos, String place) {
    owner.fields.put(field, now);
    String type = owner.object.getClass().getSimpleName();
    writes.add(
        new Write(
            nanos,
            owner.server,
            type,
            owner.instance,
            field.getName(),
            index,
            text(now[0]),
            place));
  }

  private static boolean areSame(@Nullable Object first, @Nullable Object second) {
    return switch (first) {
      case Number _, Boolean _, Character _, String _ -> Objects.equals(first, second);
      case null, default -> first == second;
    };
  }

  private static Stream<?> partsOf(@Nullable Object value) {
    if (value == null || value instanceof byte[]) {
      return Stream.empty();
    } else if (value.getClass().isArray()) {
      return IntStream.range(0, Array.getLength(value)).mapToObj(i -> Array.get(value, i));
    }
    return switch (value) {
      case Number _, AtomicBoolean _, AtomicReference<?> _ -> Stream.of(text(value));
      case Collection<?> all when isPlain(all) -> all.stream();
      case Map<?, ?> map when isPlain(map) ->
          Stream.concat(map.keySet().stream(), map.values().stream());
      default -> Stream.empty();
    };
  }

  private static boolean isPlain(Object collection) {
    return PLAIN.matcher(collection.getClass().getName()).matches();
  }

  private static String text(@Nullable Object value) {
    return switch (value) {
      case null -> "null";
      case Number _, Boolean _, AtomicBoolean _ -> value.toString();
      case Enum<?> constant -> constant.name();
      case AtomicReference<?> reference -> text(reference.get());
      default ->
          value.getClass().isArray()
              ? partsOf(value).map(FieldTrace::text).toList().toString()
              : value.getClass().getSimpleName();
    };
  }
}
