package bench;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import labkit.events.Report;
import labkit.execution.ScriptRunner;
import labkit.execution.ScriptRunner.ScriptRun;
import labkit.script.ScriptFile;
import labkit.timeline.RunSummary;
import labkit.timeline.Timeline;
import labkit.viewer.RunFiles;

/** Measures the time from an edit of a playground script until the page's data is written. */
final class PlayBenchmark {

  private static final int ROUNDS = 15;
  private static final RunSummary PASSED =
      new RunSummary(RunSummary.Result.PASSED, "", Report.EMPTY, "", true);

  private PlayBenchmark() {}

  public static void main(String[] arguments) throws Exception {
    ScriptRunner raft = new ScriptRunner("raft");
    Path data = Files.createTempFile(Path.of("target"), "run", ".json");
    System.out.println(
        "| servers | virtual time | first run, CPU ms | a click, CPU ms | wall ms | data |");
    System.out.println("| ---: | ---: | ---: | ---: | ---: | ---: |");
    for (int seconds : new int[] {5, 30, 55}) {
      for (int servers : new int[] {3, 5}) {
        measure(raft, data, servers, seconds);
      }
    }
    Files.delete(data);
    System.exit(0); // don't wait for the simulator's threads
  }

  private static void measure(ScriptRunner raft, Path data, int servers, int seconds)
      throws Exception {
    StringBuilder script = new StringBuilder("servers %d\n".formatted(servers));
    for (int second = 0; second < seconds; second++) {
      script.append(
          "elect S%d\nsubmit S%d x%d\nwait 1\n".formatted(second % 3, second % 3, second));
    }
    List<Double> times = new ArrayList<>();
    List<Double> wallTimes = new ArrayList<>();
    for (int round = 0; round < ROUNDS; round++) {
      long begin = cpuNanos();
      long wallBegin = System.nanoTime();
      ScriptRun run = raft.run(new ScriptFile("bench", script + "crash S" + round % 3 + "\n"));
      new RunFiles(Timeline.of(run.recording()), PASSED).writePlaygroundData(data);
      wallTimes.add((System.nanoTime() - wallBegin) / 1e6);
      times.add((cpuNanos() - begin) / 1e6);
    }
    double first = times.getFirst();
    Collections.sort(times);
    Collections.sort(wallTimes);
    System.out.printf(
        Locale.ROOT,
        "| %d | %d s | %.0f | %.0f | %.0f | %d KB |%n",
        servers,
        seconds,
        first,
        times.get(ROUNDS / 2),
        wallTimes.get(ROUNDS / 2),
        Files.size(data) >> 10);
  }

  /** Sums over all threads, because a simulated run uses several. */
  private static long cpuNanos() {
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    long all = 0;
    for (long thread : threads.getAllThreadIds()) {
      all += Math.max(0, threads.getThreadCpuTime(thread));
    }
    return all;
  }
}
