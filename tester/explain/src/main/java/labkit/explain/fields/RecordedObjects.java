package labkit.explain.fields;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import labkit.events.Caller;
import labkit.events.FieldChange.Variable;
import labkit.simulator.fields.FieldQuery.Selector;
import labkit.simulator.fields.RunningThread;
import labkit.simulator.fields.Shape;
import labkit.simulator.fields.SolutionOutline;
import org.jspecify.annotations.Nullable;

/**
 * The solution's objects that have selected fields. An object belongs to the server that created
 * it, even if a test's thread changes it later. A {@code Class} stands for its static fields.
 */
@SuppressWarnings("ReferenceEquality")
final class RecordedObjects {

  /** Beyond this, the least recently used object is forgotten, and counts as new if it returns. */
  private static final int MAX_OBJECTS_PER_CLASS = 2_000;

  /** One lifetime of a server, or all the clients together. */
  private static final class Scope {
    final @Nullable Object host;
    final Optional<Caller> server;
    final Map<String, Integer> instanceCounts = new HashMap<>();
    boolean hasStopped;

    Scope(@Nullable Object host, Optional<Caller> server) {
      this.host = host;
      this.server = server;
    }
  }

  private record Entry(Object object, Scope scope, List<RecordedField> fields) {
    void discard() {
      fields.forEach(RecordedField::discard);
      fields.clear();
    }
  }

  /** The classes of which some server has had several objects. */
  final Set<String> numberedTypes = new HashSet<>();

  private final Mirrors mirrors;
  private final Scope clients = new Scope(null, Optional.empty());
  private final List<Scope> servers = new ArrayList<>();

  /** By class name, most recently used last. */
  private final Map<String, List<Entry>> entries = new HashMap<>();

  RecordedObjects(Mirrors mirrors) {
    this.mirrors = mirrors;
  }

  boolean mayInclude(Class<?> type) {
    return entries.containsKey(type.getName());
  }

  /** The object's recorded fields; null if it has not been added. */
  @Nullable List<RecordedField> find(Object object) {
    List<Entry> list = entries.getOrDefault(object.getClass().getName(), List.of());
    for (int i = list.size() - 1; i >= 0; i--) {
      if (list.get(i).object == object) {
        mirrors.budget.spend(list.size() - i);
        list.add(list.remove(i));
        return list.getLast().fields;
      }
    }
    mirrors.budget.spend(list.size());
    return null;
  }

  List<RecordedField> add(Object object, RunningThread thread) {
    Scope scope = object instanceof Class ? clients : scopeOf(thread);
    Entry entry = new Entry(object, scope, new ArrayList<>());
    List<Entry> list = entries.computeIfAbsent(object.getClass().getName(), _ -> new ArrayList<>());
    list.add(entry);
    if (list.size() > MAX_OBJECTS_PER_CLASS) {
      list.removeFirst().discard();
    }
    if (object instanceof Class<?> type) {
      Stream<Field> statics =
          Shape.readableFields(type).filter(field -> Modifier.isStatic(field.getModifiers()));
      addFields(entry, statics, SolutionOutline.simpleName(SolutionOutline.internalName(type)), 0);
    } else if (!scope.hasStopped) {
      String type = mirrors.shapeOf(object).name;
      int instance = scope.instanceCounts.merge(type, 1, Integer::sum);
      addFields(entry, Shape.instanceFields(object.getClass()), type, instance);
      if (instance > 1 && !entry.fields.isEmpty()) {
        numberedTypes.add(type);
      }
    }
    return entry.fields;
  }

  private void addFields(Entry entry, Stream<Field> fields, String type, int instance) {
    Optional<Caller> server = entry.scope.server;
    Caller owner = server.orElse(Caller.client(Caller.TESTER));
    for (Field field : fields.toList()) {
      Variable variable = new Variable(type, instance, field.getName());
      String declaringClass = SolutionOutline.internalName(field.getDeclaringClass());
      List<Selector> selectors =
          mirrors.selection.selectorsOf(declaringClass, field.getName()).stream()
              .filter(selector -> variable.isStatic() || selector.includes(owner))
              .toList();
      if (!selectors.isEmpty()) {
        entry.fields.add(
            new RecordedField(mirrors, entry.object, field, variable, server, selectors));
      }
    }
  }

  private Scope scopeOf(RunningThread thread) {
    if (thread.server().isEmpty()) {
      return clients;
    }
    for (Scope scope : servers.reversed()) {
      if (scope.host == thread.host()) {
        return scope;
      }
    }
    onServerStopped(thread.server().getAsInt()); // its previous lifetime, if any
    servers.add(new Scope(thread.host(), Optional.of(Caller.server(thread.server().getAsInt()))));
    return servers.getLast();
  }

  /** Ignores a stopped server's objects from now on, although its threads may still wind down. */
  void onServerStopped(int server) {
    for (Scope scope : servers) {
      scope.hasStopped |= scope.server.equals(Optional.of(Caller.server(server)));
    }
    for (List<Entry> list : entries.values()) {
      list.stream().filter(entry -> entry.scope.hasStopped).forEach(Entry::discard);
    }
  }
}
