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
 * How long students wait: from the archive to the first failing test, from an edit to the first
 * line of a test, and from a save to the verdict of {@code -watch}.
 *
 * <p>Arguments: zips of handouts, which take turns, so that an earlier release can be compared.
 */
public final class StartBenchmark {

  private static final int ROUNDS = 3;
  private static final double NANOS_PER_S = 1e9;
  private static final String RUN = "make RUN='-run ^TestBasic4A$' rsm1";
  private static final String WATCH = "exec sh lab rsm1 -watch -run '^TestBasic4A$'";
  private static final String FIRST_LINE = "=== RUN";
  private static final Path PLACE = Path.of("target", "start-bench").toAbsolutePath();

  private final Path zip;
  private final Map<String, List<Double>> seconds = new LinkedHashMap<>();
  private Path folder = PLACE;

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
      handout.seconds.forEach((what, all) -> System.out.println("  " + describe(what, all)));
    }
  }

  private static String describe(String what, List<Double> all) {
    List<Double> sorted = all.stream().sorted().toList();
    return String.format(
        Locale.ROOT,
        "%-45s %5.2f (%.2f to %.2f)",
        what,
        sorted.get(sorted.size() / 2),
        sorted.getFirst(),
        sorted.getLast());
  }

  private void measure(int round) throws IOException, InterruptedException {
    Path place = PLACE.resolve(round + "-" + Integer.toHexString(zip.hashCode()));
    delete(place);
    Files.createDirectories(place);
    folder = place;
    time("archive to the first failing test", unpack() + " && " + RUN, "--- FAIL");
    folder = place.resolve("raft-labs");
    typed(RUN).waitFor();
    awaitCaches();
    time("nothing edited, to the first line of a test", RUN, FIRST_LINE);
    edit();
    time("an edit, to the first line of a test", RUN, FIRST_LINE);
    if (Files.exists(folder.resolve("lab"))) {
      watch();
    }
    delete(place);
  }

  private String unpack() {
    return "unzip -q '" + zip.toAbsolutePath() + "' && cd raft-labs";
  }

  /** The first run records caches in the background, which would disturb the next ones. */
  private void awaitCaches() throws InterruptedException {
    Thread.sleep(1000);
    while (Files.exists(folder.resolve("target/recording"))) {
      Thread.sleep(100);
    }
  }

  private void edit() throws IOException {
    Files.writeString(
        folder.resolve("src/main/java/rsm/Rsm.java"), "// edited\n", StandardOpenOption.APPEND);
  }

  private void watch() throws IOException, InterruptedException {
    Process watch = typed(WATCH);
    BufferedReader out = watch.inputReader(StandardCharsets.UTF_8);
    awaitLine(out, "FAIL: ");
    Thread.sleep(2000); // as long as somebody needs to read
    edit();
    long start = System.nanoTime();
    awaitLine(out, "--- FAIL");
    add("a save, to the verdict of -watch", start);
    end(watch);
  }

  private void time(String what, String command, String line)
      throws IOException, InterruptedException {
    long start = System.nanoTime();
    Process process = typed(command);
    awaitLine(process.inputReader(StandardCharsets.UTF_8), line);
    add(what, start);
    end(process);
  }

  private void add(String what, long start) {
    seconds
        .computeIfAbsent(what, _ -> new ArrayList<>())
        .add((System.nanoTime() - start) / NANOS_PER_S);
  }

  private static void awaitLine(BufferedReader out, String begin) throws IOException {
    for (String line = out.readLine(); line != null; line = out.readLine()) {
      if (line.startsWith(begin)) {
        return;
      }
    }
    throw new IllegalStateException("no line begins with " + begin);
  }

  private Process typed(String command) throws IOException {
    ProcessBuilder builder = new ProcessBuilder("sh", "-c", command).directory(folder.toFile());
    // What was typed after the make that runs this benchmark is not for the handout.
    builder
        .environment()
        .keySet()
        .removeIf(name -> name.matches("(MAKE|MFLAGS|LAB_|HANDOUTS|LIBS_OF_POM).*"));
    return builder.redirectError(ProcessBuilder.Redirect.DISCARD).start();
  }

  private static void end(Process process) throws InterruptedException {
    List<ProcessHandle> all = process.descendants().toList();
    all.forEach(ProcessHandle::destroy);
    process.destroy();
    process.waitFor();
  }

  private static void delete(Path place) throws IOException {
    if (Files.exists(place)) {
      try (Stream<Path> files = Files.walk(place)) {
        for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
          Files.delete(file);
        }
      }
    }
  }
}
