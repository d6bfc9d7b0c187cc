package bench;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Measures how long students wait: from unzipping to the first failing test, from an edit to a
 * test's first line, and from a save to the verdict of {@code -watch}.
 *
 * <p>The arguments are handout zips. They are measured alternately, so that an earlier release can
 * be compared fairly.
 */
public final class StartBenchmark {

  private static final int ROUNDS = 3;
  private static final double NANOS_PER_S = 1e9;
  private static final String RUN = "make RUN='-run ^TestBasic4A$' rsm1";
  private static final String WATCH = "exec sh lab rsm1 -watch -run '^TestBasic4A$'";
  private static final String FIRST_LINE = "=== RUN";
  private static final Path ROOT = Path.of("target", "start-bench").toAbsolutePath();

  private final Path zip;
  private final Map<String, List<Double>> seconds = new LinkedHashMap<>();
  private Path folder = ROOT;

  private StartBenchmark(Path zip) {
    this.zip = zip;
  }

  public static void main(String[] arguments) throws IOException, InterruptedException {
    List<StartBenchmark> handouts =
        Stream.of(arguments).map(zip -> new StartBenchmark(Path.of(zip))).toList();
    for (int round = 0; round < ROUNDS; round++) {
      for (StartBenchmark handout : handouts) {
        handout.measure(round);
      }
    }
    for (StartBenchmark handout : handouts) {
      System.out.println("\n" + handout.zip + ", seconds: median (minimum to maximum)");
      handout.seconds.forEach((label, all) -> System.out.println("  " + describe(label, all)));
    }
  }

  private static String describe(String label, List<Double> all) {
    List<Double> sorted = all.stream().sorted().toList();
    return String.format(
        Locale.ROOT,
        "%-45s %5.2f (%.2f to %.2f)",
        label,
        sorted.get(sorted.size() / 2),
        sorted.getFirst(),
        sorted.getLast());
  }

  private void measure(int round) throws IOException, InterruptedException {
    Path scratch = ROOT.resolve(round + "-" + Integer.toHexString(zip.hashCode()));
    delete(scratch);
    Files.createDirectories(scratch);
    folder = scratch;
    time("archive to the first failing test", unpackCommand() + " && " + RUN, "--- FAIL");
    folder = scratch.resolve("lab");
    startShell(RUN).waitFor();
    awaitCaches();
    startShell(RUN).waitFor(); // installs them
    time("nothing edited, to the first line of a test", RUN, FIRST_LINE);
    edit();
    time("an edit, to the first line of a test", RUN, FIRST_LINE);
    if (Files.exists(folder.resolve("lab"))) {
      timeWatch();
    }
    delete(scratch);
  }

  private String unpackCommand() {
    return "unzip -q '" + zip.toAbsolutePath() + "' && mv raft-labs* lab && cd lab";
  }

  /** The first run records JVM caches in the background, which would slow down the next runs. */
  private void awaitCaches() throws InterruptedException {
    Thread.sleep(1000);
    Path done = folder.resolve("target/recording/done");
    while (Files.exists(done) && done.toFile().length() == 0) {
      Thread.sleep(100);
    }
  }

  private void edit() throws IOException {
    Files.writeString(
        folder.resolve("src/main/java/rsm/Rsm.java"), "// edited\n", StandardOpenOption.APPEND);
  }

  private void timeWatch() throws IOException, InterruptedException {
    Process watch = startShell(WATCH);
    BufferedReader out = watch.inputReader(StandardCharsets.UTF_8);
    awaitLine(out, "FAIL: ");
    Thread.sleep(2000); // roughly the time it takes to read the failure
    edit();
    long start = System.nanoTime();
    awaitLine(out, "--- FAIL");
    recordTime("a save, to the verdict of -watch", start);
    terminate(watch);
  }

  private void time(String label, String command, String line)
      throws IOException, InterruptedException {
    long start = System.nanoTime();
    Process process = startShell(command);
    awaitLine(process.inputReader(StandardCharsets.UTF_8), line);
    recordTime(label, start);
    terminate(process);
  }

  private void recordTime(String label, long start) {
    seconds
        .computeIfAbsent(label, _ -> new ArrayList<>())
        .add((System.nanoTime() - start) / NANOS_PER_S);
  }

  private static void awaitLine(BufferedReader out, String prefix) throws IOException {
    for (String line = out.readLine(); line != null; line = out.readLine()) {
      if (line.startsWith(prefix)) {
        return;
      }
    }
    throw new IllegalStateException("no line begins with " + prefix);
  }

  private Process startShell(String command) throws IOException {
    ProcessBuilder builder = new ProcessBuilder("sh", "-c", command).directory(folder.toFile());
    // The handout's make must not inherit variables from the make that runs this benchmark.
    builder
        .environment()
        .keySet()
        .removeIf(name -> name.matches("(MAKE|MFLAGS|LAB_|HANDOUTS|LIBS_OF_POM).*"));
    return builder.redirectError(ProcessBuilder.Redirect.DISCARD).start();
  }

  private static void terminate(Process process) throws InterruptedException {
    List<ProcessHandle> all = process.descendants().toList();
    all.forEach(ProcessHandle::destroy);
    process.destroy();
    process.waitFor();
  }

  private static void delete(Path scratch) throws IOException {
    if (Files.exists(scratch)) {
      try (Stream<Path> files = Files.walk(scratch)) {
        for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
          Files.delete(file);
        }
      }
    }
  }
}
