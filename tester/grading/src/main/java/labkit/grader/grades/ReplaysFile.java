package labkit.grader.grades;

import com.google.gson.annotations.SerializedName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import labkit.Adaptations;
import labkit.events.Report;
import labkit.events.Report.Role;
import labkit.grader.grades.TestResult.FailureGroup;
import labkit.report.Screen;
import labkit.verdict.TaskResult;
import org.jspecify.annotations.Nullable;

/**
 * {@code replays.json} in a submission's results folder: commands that let a student reproduce
 * failures. They are kept apart from the result because they are found later and do not affect the
 * grade. There is an entry for each failure that the grader has tried to reproduce.
 *
 * @param suspectLines false if the plan had turned them off during the search; otherwise null
 */
public record ReplaysFile(
    @SerializedName("submission") String submissionHash,
    @SerializedName("lines") List<Replay> replays,
    @Nullable Boolean suspectLines) {

  public static final String NAME = "replays.json";

  public static final ReplaysFile NONE = new ReplaysFile("", List.of());

  public ReplaysFile {
    replays = List.copyOf(replays);
  }

  public ReplaysFile(String submissionHash, List<Replay> replays) {
    this(submissionHash, replays, /* suspectLines= */ null);
  }

  /**
   * The command that reproduces one failure or note, or an empty command if none was found.
   *
   * @param run which of the test's seeds had it during grading, counting from 1
   * @param note the note's grouping key; null for a failure
   * @param firstWrong the first violation in the command's run, whose servers and values may differ
   *     from the graded run's; see {@link StoredViolation}. Null unless the report has a message.
   * @param report as much of what the command prints as the feedback may show; null if unknown
   */
  public record Replay(
      String test,
      int run,
      SeedSource seed,
      @SerializedName("line") String command,
      @Nullable String note,
      @Nullable String firstWrong,
      @SerializedName("printed") @Nullable Report report) {

    private static final int MAX_LINES = 2 * Screen.ROWS;
    private static final int MAX_LINE_LENGTH = 1000;

    public Replay(String test, int run, SeedSource seed, String command, @Nullable String note) {
      this(test, run, seed, command, note, /* firstWrong= */ null, /* report= */ null);
    }

    public Replay(String test, int run, SeedSource seed, String command) {
      this(test, run, seed, command, /* note= */ null);
    }

    public Replay withCommand(String found) {
      return new Replay(test, run, seed, found, note);
    }

    /**
     * Adds what the command prints. Its seed must be public, because a report shows values from the
     * run. Stack frames are left out, because they may be in the kit's solution or a withheld test.
     */
    public Replay printing(TaskResult failed) {
      Report printed = failed.reportWithWarnings();
      Report redacted =
          printed
              .only(Role.MESSAGE, Role.DIAGNOSIS, Role.SUSPECT, Role.FACT)
              .limit(MAX_LINES)
              .plus(printed.only(Role.NOTE, Role.REMARK).limit(RunNote.MAX_KEPT));
      String violation = StoredViolation.of(failed.requireFailure()).encode();
      return new Replay(
          test,
          run,
          seed,
          command,
          note,
          PlainText.sanitizeLine(violation, MAX_LINE_LENGTH),
          PlainText.sanitize(redacted, MAX_LINE_LENGTH));
    }

    private Replay withoutSuspects() {
      Report rest = report == null ? null : report.without(Role.SUSPECT, Role.FACT);
      return new Replay(test, run, seed, command, note, firstWrong, rest);
    }

    private boolean isFor(NotedRuns noted) {
      return noted.note().groupingKey().equals(note) && test.equals(noted.test());
    }

    private boolean isFor(String testName, FailureGroup failure) {
      return note == null && run == failure.run() && test.equals(testName);
    }
  }

  public enum SeedSource {
    /** A seed that grading does not use, so students may see it, and that fails in the same way. */
    @SerializedName("public")
    PUBLIC,
    /** The secret seed of the graded run, revealed after the deadline. */
    @SerializedName("revealed")
    REVEALED
  }

  public Optional<Replay> replayFor(String test, FailureGroup failure) {
    return replays.stream()
        .filter(replay -> replay.isFor(test, failure) && !replay.command().isEmpty())
        .findFirst();
  }

  public Optional<Replay> replayFor(NotedRuns noted) {
    return replays.stream().filter(it -> it.isFor(noted) && !it.command().isEmpty()).findFirst();
  }

  public boolean wasSearched(NotedRuns noted) {
    return replays.stream().anyMatch(replay -> replay.isFor(noted));
  }

  /** Leaves out the commands that {@code reveal} added, which contain secret seeds. */
  public ReplaysFile withoutRevealed() {
    return new ReplaysFile(
        submissionHash, replays.stream().filter(it -> it.seed() == SeedSource.PUBLIC).toList());
  }

  public boolean wasSearched(String test, FailureGroup failure) {
    return withoutRevealed().replays.stream().anyMatch(replay -> replay.isFor(test, failure));
  }

  /** Removes the commands for tests that are about to get new runs. */
  public static void forget(Path folder, Set<String> tests) throws IOException {
    Path file = folder.resolve(NAME);
    Optional<ReplaysFile> stored = JsonFile.tryRead(file, ReplaysFile.class);
    if (stored.isEmpty()) {
      Files.deleteIfExists(file);
      return;
    }
    List<Replay> kept =
        stored.get().replays.stream().filter(it -> !tests.contains(it.test)).toList();
    JsonFile.write(
        file, new ReplaysFile(stored.get().submissionHash, kept, stored.get().suspectLines));
  }

  public void write(Path folder) throws IOException {
    boolean hasSuspects =
        Adaptations.read(folder.resolveSibling(PlanFile.NAME)).showsSuspectLines();
    JsonFile.write(
        folder.resolve(NAME),
        new ReplaysFile(submissionHash, replays, hasSuspects ? null : Boolean.FALSE));
  }

  /** Returns {@link #NONE} if the file is missing or is for another version of the submission. */
  public static ReplaysFile read(Path folder, SubmissionResult result) throws IOException {
    Path file = folder.resolve(NAME);
    if (Files.notExists(file)) {
      return NONE;
    }
    ReplaysFile stored = JsonFile.read(file, ReplaysFile.class);
    if (!stored.submissionHash().equals(result.submissionHash())) {
      return NONE;
    }
    Path plan = folder.resolveSibling(PlanFile.NAME);

    // The plan may have changed since the search.
    Adaptations adaptations = Adaptations.read(plan);
    boolean showsSuspects = adaptations.showsSuspectLines() && !mayQuoteReference(folder, result);
    boolean needsNewSearch = showsSuspects && Boolean.FALSE.equals(stored.suspectLines);
    return new ReplaysFile(
        stored.submissionHash,
        stored.replays.stream()
            .filter(it -> !needsNewSearch || it.seed() == SeedSource.REVEALED)
            .filter(it -> !adaptations.withheldTests().contains(it.test()))
            .map(it -> showsSuspects ? it : it.withoutSuspects())
            .toList());
  }

  /** Version 1.5.0 took the given packages for the student's, and quoted their source. */
  public static boolean mayQuoteReference(Path folder, SubmissionResult result) {
    return "1.5.0".equals(result.kitVersion())
        && PlanFile.mayHaveGivenPackages(folder.resolveSibling(PlanFile.NAME));
  }
}
