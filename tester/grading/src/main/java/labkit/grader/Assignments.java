package labkit.grader;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import labkit.Adaptations;
import labkit.TextFile;
import labkit.UsageException;
import labkit.files.AtomicFile;
import labkit.files.FileTree;
import labkit.files.HomeFolder;
import labkit.grader.grades.AssignmentFile;
import labkit.grader.grades.PlanFile;
import org.jspecify.annotations.Nullable;

/**
 * Finds a course's assignments, in the same way for every command. An assignment is identified by
 * its plan, and its key and results are beside that. The one called {@code lab4} has the plan
 * {@code grading/lab4/plan.json}, and the unnamed one has {@code grading/plan.json}.
 *
 * @param workingFolder what the user's relative paths refer to
 */
public record Assignments(Path workingFolder) {
  private static final String FOLDER = "grading";
  private static final String RESULTS = "marks";
  private static final String OTHER_PLANS = ".other-plans";
  private static final String WITHHELD = "withheld";
  private static final int MAX_DEPTH = 5;
  private static final long MAX_PLAN_BYTES = 16 << 20;
  private static final String JSON = ".json";

  public static final String DEFAULT_PLAN = FOLDER + "/" + PlanFile.NAME;

  // ---- Plans

  public Path defaultPlan() {
    return workingFolder.resolve(DEFAULT_PLAN);
  }

  /** The plan for an assignment's name, a plan's path, or the folder that holds one. */
  public Path planNamed(String typed) {
    Path path = resolve(typed);
    boolean isName = !typed.contains("/") && !typed.endsWith(JSON) && !typed.startsWith(".");
    List<Path> candidates = new ArrayList<>();
    if (isName) {
      candidates.add(folder().resolve(typed).resolve(PlanFile.NAME));
      candidates.add(folder().resolve(typed + JSON));
    }
    candidates.add(Files.isDirectory(path) ? path.resolve(PlanFile.NAME) : path);
    return candidates.stream().filter(Files::exists).findFirst().orElse(candidates.getFirst());
  }

  /** The name that {@link #planNamed} takes for this plan, if it has one. */
  public Optional<String> nameOf(Path plan) {
    Path parent = plan.getParent();
    return parent != null && folder().equals(parent.getParent()) && plan.endsWith(PlanFile.NAME)
        ? Optional.of(parent.getFileName().toString())
        : Optional.empty();
  }

  /** Throws if this is the plan of a named assignment that does not exist. */
  public void requireKnown(Path plan) {
    Optional<String> name = nameOf(plan).filter(_ -> Files.notExists(plan));
    if (name.isPresent()) {
      throw new UsageException(
          "there is no assignment %s in %s; create it with build/grade plan %1$s"
              .formatted(name.get(), folder()));
    }
  }

  /** The plans in the grading folder, not counting the grader's own copies. */
  public List<Path> plans() throws IOException {
    List<Path> plans = new ArrayList<>();
    for (Path entry : FileTree.entries(folder())) {
      Path file = Files.isDirectory(entry) ? entry.resolve(PlanFile.NAME) : entry;
      if (file.toString().endsWith(JSON)
          && Files.isRegularFile(file)
          && !new ResultsFolder(entry).isInitialized()
          && PlanFile.mayBePlan(file)) {
        plans.add(file);
      }
    }
    return plans;
  }

  /**
   * Notes a plan that withholds tests, so that a later handout leaves them out even if the plan is
   * outside the grading folder and nobody names it.
   */
  public void registerSecrets(Path plan) throws IOException {
    Path file = plan.toAbsolutePath().normalize();
    if (!Adaptations.read(plan).withheldTests().isEmpty()
        && knownPlans().stream().noneMatch(known -> isSamePath(known, file))) {
      Path list = folder().resolve(OTHER_PLANS);
      hideFromGit(list);
      Files.writeString(list, file + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }
  }

  /** The plans in the grading folder, and those elsewhere that withhold a test. */
  public List<Path> knownPlans() throws IOException {
    List<Path> plans = plans();
    Path list = folder().resolve(OTHER_PLANS);
    if (Files.exists(list)) {
      Files.readAllLines(list).stream()
          .map(Path::of)
          .filter(Files::isRegularFile)
          .forEach(plans::add);
    }
    return plans;
  }

  /**
   * The plans that withhold a test. Unlike {@link #knownPlans}, this searches the whole grading
   * folder, and includes the copies by which results were graded.
   */
  public List<Path> plansWithSecrets() throws IOException {
    List<Path> files = knownPlans();
    files.addAll(jsonFilesIn(folder(), MAX_DEPTH));
    List<Path> plans = new ArrayList<>();
    for (Path file : new LinkedHashSet<>(files)) {
      // A plan that cannot be parsed must count too, so this goes by its text.
      if (Files.size(file) < MAX_PLAN_BYTES
          && TextFile.tryDecode(Files.readAllBytes(file)).orElse(WITHHELD).contains(WITHHELD)) {
        plans.add(file);
      }
    }
    return plans;
  }

  /** The results of every plan that can be found, which may share a key with this one. */
  List<ResultsFolder> resultsNear(Path plan) throws IOException {
    List<ResultsFolder> all = new ArrayList<>(List.of(resultsOf(plan)));
    rememberedResults(plan).ifPresent(all::add);
    for (Path file : jsonFilesIn(folder(), MAX_DEPTH)) {
      all.add(new ResultsFolder(file.resolveSibling("")));
    }
    return all.stream().distinct().filter(ResultsFolder::isInitialized).toList();
  }

  /** Of a results folder, this takes only the plan. */
  private static List<Path> jsonFilesIn(Path folder, int depth) throws IOException {
    ResultsFolder results = new ResultsFolder(folder);
    if (results.isInitialized()) {
      return Files.exists(results.planFile()) ? List.of(results.planFile()) : List.of();
    }
    List<Path> files = new ArrayList<>();
    for (Path entry : FileTree.entries(folder)) {
      if (Files.isDirectory(entry) && depth > 1) {
        files.addAll(jsonFilesIn(entry, depth - 1));
      } else if (entry.toString().endsWith(JSON) && Files.isRegularFile(entry)) {
        files.add(entry);
      }
    }
    return files;
  }

  /** The only one of these plans, or the default one if there are none. Never guesses. */
  public Path onlyPlan(List<Path> plans) {
    if (plans.size() > 1) {
      throw new UsageException(
          plans.stream()
              .map(plan -> nameOf(plan).orElse(plan.toString()))
              .collect(
                  Collectors.joining(
                      ", ", "there are several assignments, so choose one with --plan: ", "")));
    }
    return plans.isEmpty() ? defaultPlan() : plans.getFirst();
  }

  // ---- Assignments

  /** Completes what the user has typed; each argument is null if it was left out. */
  public Assignment find(@Nullable String plan, @Nullable Path key, @Nullable Path out)
      throws IOException {
    Optional<Path> recorded =
        out == null ? Optional.empty() : AssignmentFile.read(out).planFile(out);
    Path planFile =
        plan != null ? planNamed(plan) : recorded.isPresent() ? recorded.get() : onlyPlan(plans());
    ResultsFolder results = out != null ? new ResultsFolder(out) : usualResults(planFile);
    return new Assignment(planFile, key != null ? key : keyOf(planFile, results), results);
  }

  /** For a command that stores no grade, and so need not be told where the results are. */
  public Assignment findWithoutResults(@Nullable String plan, @Nullable Path key)
      throws IOException {
    Path planFile = plan != null ? planNamed(plan) : onlyPlan(plans());
    ResultsFolder results = otherResults(planFile).orElse(resultsOf(planFile));
    return new Assignment(planFile, key != null ? key : keyOf(planFile, results), results);
  }

  /** For a command that takes either a results folder or its assignment. Throws if it has none. */
  public Assignment findGraded(String typed, @Nullable Path key) throws IOException {
    Path path = resolve(typed);
    Path plan = planNamed(typed);
    boolean isPlan = !new ResultsFolder(path).isInitialized() && Files.isRegularFile(plan);
    ResultsFolder results =
        ResultsFolder.open(isPlan ? otherResults(plan).orElse(resultsOf(plan)).path() : path);
    Path planFile =
        isPlan
            ? plan
            : AssignmentFile.read(results.path())
                .planFile(results.path())
                .orElse(results.path().resolveSibling(PlanFile.NAME));
    return new Assignment(planFile, key != null ? key : recordedKey(planFile, results), results);
  }

  /** The key that the results were graded with, unless the plan has one of its own. */
  private static Path keyOf(Path plan, ResultsFolder results) throws IOException {
    Path own = keyBeside(plan);
    boolean isSamePlan =
        AssignmentFile.read(results.path())
            .planFile(results.path())
            .filter(recorded -> isSamePath(recorded, plan))
            .isPresent();
    return isSamePlan || Files.notExists(own) ? recordedKey(plan, results) : own;
  }

  private static Path recordedKey(Path plan, ResultsFolder results) throws IOException {
    return AssignmentFile.read(results.path())
        .keyFile(results.path())
        .filter(recorded -> Files.exists(recorded) || Files.notExists(keyBeside(plan)))
        .orElse(keyBeside(plan));
  }

  static Path keyBeside(Path plan) {
    return plan.resolveSibling(plan.getFileName() + ".key");
  }

  /**
   * Where {@code make handout} leaves the course's own Raft, if students get one with this plan.
   */
  public static Path raftBeside(Path plan) {
    return plan.resolveSibling(plan.getFileName() + ".raft.jar");
  }

  /** Where a plan's results go unless the user says otherwise. */
  public static ResultsFolder resultsOf(Path plan) {
    String name = plan.getFileName().toString();
    if (!name.equals(PlanFile.NAME)) {
      return new ResultsFolder(
          plan.resolveSibling(name.replaceFirst("\\.json$", "") + "-" + RESULTS));
    }
    ResultsFolder parent = new ResultsFolder(plan.resolveSibling(""));
    return parent.isInitialized() ? parent : new ResultsFolder(plan.resolveSibling(RESULTS));
  }

  // ---- Results in another place

  /** Throws rather than split a class between two folders because someone forgot {@code OUT}. */
  private static ResultsFolder usualResults(Path plan) throws IOException {
    Optional<ResultsFolder> other = otherResults(plan);
    if (other.isPresent()) {
      throw new UsageException(
          "%s has its grades in %s; name that folder with --out, or name %s to start over there"
              .formatted(plan, other.get().path(), resultsOf(plan).path()));
    }
    return resultsOf(plan);
  }

  /** Where the plan's grades are, if its usual folder has none. */
  private static Optional<ResultsFolder> otherResults(Path plan) throws IOException {
    return resultsOf(plan).hasRows() ? Optional.empty() : rememberedResults(plan);
  }

  /** The last folder other than the usual one that the plan was graded into, if it has grades. */
  static Optional<ResultsFolder> rememberedResults(Path plan) throws IOException {
    if (Files.notExists(pointerOf(plan))) {
      return Optional.empty();
    }
    ResultsFolder other = new ResultsFolder(Path.of(Files.readString(pointerOf(plan)).strip()));
    return other.hasRows() ? Optional.of(other) : Optional.empty();
  }

  static void remember(Assignment assignment) throws IOException {
    Path plan = assignment.planFile();
    Path results = assignment.results().path();
    boolean isWritable = Files.isWritable(plan.toAbsolutePath().resolveSibling(""));
    if (isWritable && !isSamePath(results, resultsOf(plan).path())) {
      GitIgnore.add(pointerOf(plan));
      AtomicFile.write(pointerOf(plan), results.toAbsolutePath().normalize() + "\n");
    }
  }

  private static Path pointerOf(Path plan) {
    return plan.resolveSibling("." + plan.getFileName() + ".out");
  }

  // ---- Paths

  /** If the file is in the grading folder and that is missing, creates it with a .gitignore. */
  public void hideFromGit(Path file) throws IOException {
    if (file.startsWith(folder()) && Files.notExists(folder())) {
      GitIgnore.addContents(folder());
    }
  }

  private Path folder() {
    return workingFolder.resolve(FOLDER);
  }

  public Path resolve(String typed) {
    return workingFolder.resolve(HomeFolder.expand(typed));
  }

  private static boolean isSamePath(Path one, Path other) {
    return one.toAbsolutePath().normalize().equals(other.toAbsolutePath().normalize());
  }
}
