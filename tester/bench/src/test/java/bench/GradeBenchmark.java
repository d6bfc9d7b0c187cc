package bench;

import com.google.gson.JsonParser;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import labkit.FileTree;
import labkit.solution.KitFiles;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * {@code make grade-bench}: how long a student waits for {@code make grade} in the default handout.
 * It grades a correct solution, edits it, and then plants and fixes a bug in Part 4C.
 */
@Command(name = "grade-bench")
public final class GradeBenchmark implements Callable<Integer> {

  private static final Path OUTPUT = Path.of("target", "grade-bench").toAbsolutePath();
  private static final String GRADE = "exec make J=2 grade";
  private static final String GRADE_LAB_4 = "exec make J=2 RUN='-run 4' grade";
  private static final String WATCH = "exec make J=2 WATCH=1 grade";
  private static final String REPLAY = "    replay: ";
  private static final String STILL_FAILS = "still fails";
  private static final String NOW_PASSES = "now passes";
  private static final int ROUNDS = 3;

  /** Roughly the time it takes to read a failure. */
  private static final Duration READING_TIME = Duration.ofSeconds(3);

  /** With a limit this high, the planted bug has no effect. */
  private static final int HARMLESS_LIMIT = 2_000_000_000;

  @Option(names = "-solution")
  private Path solution = Path.of("src", "main", "java");

  @Option(names = "-baseline")
  private @Nullable Path baseline;

  private Path handout = OUTPUT;
  private int edits;

  private GradeBenchmark() {}

  public static void main(String[] arguments) {
    System.exit(new CommandLine(new GradeBenchmark()).execute(arguments));
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    FileTree.delete(OUTPUT);
    System.out.println("| What | Elapsed s | CPU s | Runs |\n| --- | ---: | ---: | ---: |");
    double baselineCpu = 0;
    if (baseline != null) {
      setUp(baseline, "baseline");
      baselineCpu = measure("Lab 4 from scratch, baseline", GRADE_LAB_4).cpuSeconds();
    }
    setUp(Path.of(""), "current");
    double cpu = measure("Lab 4 from scratch", GRADE_LAB_4).cpuSeconds();
    measure("Then Lab 3", GRADE);
    measure("No edit", GRADE);
    for (int i = 0; i < ROUNDS; i++) {
      edit("raft/Raft.java", "\\A", "// A comment.\n");
      measure("A comment in Raft", GRADE);
    }
    List<String> before = storedRuns();
    edit("kvraft/Clerk.java", "class Clerk\\b[^{]*\\{", "$0 private long benchmarkEdit = 1;");
    measure("An edit to Clerk", GRADE);
    List<String> repeated = storedRuns();
    before.forEach(repeated::remove);
    repeated.removeIf(test -> test.matches(".*4[BC]"));
    measureBugFixing();
    System.out.println("\nRuns of Lab 3 and Part 4A after the edit to Clerk: " + repeated.size());
    if (baseline != null) {
      System.out.printf(
          Locale.ROOT, "Lab 4's CPU time, as a share of the baseline's: %.2f%n", cpu / baselineCpu);
    }
    return 0;
  }

  private void measureBugFixing() throws IOException, InterruptedException {
    edit(
        "kvraft/KvServer.java",
        "void restore\\(byte\\[] (\\w+)\\) *\\{",
        "$0 if ($1.length > /* limit */ 0) { return; }");
    timeUntil("A new bug in 4C, to its first failure", REPLAY);
    for (int i = 0; i < ROUNDS; i++) {
      setLimit(0);
      timeUntil("An edit that does not fix it", STILL_FAILS, REPLAY);
    }
    Path lastFailures = handout.resolve("target/grader/last-failures.json");
    byte[] failing = Files.readAllBytes(lastFailures);
    setLimit(0);
    Process watch = start(WATCH);
    try {
      BufferedReader out = watch.inputReader(StandardCharsets.UTF_8);
      for (int i = 0; i <= ROUNDS; i++) {
        awaitLine(out, "Waiting for the next save");
        Thread.sleep(READING_TIME);
        boolean isFix = i == ROUNDS;
        setLimit(isFix ? HARMLESS_LIMIT : 0);
        long startNanos = System.nanoTime();
        if (isFix) {
          printTimes("WATCH=1: an edit that fixes it", out, startNanos, NOW_PASSES);
        } else {
          printTimes("WATCH=1: an edit that does not fix it", out, startNanos, STILL_FAILS, REPLAY);
        }
      }
    } finally {
      terminate(watch);
    }
    setLimit(HARMLESS_LIMIT);
    Files.write(lastFailures, failing); // as if the watch had not fixed it
    timeUntil("An edit that fixes it", NOW_PASSES);
  }

  /** Each edit gets its own number, because undoing one would only bring its results back. */
  private void setLimit(int limit) throws IOException {
    edit("kvraft/KvServer.java", "(?<=/\\* limit \\*/ )\\d+", Integer.toString(limit + ++edits));
  }

  private void setUp(Path checkout, String name) throws IOException, InterruptedException {
    handout = checkout.toAbsolutePath();
    run("exec make handout OUT='%s'".formatted(OUTPUT.resolve(name)));
    handout = OUTPUT.resolve(name).resolve("raft-labs");
    for (String folder : List.of("raft", "rsm", "kvraft")) {
      for (Path file : FileTree.files(solution.resolve(folder))) {
        Path relative = solution.relativize(file);
        if (!KitFiles.isContract(relative)) {
          FileTree.copy(file, source(relative.toString()), StandardCopyOption.REPLACE_EXISTING);
          boolean _ = source(relative.toString()).toFile().setWritable(true);
        }
      }
    }
    run("exec sh lab record-caches");
  }

  private Path source(String name) {
    return handout.resolve("src/main/java").resolve(name);
  }

  private void edit(String name, String regex, String replacement) throws IOException {
    String text = Files.readString(source(name));
    if (!Pattern.compile(regex).matcher(text).find()) {
      throw new IOException(name + " has nothing that matches " + regex);
    }
    Files.writeString(source(name), text.replaceFirst(regex, replacement));
  }

  /** The test of each run in the handout's journals. */
  private List<String> storedRuns() throws IOException {
    List<String> tests = new ArrayList<>();
    for (Path file : FileTree.files(handout.resolve("target"))) {
      if (file.toString().endsWith(".jsonl")) {
        for (String line : Files.readAllLines(file)) {
          var run = JsonParser.parseString(line).getAsJsonObject().getAsJsonObject("run");
          tests.add(run.getAsJsonObject("key").get("test").getAsString());
        }
      }
    }
    return tests;
  }

  private ProcessCost measure(String label, String command)
      throws IOException, InterruptedException {
    int before = storedRuns().size();
    ProcessCost cost = run(command);
    System.out.printf(
        Locale.ROOT,
        "| %s | %.1f | %.1f | %d |%n",
        label,
        cost.elapsedSeconds(),
        cost.cpuSeconds(),
        storedRuns().size() - before);
    return cost;
  }

  private ProcessCost run(String command) throws IOException, InterruptedException {
    Path log = FileTree.withParents(OUTPUT.resolve("last-command.log"));
    Process process = builder(command).redirectOutput(log.toFile()).start();
    ProcessCost cost = ProcessCost.awaitExit(process);
    if (process.exitValue() != 0) {
      throw new IOException(command + " failed; see " + log);
    }
    return cost;
  }

  private void timeUntil(String label, String... texts) throws IOException, InterruptedException {
    long startNanos = System.nanoTime();
    Process process = start(GRADE);
    try {
      printTimes(label, process.inputReader(StandardCharsets.UTF_8), startNanos, texts);
    } finally {
      terminate(process);
    }
  }

  /** Prints when each text appears, such as a verdict and then the end of its report. */
  private static void printTimes(String label, BufferedReader out, long startNanos, String... texts)
      throws IOException {
    StringJoiner times = new StringJoiner(", then ");
    for (String text : texts) {
      awaitLine(out, text);
      times.add(String.format(Locale.ROOT, "%.1f", (System.nanoTime() - startNanos) / 1e9));
    }
    System.out.printf("| %s | %s | | |%n", label, times);
  }

  private static void awaitLine(BufferedReader out, String text) throws IOException {
    for (String line = out.readLine(); line != null; line = out.readLine()) {
      if (line.contains(text)) {
        return;
      }
    }
    throw new IOException("make grade printed no line with " + text);
  }

  private Process start(String command) throws IOException {
    return builder(command).start();
  }

  private ProcessBuilder builder(String command) {
    ProcessBuilder builder =
        new ProcessBuilder("sh", "-c", command)
            .directory(handout.toFile())
            .redirectErrorStream(true);
    // Otherwise the variables given to this benchmark would apply to the command too.
    builder.environment().keySet().retainAll(List.of("PATH", "HOME", "JAVA_HOME", "LANG"));
    return builder;
  }

  /** Like Ctrl-C, which lets the grader note what has failed. */
  private static void terminate(Process process) {
    List<ProcessHandle> all = process.descendants().toList();
    all.forEach(ProcessHandle::destroy);
    all.forEach(it -> it.onExit().join());
    process.destroy();
  }
}
