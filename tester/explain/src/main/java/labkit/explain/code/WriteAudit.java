package labkit.explain.code;

import java.util.List;
import java.util.Optional;
import labkit.events.Caller;
import labkit.simulator.Inspection;
import labkit.simulator.fields.SolutionOutline;
import labkit.simulator.hooks.StepHooks;
import org.jspecify.annotations.Nullable;

/** Repeats a run that has passed, and applies the {@link WriteChecks} without recording steps. */
public final class WriteAudit implements StepHooks.Listener {

  /** The text starts with a verb, such as "lowered". The server is negative if it is unknown. */
  public record WrongWrite(StackTraceElement place, int server, String text) {}

  private final Program program;
  private final WriteChecks<StackTraceElement> checks = new WriteChecks<>();
  private final Frame inConstructor = new Frame(true);
  private final Frame inMethod = new Frame(false);

  private WriteAudit(Program program) {
    this.program = program;
  }

  /**
   * Returns the run's first wrong write.
   *
   * @param classes the internal names of the classes whose source the user has
   */
  public static Optional<WrongWrite> run(List<String> classes, Runnable replay) {
    List<String> ofRaft = classes.stream().filter(it -> it.startsWith("raft/")).toList();
    if (ofRaft.isEmpty()) {
      return Optional.empty();
    }
    WriteAudit audit =
        new WriteAudit(new Program(new SolutionOutline(ofRaft), Program.Detail.FIELDS));
    boolean _ =
        StepRecording.tryRun(
            audit.program,
            audit,
            (_, entry) -> audit.checks.onEvent(entry.event(), WriteChecks.requestIn(entry.event())),
            replay);
    return audit.checks.first().map(it -> new WrongWrite(it.place(), it.server(), it.text()));
  }

  @Override
  public StepHooks.Frame enter(int method, @Nullable Object[] arguments) {
    return program.methods.get(method).isConstructor() ? inConstructor : inMethod;
  }

  @Override
  public StepHooks.Frame current() {
    return StepHooks.Frame.UNRECORDED;
  }

  private final class Frame implements StepHooks.Frame, WriteChecks.Writer<StackTraceElement> {
    private final boolean isInConstructor;

    Frame(boolean isInConstructor) {
      this.isInConstructor = isInConstructor;
    }

    @Override
    public void write(@Nullable Object owner, @Nullable Object value, int field) {
      checks.onWrite(owner, program.variables.get(field), value, this);
    }

    @Override
    public void writeElement(@Nullable Object array, int index, @Nullable Object value) {
      checks.onElementWrite(array, index, value, this);
    }

    @Override
    public int server() {
      return Inspection.runningThread().server().orElse(Caller.TESTER);
    }

    @Override
    public boolean isInConstructor() {
      return isInConstructor;
    }

    @Override
    public StackTraceElement place() {
      return StackWalker.getInstance()
          .walk(frames ->
              frames
                  .filter(it -> program.contains(it.getClassName().replace('.', '/')))
                  .findFirst())
          .orElseThrow()
          .toStackTraceElement();
    }
  }
}
