package labkit.simulator;

import java.util.List;
import labkit.events.Notice;
import labkit.simulator.fields.SharedFields;
import labkit.simulator.fields.SolutionOutline;
import labkit.simulator.hooks.StaticFieldHooks;
import labkit.usercode.ClassList;
import org.jspecify.annotations.Nullable;

/** Looks for {@link SharedFields} in each run that has race detection, whose hooks it needs. */
public final class SharedFieldWatch {

  private static @Nullable SolutionOutline solution;
  private static @Nullable SharedFields latest;

  private SharedFieldWatch() {}

  static void beginRun() {
    if (solution == null) {
      solution = new SolutionOutline(ClassList.SOLUTION.read());
    }
    latest = new SharedFields(solution, Inspection::runningThread);
    StaticFieldHooks.setStaticFieldListener(null);
  }

  /** Starts watching, now that the initializers have given the fields their first values. */
  static void onStaticsReset() {
    StaticFieldHooks.setStaticFieldListener(latest);
  }

  /** What the run that has just ended has shown. */
  public static List<Notice> notices() {
    return latest == null
        ? List.of()
        : latest.notes().stream()
            .map(text -> Notice.warning(text).about(Notice.Subject.SHARED_STATE))
            .toList();
  }
}
