package labkit.explain.code;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import labkit.events.ContractEvent;
import labkit.events.Event;
import labkit.events.OneLine;
import labkit.simulator.fields.Shape;
import labkit.simulator.fields.Shape.Kind;
import org.jspecify.annotations.Nullable;

/** Finds a write to the command of one log entry, made after that command had entered the log. */
final class ChangedCommands {

  private static final int MAX_DEPTH = 8;
  private static final int MAX_PARTS = 200;

  /** {@code path} leads from the command to the object that was changed. */
  record Change(int index, String path, Value write) {

    String describe() {
      return "the command of entry %d changed after it had entered the log%s"
          .formatted(index, path.isEmpty() ? "" : ", in " + OneLine.of(path.substring(1)));
    }
  }

  private final Recorder recorder;
  private final List<Integer> indexes;

  /** Each server has its own copy. */
  private final List<Event.Applied> copies = new ArrayList<>();

  /** The number of the first step at which some server is known to have had the entry. */
  private int entered = Integer.MAX_VALUE;

  ChangedCommands(Recorder recorder, List<Integer> indexes) {
    this.recorder = recorder;
    this.indexes = indexes.stream().limit(1).toList();
  }

  void onEvent(Event event) {
    if (event instanceof ContractEvent.StartReturned start && indexes.contains(start.index())) {
      // An earlier command with this index may have been overwritten.
      entered = copies.isEmpty() ? recorder.stepCount() : entered;
    } else if (event instanceof Event.Applied applied && indexes.contains(applied.index())) {
      entered = Math.min(entered, recorder.stepCount());
      copies.add(applied);
    }
  }

  /** Call this during the run, while the recorder still knows its objects. */
  Optional<Change> find() {
    List<Change> found = new ArrayList<>();
    recorder.state.inspect(() -> copies.forEach(it -> search(it, it.command(), "", 0, found)));
    return found.stream().min(Comparator.comparingInt(it -> it.write.step.number));
  }

  private void search(
      Event.Applied copy, @Nullable Object object, String path, int depth, List<Change> found) {
    Shape shape = recorder.program.shapes.of(object);
    if (object == null || depth > MAX_DEPTH || shape.kind == Kind.SCALAR) {
      return;
    }
    Contents contents = recorder.values.findContents(object, copy.server());
    Value write = contents == null ? null : contents.lastWrite;
    if (write != null && write.step.number >= entered && !write.step.site.method.isConstructor()) {
      found.add(new Change(copy.index(), path, write));
    }
    Shape.Contents parts = shape.kind == Kind.OPAQUE ? null : shape.read(object, MAX_PARTS);
    for (int i = 0; parts != null && i < parts.values().length; i++) {
      String inner =
          parts.keys()[i] instanceof Field field ? path + "." + field.getName() : path + "[…]";
      search(copy, parts.values()[i], inner, depth + 1, found);
    }
  }
}
