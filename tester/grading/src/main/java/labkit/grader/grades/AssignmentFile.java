package labkit.grader.grades;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Where the instructor keeps an assignment's plan and key, and which of its seeds have been
 * revealed. The paths are relative to the results folder. Each change is a fact about the
 * assignment; before 2.1.0, it replaced the folder's {@code assignment.json}.
 */
public record AssignmentFile(
    @Nullable String plan, @Nullable String key, List<List<String>> revealed) {

  private static final String EARLIER_FILE = "assignment.json";
  private static final String KIND = "assignment";

  /** Combines all that the folder knows. */
  public static AssignmentFile read(Path results) throws IOException {
    AssignmentFile known =
        JsonFile.tryRead(results.resolve(EARLIER_FILE), AssignmentFile.class)
            .orElse(new AssignmentFile(null, null, List.of()));
    for (AssignmentFile later : new Facts(results).contents(KIND, AssignmentFile.class)) {
      known =
          new AssignmentFile(
              newerPath(results, known.plan, later.plan),
              newerPath(results, known.key, later.key),
              known.rounds().union(later.rounds()).closed());
    }
    return known;
  }

  /** A fact from another machine may name a file that only that machine has. */
  private static @Nullable String newerPath(
      Path results, @Nullable String earlier, @Nullable String later) throws IOException {
    return resolve(results, earlier).filter(Files::exists).isPresent()
            && resolve(results, later).filter(Files::exists).isEmpty()
        ? earlier
        : later;
  }

  public Optional<Path> planFile(Path results) throws IOException {
    return resolve(results, plan);
  }

  public Optional<Path> keyFile(Path results) throws IOException {
    return resolve(results, key);
  }

  private static Optional<Path> resolve(Path results, @Nullable String path) throws IOException {
    if (path == null) {
      return Optional.empty();
    }
    Path file = results.toRealPath().resolve(path).normalize();
    Path here = Path.of("").toRealPath();
    return Optional.of(file.startsWith(here) ? here.relativize(file) : file);
  }

  public SeedRounds rounds() {
    return new SeedRounds(revealed);
  }

  public AssignmentFile withRounds(SeedRounds rounds) {
    return new AssignmentFile(plan, key, rounds.closed());
  }

  /** The folder's own copy of the plan does not replace the path of the instructor's. */
  public AssignmentFile withFiles(Path results, Path planFile, Path keyFile) throws IOException {
    Path folder = results.toRealPath();
    String newPlan = folder.relativize(planFile.toRealPath()).toString();
    return new AssignmentFile(
        newPlan.equals(PlanFile.NAME) ? plan : newPlan,
        folder.relativize(keyFile.toRealPath()).toString(),
        revealed);
  }

  public void write(Path results) throws IOException {
    if (!equals(read(results))) {
      new Facts(results).add(KIND, this);
    }
  }
}
