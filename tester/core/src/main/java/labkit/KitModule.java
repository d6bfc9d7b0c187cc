package labkit;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The modules of kit.jar, and whether an edit to each can change a grade. The version check, the
 * hash that keeps a class's stored runs, and {@code LayersTest} all follow this list.
 */
public enum KitModule {
  API(Decides.RUNS, "labrpc", "codec", "trace", "mr", "raft", "rsm", "kvsrv", "kvraft", "shardkv"),
  CORE(Decides.RUNS),
  CHECKER(Decides.RUNS, "labkit/checker"),
  SIMULATOR(Decides.RUNS, "labkit/simulator"),
  HARNESS(
      Decides.RUNS,
      "labkit/logging",
      "labkit/messages",
      "labkit/monitors",
      "labkit/cluster",
      "labkit/processes"),
  ENGINE(
      Decides.RUNS,
      "labkit/solution",
      "labkit/execution",
      "labkit/verdict",
      "labkit/workers",
      "labkit/sandbox",
      "labkit/engine"),
  EXPLAIN(
      Decides.NOTHING,
      "labkit/index",
      "labkit/hints",
      "labkit/report",
      "labkit/timeline",
      "labkit/viewer",
      "labkit/explain"),
  SERVE(Decides.NOTHING, "labkit/serve"),
  CLI(Decides.NOTHING, "labkit/runner", "labkit/command", "runner"),
  JUNIT(Decides.NOTHING, "labkit/junit"),
  GRADING(Decides.POINTS, "labkit/grader", "labkit/packaging", "labkit/course", "labkit/handout");

  public enum Decides {
    /** Whether a run passes. An edit needs a new version, and a class's runs are repeated. */
    RUNS,
    /** How runs become points. An edit needs a new version, but the stored runs remain valid. */
    POINTS,
    NOTHING
  }

  private final Decides decides;

  @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
  private final List<String> folders;

  KitModule(Decides decides, String... folders) {
    this.decides = decides;
    this.folders = List.of(folders);
  }

  public Decides decides() {
    return decides;
  }

  /** Its Maven module in the kit's repository. */
  public Path directory() {
    return Path.of("tester", name().toLowerCase(Locale.ROOT));
  }

  /** The module of a file in kit.jar. A file that no other module claims belongs to the core. */
  public static KitModule ofEntry(String name) {
    return Stream.of(values())
        .filter(module -> module.folders.stream().anyMatch(it -> name.startsWith(it + "/")))
        .findFirst()
        .orElse(CORE);
  }
}
