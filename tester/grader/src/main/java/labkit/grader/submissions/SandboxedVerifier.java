package labkit.grader.submissions;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import labkit.FileTree;
import labkit.grader.submissions.SandboxedProgram.End;
import labkit.solution.VerifierCommand;

/** Runs the verifier on the classes of a submission, like {@code make check-submission}. */
public final class SandboxedVerifier {

  /**
   * The verifier reads from this folder which class names are the kit's and which classes a
   * submission may use.
   */
  private static final Path LISTS = Path.of("build");

  /** The start of the last line, which is only a summary. */
  private static final String SUMMARY = "check-submission: ";

  private final Sandbox sandbox;
  private final String program;

  public SandboxedVerifier(Sandbox sandbox) {
    this(sandbox, VerifierCommand.class.getName());
  }

  /** Creates one that runs another main class. */
  SandboxedVerifier(Sandbox sandbox, String program) {
    this.sandbox = sandbox;
    this.program = program;
  }

  /**
   * Verifies the classes in a folder.
   *
   * @param allowed what the plan allows this submission
   */
  Verified verify(Path classes, List<String> allowed) throws IOException {
    End end = run(classes, allowed);
    if (!isFinished(end)) {
      requireKit();
    }
    return switch (end.status()) {
      case 0, 1 -> read(end);
      case End.STOPPED ->
          Verified.refused(
              "the submission's classes cannot be verified: the verifier " + end.output());
      default ->
          Verified.refused(
              "the submission's classes cannot be verified (exit status %d)"
                  .formatted(end.status()));
    };
  }

  private static boolean isFinished(End end) {
    return end.output().lines().anyMatch(line -> line.startsWith(SUMMARY));
  }

  /**
   * Requires that no classes can be verified. If not, a file of the kit is wrong, or the machine,
   * and no submission is to blame.
   */
  private void requireKit() throws IOException {
    Path none = sandbox.newFolder();
    try {
      End end = run(none, List.of());
      if (!isFinished(end)) {
        throw new IOException(
            "the verifier does not work, even on an empty submission: " + end.output().strip());
      }
    } finally {
      FileTree.delete(none);
    }
  }

  private End run(Path classes, List<String> allowed) throws IOException {
    List<String> arguments = new ArrayList<>(List.of(program, classes.toAbsolutePath().toString()));
    arguments.addAll(allowed);
    return SandboxedProgram.runOfKit(sandbox, arguments, LISTS, classes);
  }

  private static Verified read(End end) {
    List<String> refusals = new ArrayList<>();
    List<String> notes = new ArrayList<>();
    for (String line : end.output().lines().toList()) {
      if (line.startsWith(VerifierCommand.NOTE)) {
        notes.add(line.substring(VerifierCommand.NOTE.length()));
      } else if (!line.startsWith(SUMMARY)) {
        refusals.add(line);
      }
    }
    return end.status() == 1 && refusals.isEmpty()
        ? Verified.refused("the submission's classes cannot be verified (exit status 1)")
        : new Verified(end.status() == 0 ? List.of() : refusals, notes);
  }
}
