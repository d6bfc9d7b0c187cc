package bench;

import bench.ProcessCost.Meter.Usage;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * Estimates how long a passing grade would take on cores that this machine lacks, by replaying its
 * measured jobs in the grader's order.
 *
 * <p>The solution is compiled first. Each thread then pays its share of the workers' time outside
 * stored runs: booting, switching labs, previews and determinism checks. The runs follow, and an
 * idle thread helps with an exploration. The audit and the race check start once every test has had
 * a seed. JIT compilers run beside their workers, and whenever the jobs want more cores than there
 * are, all slow down.
 */
final class GradeReplay {

  private static final double TICK_SECONDS = 0.01;

  /** An exploration with less left gets no more helpers. */
  private static final double MIN_SECONDS_TO_SHARE = 1;

  private static final double MAX_SECONDS_TO_START_ALL = 2;

  private static final class Job {
    final double cores;
    final boolean isShareable;
    double secondsLeft;

    Job(double seconds, double cores, boolean isShareable) {
      secondsLeft = seconds;
      this.cores = cores;
      this.isShareable = isShareable;
    }
  }

  private final int threads;
  private final double compileSeconds;
  private final double graderSeconds; // of CPU time, after compiling
  private final double coresPerWorker;
  private final Deque<Job> runs = new ArrayDeque<>();
  private final Deque<Job> checks = new ArrayDeque<>();
  private final List<Job> firstSeeds = new ArrayList<>(); // also in runs

  /**
   * Takes the jobs of two grades.
   *
   * @param faked the processes of a grade that saw the cores, for their CPU times
   * @param stored that grade's runs
   * @param real those of a grade on real, idle cores, for the jobs that wait in real time
   */
  GradeReplay(List<Usage> faked, List<BenchHandout.Run> stored, List<Usage> real) {
    List<Usage> workers = faked.stream().filter(Usage::isSimulating).toList();
    double cpu = workers.stream().mapToDouble(Usage::cpuSeconds).sum();
    coresPerWorker = cpu / (cpu - workers.stream().mapToDouble(Usage::jitSeconds).sum());
    threads = threadsOf(faked);
    compileSeconds = endOfCompiling(real);
    double graderCpu = faked.stream().filter(Usage::isGrader).mapToDouble(Usage::cpuSeconds).sum();
    graderSeconds = Math.max(0, graderCpu - compileSeconds);

    double overhead = cpu - stored.stream().mapToDouble(BenchHandout.Run::cpuMs).sum() / 1000;
    for (int i = 0; i < threads; i++) {
      runs.add(workersJob(overhead / threads, /* isShareable= */ false));
    }
    Set<String> begun = new HashSet<>();
    List<Job> rest = new ArrayList<>();
    for (BenchHandout.Run run : stored) {
      Job job = workersJob(run.cpuMs() / 1000, run.isExploration());
      (!run.isExploration() && begun.add(run.test()) ? firstSeeds : rest).add(job);
    }
    rest.sort(Comparator.comparing(it -> !it.isShareable));
    runs.addAll(firstSeeds);
    runs.addAll(rest);
    addChecks(real);
  }

  /** Each thread starts a worker once the solution has compiled. Other workers start much later. */
  static int threadsOf(List<Usage> processes) {
    double limit = endOfCompiling(processes) + MAX_SECONDS_TO_START_ALL;
    return (int)
        processes.stream().filter(it -> it.isSimulating() && it.startSeconds() <= limit).count();
  }

  /** The first worker boots while the solution compiles, and the second afterward. */
  private static double endOfCompiling(List<Usage> processes) {
    return processes.stream()
        .filter(Usage::isSimulating)
        .mapToDouble(Usage::startSeconds)
        .sorted()
        .toArray()[1];
  }

  private Job workersJob(double cpuSeconds, boolean isShareable) {
    return new Job(cpuSeconds / coresPerWorker, coresPerWorker, isShareable);
  }

  /** An audit takes as long as it did on real cores, and its servers' CPU time is spread evenly. */
  private void addChecks(List<Usage> real) {
    List<Usage> audits = real.stream().filter(Usage::isAuditor).toList();
    double cpu =
        real.stream()
            .filter(it -> it.isAuditor() || it.isServer())
            .mapToDouble(Usage::cpuSeconds)
            .sum();
    double cores = cpu / audits.stream().mapToDouble(Usage::elapsedSeconds).sum();
    audits.forEach(it -> checks.add(new Job(it.elapsedSeconds(), cores, false)));
    real.stream()
        .filter(Usage::detectsRaces)
        .forEach(it -> checks.add(new Job(it.cpuSeconds(), 1, false)));
  }

  /** The replay's time, and a sentence on what bounds it. */
  record Estimate(double seconds, String bounds) {}

  Estimate on(int cores) {
    double runSeconds = runs.stream().mapToDouble(it -> it.secondsLeft).sum();
    double graderCores = graderSeconds / (runSeconds / threads);
    List<Job> running = new ArrayList<>();
    List<Job> checking = new ArrayList<>();
    double now = compileSeconds;
    double endOfRuns = now;
    double busySeconds = 0;
    while (runs.size() + running.size() + checks.size() + checking.size() > 0) {
      start(runs, running, threads);
      if (firstSeeds.stream().allMatch(it -> it.secondsLeft <= 0)) {
        start(checks, checking, threads / 2);
      }
      List<Job> active = new ArrayList<>(running);
      running.stream()
          .filter(it -> it.isShareable && it.secondsLeft > MIN_SECONDS_TO_SHARE)
          .max(Comparator.comparingDouble(it -> it.secondsLeft))
          .ifPresent(it -> active.addAll(Collections.nCopies(threads - running.size(), it)));
      active.addAll(checking);
      double demand =
          active.stream().mapToDouble(it -> it.cores).sum() + (running.isEmpty() ? 0 : graderCores);
      active.forEach(it -> it.secondsLeft -= TICK_SECONDS * Math.min(1, cores / demand));
      now += TICK_SECONDS;
      busySeconds += demand >= cores ? TICK_SECONDS : 0;
      endOfRuns = running.isEmpty() ? endOfRuns : now;
      running.removeIf(it -> it.secondsLeft <= 0);
      checking.removeIf(it -> it.secondsLeft <= 0);
    }
    return new Estimate(
        now,
        String.format(
            Locale.ROOT,
            "%.1f s of compiling, %.1f s of runs on %d threads, and %.1f s more for the audit and the race check; all %d cores are busy for %.1f s",
            compileSeconds,
            endOfRuns - compileSeconds,
            threads,
            now - endOfRuns,
            cores,
            busySeconds));
  }

  private static void start(Deque<Job> waiting, List<Job> running, int limit) {
    while (running.size() < limit && !waiting.isEmpty()) {
      running.add(waiting.remove());
    }
  }
}
