package labkit.monitors.facts;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads log commands of any class by reflection. It never calls a method of the code under test,
 * which could block on a lock or change a simulated run.
 */
public final class CommandReader {

  /** A command that nests deeper counts as unreadable, because it may contain a cycle. */
  private static final int MAX_DEPTH = 8;

  private static final LogCommand UNREADABLE = new LogCommand("", Set.of(), List.of());

  /** Empty for a class that is unreadable. */
  private final Map<Class<?>, Optional<List<Field>>> fieldsByClass = new HashMap<>();

  /** A text that is the same for equal commands, even across processes; empty if unreadable. */
  public Optional<String> text(@Nullable Object command) {
    return Optional.of(read(command)).filter(LogCommand::isReadable).map(LogCommand::text);
  }

  public LogCommand read(@Nullable Object command) {
    Reader reader = new Reader();
    try {
      String text = reader.text(command, MAX_DEPTH);
      return new LogCommand(text, reader.classNames, reader.operations);
    } catch (UnreadableException | IllegalAccessException _) {
      return UNREADABLE;
    }
  }

  private static final class UnreadableException extends Exception {
    private static final long serialVersionUID = 1;

    UnreadableException() {
      super("", null, false, false); // no stack trace, which would be slow
    }
  }

  private final class Reader {

    final Set<String> classNames = new HashSet<>(4);
    final List<KvOperation> operations = new ArrayList<>(1);

    String text(@Nullable Object object, int depthLeft)
        throws UnreadableException, IllegalAccessException {
      if (depthLeft == 0) {
        throw new UnreadableException();
      }
      return switch (object) {
        case null -> "null";
        case String text -> text;
        case Number number when isJdkClass(number) -> number.toString();
        case Boolean flag -> flag.toString();
        case Character character -> character.toString();
        case Enum<?> constant -> constant.name();
        case Optional<?> optional -> "[" + text(optional.orElse(null), depthLeft - 1) + "]";
        case List<?> list when isJdkClass(list) -> formatElements(list, depthLeft).toString();
        case Collection<?> set when isJdkClass(set) -> formatSorted(formatElements(set, depthLeft));
        case Map<?, ?> map when isJdkClass(map) -> formatSorted(formatEntries(map, depthLeft));
        default ->
            object.getClass().isArray()
                ? formatArray(object, depthLeft)
                : formatFields(object, depthLeft);
      };
    }

    private List<String> formatElements(Collection<?> objects, int depthLeft)
        throws UnreadableException, IllegalAccessException {
      List<String> texts = new ArrayList<>();
      for (Object object : objects) {
        texts.add(text(object, depthLeft - 1));
      }
      return texts;
    }

    private List<String> formatEntries(Map<?, ?> map, int depthLeft)
        throws UnreadableException, IllegalAccessException {
      List<String> texts = new ArrayList<>();
      for (Map.Entry<?, ?> entry : map.entrySet()) {
        texts.add(
            text(entry.getKey(), depthLeft - 1) + "=" + text(entry.getValue(), depthLeft - 1));
      }
      return texts;
    }

    private static String formatSorted(List<String> texts) {
      return texts.stream().sorted().toList().toString();
    }

    private String formatArray(Object array, int depthLeft)
        throws UnreadableException, IllegalAccessException {
      if (array instanceof byte[] bytes) {
        return Arrays.toString(bytes);
      }
      List<String> texts = new ArrayList<>();
      for (int i = 0; i < Array.getLength(array); i++) {
        texts.add(text(Array.get(array, i), depthLeft - 1));
      }
      return texts.toString();
    }

    private String formatFields(Object object, int depthLeft)
        throws UnreadableException, IllegalAccessException {
      List<Field> fields =
          fieldsByClass
              .computeIfAbsent(object.getClass(), CommandReader::fieldsOf)
              .orElseThrow(UnreadableException::new);
      String name = object.getClass().getSimpleName();
      classNames.add(name);
      StringBuilder text = new StringBuilder(name).append('[');
      for (Field field : fields) {
        text.append(text.charAt(text.length() - 1) == '[' ? "" : ", ")
            .append(field.getName())
            .append('=')
            .append(text(field.get(object), depthLeft - 1));
      }
      // Match by class name, because a solution may declare its own GetArgs and PutArgs.
      if (name.equals("GetArgs") || name.equals("PutArgs")) {
        collectOperation(name, object, fields);
      }
      return text.append(']').toString();
    }

    private void collectOperation(String type, Object object, List<Field> fields)
        throws IllegalAccessException {
      Map<String, Object> values = new HashMap<>();
      for (Field field : fields) {
        values.put(field.getName(), field.get(object));
      }
      if (!(values.get("key") instanceof String key)) {
        return;
      }
      if (type.equals("GetArgs")) {
        operations.add(KvOperation.get(key));
      } else if (values.get("value") instanceof String value
          && values.get("version") instanceof Number version) {
        operations.add(KvOperation.put(key, value, version.longValue()));
      }
    }
  }

  private static boolean isJdkClass(Object object) {
    return object.getClass().getName().startsWith("java.");
  }

  /**
   * The non-transient instance fields, including inherited ones. Empty if they are inaccessible, or
   * if the class is or extends a JDK class other than Object or Record.
   */
  private static Optional<List<Field>> fieldsOf(Class<?> type) {
    List<Field> all = new ArrayList<>();
    try {
      for (Class<?> ancestor = type;
          ancestor != null && ancestor != Object.class;
          ancestor = ancestor.getSuperclass()) {
        if (ancestor.getName().startsWith("java.") && ancestor != Record.class) {
          return Optional.empty();
        }
        for (Field field : ancestor.getDeclaredFields()) {
          if (!Modifier.isStatic(field.getModifiers())
              && !Modifier.isTransient(field.getModifiers())
              && !field.isSynthetic()) {
            field.setAccessible(true);
            all.add(field);
          }
        }
      }
      return Optional.of(all);
    } catch (RuntimeException _) {
      return Optional.empty();
    }
  }
}
