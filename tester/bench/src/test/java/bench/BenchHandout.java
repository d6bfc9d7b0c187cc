package bench;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import labkit.TestName;
import labkit.files.FileTree;
import labkit.solution.KitFiles;

/** A handout for Labs 3 to 5, in which a benchmark edits the code and times commands. */
record BenchHandout(Path folder) {

  private static final List<String> PACKAGES = List.of("raft", "rsm", "kvraft", "shardkv");

  record Run(String test, double cpuMs) {
    boolean isExploration() {
      return TestName.of(test).isExploration();
    }
  }

  static BenchHandout build(Path checkout, Path out, Optional<Path> plan)
      throws IOException, InterruptedException {
    BenchHandout handout = new BenchHandout(out.resolve("raft-labs"));
    Path log = FileTree.withParents(out.resolveSibling("handout.log"));
    String planVariable = plan.map(" PLAN='%s'"::formatted).orElse("");
    run("make handout PARTS='3 4 5' OUT='%s'%s".formatted(out, planVariable), checkout, log);
    handout.use(Path.of("src", "main", "java"));
    handout.run("sh lab record-caches");
    return handout;
  }

  /** Copies its plan as an instructor would write it, who must list the precompiled packages. */
  Path exportPlan() throws IOException {
    String text = Files.readString(folder.resolve("build/plan.json"));
    JsonObject plan = JsonParser.parseString(text).getAsJsonObject();
    plan.add("given", JsonParser.parseString("[\"kvsrv\"]"));
    return Files.writeString(folder.resolveSibling("plan.json"), plan.toString());
  }

  /** Replaces each package that the solution has. */
  void use(Path solution) throws IOException {
    for (String name : PACKAGES) {
      if (Files.isDirectory(solution.resolve(name))) {
        for (Path file : studentFiles(sources(), name)) {
          Files.delete(sources().resolve(file));
        }
        for (Path file : studentFiles(solution, name)) {
          byte[] bytes = Files.readAllBytes(solution.resolve(file));
          Files.write(FileTree.withParents(sources().resolve(file)), bytes);
        }
      }
    }
  }

  private static List<Path> studentFiles(Path root, String name) throws IOException {
    return FileTree.files(root.resolve(name)).stream()
        .map(root::relativize)
        .filter(file -> !KitFiles.isContract(file))
        .toList();
  }

  private Path sources() {
    return folder.resolve("src/main/java");
  }

  void edit(String name, String regex, String replacement) throws IOException {
    Path file = sources().resolve(name);
    Matcher found = Pattern.compile(regex).matcher(Files.readString(file));
    if (!found.find()) {
      throw new IOException(name + " has nothing that matches " + regex);
    }
    Files.writeString(file, found.replaceFirst(replacement));
  }

  /** Where {@code make grade} keeps all that it knows. */
  Path graderFolder() {
    return folder.resolve("target/grader");
  }

  List<Run> storedRuns() throws IOException {
    List<Run> runs = new ArrayList<>();
    for (Path file : FileTree.files(graderFolder())) {
      if (file.toString().endsWith(".jsonl")) {
        for (String line : Files.readAllLines(file)) {
          var run = JsonParser.parseString(line).getAsJsonObject().getAsJsonObject("run");
          String test = run.getAsJsonObject("key").get("test").getAsString();
          runs.add(new Run(test, run.get("cpuMs").getAsDouble()));
        }
      }
    }
    return runs;
  }

  // ---- Commands

  private Path log() {
    return folder.resolveSibling("last-command.log");
  }

  /** Runs a command that must succeed. */
  ProcessCost run(String command) throws IOException, InterruptedException {
    return run(command, folder, log());
  }

  /** Runs a command that may fail. */
  List<String> outputOf(String command) throws IOException, InterruptedException {
    start(command, folder, log()).waitFor();
    return Files.readAllLines(log());
  }

  private static ProcessCost run(String command, Path in, Path log)
      throws IOException, InterruptedException {
    try (Command running = new Command(start(command, in, log), log)) {
      return running.finish().sample();
    }
  }

  private static Process start(String command, Path in, Path log) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder("sh", "-c", "exec " + command)
            .directory(in.toAbsolutePath().toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile());
    // Otherwise the variables given to this benchmark would apply to the command too.
    builder.environment().keySet().retainAll(List.of("PATH", "HOME", "JAVA_HOME", "LANG"));
    return builder.start();
  }

  Command start(String command) throws IOException {
    return new Command(start(command, folder, log()), log());
  }

  /** A running command. Closing it is like Ctrl-C, which lets the grader note what has failed. */
  static final class Command implements AutoCloseable {

    private final Process process;
    private final Path log;
    private final ProcessCost.Meter meter;
    private int searched; // characters of the log

    private Command(Process process, Path log) {
      this.process = process;
      this.log = log;
      meter = new ProcessCost.Meter(process);
    }

    /** Waits for a command that must succeed. */
    ProcessCost.Meter finish() throws IOException, InterruptedException {
      meter.awaitExit();
      if (process.exitValue() != 0) {
        throw new IOException("the command failed; see " + log);
      }
      return meter;
    }

    ProcessCost costSoFar() {
      return meter.sample();
    }

    /** The cost until the output next matches, or until the command ends or reaches the limit. */
    ProcessCost await(String regex, Duration maxCpu) throws IOException, InterruptedException {
      Pattern pattern = Pattern.compile(regex);
      while (true) {
        boolean hasEnded = process.waitFor(ProcessCost.SAMPLE_INTERVAL);
        ProcessCost cost = meter.sample();
        Matcher found = pattern.matcher(Files.readString(log));
        if (found.find(searched)) {
          searched = found.end();
          return cost;
        }
        if (hasEnded || cost.cpuSeconds() > maxCpu.toSeconds()) {
          return cost.asLowerBound();
        }
      }
    }

    @Override
    public void close() {
      List<ProcessHandle> all = process.descendants().toList();
      all.forEach(ProcessHandle::destroy);
      all.forEach(it -> it.onExit().join());
      process.destroy();
    }
  }
}
