package labkit.grader.submissions;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import labkit.FileTree;
import labkit.grader.submissions.SandboxedProgram.Result;
import labkit.solution.VerifierCommand;

/**
 * Runs the verifier, which checks that a submission's bytecode follows the submission rules, as
 * {@code make check-submission} does. Each broken rule is a <em>refusal</em>.
 */
public final class SandboxedVerifier {

  /** Holds the lists of the kit's files and of allowed classes, which the verifier reads. */
  private static final Path BUILD_FOLDER = Path.of("build");

  private static final String SUMMARY_PREFIX = "check-submission: "; // starts its last line

  private final Sandbox sandbox;
  private final String mainClass;

  public SandboxedVerifier(Sandbox sandbox) {
    this(sandbox, VerifierCommand.class.getName());
  }

  /** Lets tests substitute another main class. */
  SandboxedVerifier(Sandbox sandbox, String mainClass) {
    this.sandbox = sandbox;
    this.mainClass = mainClass;
  }

  /** Verifies the classes. {@code allowed} lists extra classes and members that they may use. */
  VerifierResult verify(Path classes, List<String> allowed) throws IOException {
    Result result = run(classes, allowed);
    if (!hasSummaryLine(result)) {
      requireWorkingVerifier();
    }
    return switch (result.status()) {
      case 0, 1 -> parse(result); // accepted or refused
      case Result.LIMIT_EXCEEDED ->
          VerifierResult.refused(
              "the submission's classes cannot be verified: the verifier " + result.output());
      default ->
          VerifierResult.refused(
              "the submission's classes cannot be verified (exit status %d)"
                  .formatted(result.status()));
    };
  }

  private static boolean hasSummaryLine(Result result) {
    return result.output().lines().anyMatch(line -> line.startsWith(SUMMARY_PREFIX));
  }

  /**
   * Throws if the verifier fails even on an empty folder. In that case the kit or the machine is at
   * fault, not the submission.
   */
  private void requireWorkingVerifier() throws IOException {
    Path emptyFolder = sandbox.newFolder();
    try {
      Result result = run(emptyFolder, List.of());
      if (!hasSummaryLine(result)) {
        throw new IOException(
            "the verifier does not work, even on an empty submission: " + result.output().strip());
      }
    } finally {
      FileTree.delete(emptyFolder);
    }
  }

  private Result run(Path classes, List<String> allowed) throws IOException {
    List<String> arguments =
        new ArrayList<>(List.of(mainClass, classes.toAbsolutePath().toString()));
    arguments.addAll(allowed);
    return SandboxedProgram.runKitClass(sandbox, arguments, BUILD_FOLDER, classes);
  }

  private static VerifierResult parse(Result result) {
    List<String> refusals = new ArrayList<>();
    List<String> notes = new ArrayList<>();
    for (String line : result.output().lines().toList()) {
      if (line.startsWith(VerifierCommand.NOTE_PREFIX)) {
        notes.add(line.substring(VerifierCommand.NOTE_PREFIX.length()));
      } else if (!line.startsWith(SUMMARY_PREFIX)) {
        refusals.add(line);
      }
    }
    return result.status() == 1 && refusals.isEmpty()
        ? VerifierResult.refused("the submission's classes cannot be verified (exit status 1)")
        : new VerifierResult(result.status() == 0 ? List.of() : refusals, notes);
  }
}
