package labkit.workers;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import labkit.simulator.CostWatch;
import labkit.simulator.CostWatch.Hotspot;
import labkit.usercode.UserCode;
import labkit.verdict.Task;
import labkit.verdict.WorkerSetup;
import labkit.verdict.WorkerSetup.RaceDetection;

/** Tells the user that a task which is still running is unusually costly, and what it executes. */
final class SlowRunNote {

  /** Most runs of a correct solution take about a second, and the longest a few. */
  private static final Duration ALLOWANCE = Duration.ofSeconds(10);

  /** An exploration makes hundreds of runs, which take about a tenth of this each. */
  private static final Duration ALLOWANCE_PER_RUN = Duration.ofMillis(200);

  private static final int RACE_DETECTION_SLOWDOWN = 3;

  private static final int MAX_HOTSPOTS = 3;
  private static final int MAX_FRAMES = 6;

  private SlowRunNote() {}

  /** Creates the watch for one task. */
  static CostWatch watchFor(Task task, WorkerSetup setup, Consumer<Worker.SlowRun> onSlow) {
    boolean detectsRaces =
        setup.simulation() != null && setup.simulation().raceDetection() != RaceDetection.OFF;
    int factor = detectsRaces ? RACE_DETECTION_SLOWDOWN : 1;
    return new CostWatch(
        ALLOWANCE.multipliedBy(factor),
        ALLOWANCE_PER_RUN.multipliedBy(factor),
        report -> onSlow.accept(new Worker.SlowRun(task.test(), linesOf(task.test(), report))));
  }

  private static List<String> linesOf(String test, CostWatch.Report report) {
    List<String> places =
        report.hotspots().stream().limit(MAX_HOTSPOTS).map(SlowRunNote::describe).toList();
    List<String> lines = new ArrayList<>();
    lines.add(
        "note: %s is slow: it is still running after %d s of CPU time."
            .formatted(test, report.cpuTime().toSeconds()));
    if (!places.isEmpty()) {
      lines.add("    The usual cause is a busy loop, or a retry without a pause. It spends");
      lines.addAll(places);
    }
    return lines;
  }

  private static String describe(Hotspot hotspot) {
    return "    %3d%% of its time in %s"
        .formatted(hotspot.percent(), UserCode.describeCalls(hotspot.frames(), MAX_FRAMES));
  }
}
