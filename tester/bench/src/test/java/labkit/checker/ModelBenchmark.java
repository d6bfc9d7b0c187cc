package labkit.checker;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Compares {@link ModelChecker} with Porcupine on Porcupine's test data: {@code ModelBenchmark
 * <checkout> <compiled timing_test.go>}. The two take turns, and any difference in their verdicts
 * is an error. CPU time covers the whole process, so it includes garbage collection.
 */
final class ModelBenchmark {

  private static final int WARM_UP_ROUNDS = 10;
  private static final int MEASURED_ROUNDS = 9;

  /** One checker's pass over a folder, with a verdict and an elapsed time for each history. */
  private record Round(List<Boolean> verdicts, List<Long> nanos, long cpuNanos) {
    long totalNanos() {
      return nanos.stream().mapToLong(it -> it).sum();
    }
  }

  private ModelBenchmark() {}

  public static void main(String[] args) throws IOException {
    Process porcupine =
        new ProcessBuilder(args[1], "-test.run=^TestTiming$")
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    try {
      for (String folder : List.of("jepsen", "kv")) {
        compare(folder, read(Path.of(args[0], "test_data", folder)), porcupine);
      }
    } finally {
      porcupine.destroy();
    }
  }

  private static List<PorcupineHistory> read(Path folder) throws IOException {
    List<PorcupineHistory> histories = new ArrayList<>();
    try (Stream<Path> files = Files.list(folder)) {
      for (Path file : files.sorted().toList()) {
        if (Files.size(file) > 0) {
          histories.add(PorcupineHistory.read(file));
        }
      }
    }
    return histories;
  }

  private static void compare(String name, List<PorcupineHistory> histories, Process porcupine)
      throws IOException {
    List<Round> ours = new ArrayList<>();
    List<Round> theirs = new ArrayList<>();
    for (int round = 0; round < WARM_UP_ROUNDS + MEASURED_ROUNDS; round++) {
      ours.add(runKit(histories));
      theirs.add(runPorcupine(histories, porcupine));
    }
    List<String> slower = new ArrayList<>();
    for (int i = 0; i < histories.size(); i++) {
      Path file = histories.get(i).file().getFileName();
      if (!ours.getLast().verdicts.get(i).equals(theirs.getLast().verdicts.get(i))) {
        throw new IllegalStateException("the verdicts differ on " + file);
      }
      int index = i;
      ToLongFunction<Round> time = round -> round.nanos.get(index);
      if (medianMs(ours, time) > medianMs(theirs, time)) {
        slower.add("  slower on " + file + ": " + contrast(ours, theirs, time));
      }
    }
    System.out.printf(
        "%s: the same verdicts on %d histories (linearizable: %d)%n  elapsed: %s%n  CPU: %s%n",
        name,
        histories.size(),
        ours.getLast().verdicts.stream().filter(it -> it).count(),
        contrast(ours, theirs, Round::totalNanos),
        contrast(ours, theirs, Round::cpuNanos));
    slower.forEach(System.out::println);
  }

  private static Round runKit(List<PorcupineHistory> histories) {
    List<Boolean> verdicts = new ArrayList<>();
    List<Long> nanos = new ArrayList<>();
    long startCpu = cpuNanos();
    for (PorcupineHistory history : histories) {
      long start = System.nanoTime();
      verdicts.add(history.isLinearizable());
      nanos.add(System.nanoTime() - start);
    }
    return new Round(verdicts, nanos, cpuNanos() - startCpu);
  }

  private static Round runPorcupine(List<PorcupineHistory> histories, Process porcupine)
      throws IOException {
    List<Boolean> verdicts = new ArrayList<>();
    List<Long> nanos = new ArrayList<>();
    long cpuNanos = 0;
    for (PorcupineHistory history : histories) {
      porcupine.outputWriter().append(history.file() + "\n").flush();
      String line = Objects.requireNonNull(porcupine.inputReader().readLine(), "Porcupine exited");
      String[] fields = line.split(" ", -1);
      verdicts.add(Boolean.parseBoolean(fields[0]));
      nanos.add(Long.parseLong(fields[1]));
      cpuNanos += Long.parseLong(fields[2]);
    }
    return new Round(verdicts, nanos, cpuNanos);
  }

  private static long cpuNanos() {
    return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toNanos();
  }

  private static String contrast(List<Round> ours, List<Round> theirs, ToLongFunction<Round> time) {
    double kit = medianMs(ours, time);
    double porcupine = medianMs(theirs, time);
    return "kit %.2f ms, Porcupine %.2f ms, ratio %.2f".formatted(kit, porcupine, kit / porcupine);
  }

  private static double medianMs(List<Round> rounds, ToLongFunction<Round> time) {
    LongStream measured = rounds.stream().skip(WARM_UP_ROUNDS).mapToLong(time);
    return measured.sorted().toArray()[MEASURED_ROUNDS / 2] / 1e6;
  }
}
