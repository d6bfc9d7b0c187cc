package labkit.grader.compilation;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import labkit.files.FileTree;
import labkit.sandbox.Sandbox;
import labkit.sandbox.SandboxedProgram;
import labkit.sandbox.SandboxedProgram.Result;
import labkit.solution.VerifierCommand;

/**
 * Runs the verifier, which checks that a submission's bytecode follows the submission policy, as
 * {@code make check-submission} does. Each broken rule is a <em>refusal</em>.
 *
 * @param mainClass the verifier's main class; the kit's own tests substitute another
 */
public record SandboxedVerifier(Sandbox sandbox, String mainClass) {

  /** Holds the lists of the kit's files and of allowed classes, which the verifier reads. */
  private static final Path BUILD_FOLDER = Path.of("build");

  private static final String CANNOT_VERIFY = "the submission's classes cannot be verified";

  public SandboxedVerifier(Sandbox sandbox) {
    this(sandbox, VerifierCommand.class.getName());
  }

  /** Any refusal keeps the submission from running; notes are only warnings. */
  record Findings(List<String> refusals, List<String> notes) {
    static Findings refused(String why) {
      return new Findings(List.of(why), List.of());
    }
  }

  /** Verifies the classes. {@code allowed} lists extra classes and members that they may use. */
  Findings verify(Path classes, List<String> allowed) throws IOException {
    Result result = run(classes, allowed);
    int status = result.status();
    if (status != 0 && status != VerifierCommand.EXIT_REJECTED) {
      requireWorkingVerifier();
      return Findings.refused(
          status == Result.LIMIT_EXCEEDED
              ? CANNOT_VERIFY + ": the verifier " + result.output()
              : CANNOT_VERIFY + ": " + result.output().lines().findFirst().orElse("no reason"));
    }
    List<String> refusals = new ArrayList<>();
    List<String> notes = new ArrayList<>();
    for (String line : result.output().lines().toList()) {
      if (line.startsWith(VerifierCommand.NOTE_PREFIX)) {
        notes.add(line.substring(VerifierCommand.NOTE_PREFIX.length()));
      } else if (status != 0) {
        refusals.add(line);
      }
    }
    return status != 0 && refusals.isEmpty()
        ? Findings.refused(CANNOT_VERIFY)
        : new Findings(refusals, notes);
  }

  /**
   * Throws if the verifier fails even on an empty folder. In that case the kit or the machine is at
   * fault, not the submission.
   */
  private void requireWorkingVerifier() throws IOException {
    Path emptyFolder = sandbox.newFolder();
    try {
      Result result = run(emptyFolder, List.of());
      if (result.status() != 0) {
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
}
