package labkit.grader.grades;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * {@code assignment.json} in a results folder: where the instructor keeps its plan and key, and
 * which of its seeds have been revealed. The paths are relative to the folder.
 */
public record AssignmentFile(
    @Nullable String plan, @Nullable String key, List<List<String>> revealed) {
  public static final String NAME = "assignment.json";

  /** Knows nothing if the file is missing or corrupt. Grading writes it again. */
  public static AssignmentFile read(Path results) throws IOException {
    return JsonFile.tryRead(results.resolve(NAME), AssignmentFile.class)
        .orElse(new AssignmentFile(null, null, List.of()));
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
      JsonFile.writeCompact(results.resolve(NAME), this);
    }
  }
}
