package labkit.grader;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import labkit.grader.submissions.Submission;
import labkit.runner.UsageException;
import picocli.CommandLine.Option;

/** The option that names the submissions of a class. */
final class ClassOption {

  @Option(
      names = "--submissions",
      paramLabel = "FOLDER",
      required = true,
      description = "A folder with one folder, zip or tar per student (make: SUBMISSIONS).")
  Path folder = Path.of("");

  /** The ids of the class, at least one. Those that have results in OUT are kept. */
  List<String> ids(OutFolder out) throws IOException {
    if (!Files.exists(folder)) {
      throw new UsageException("submissions folder not found: " + folder);
    }
    List<String> all;
    try {
      all = Submission.ids(folder, out::has);
    } catch (NotDirectoryException _) {
      throw new UsageException(folder + " is neither a folder nor a zip");
    }
    if (all.isEmpty()) {
      throw new UsageException("no submissions found in " + folder);
    }
    return all;
  }

  /** Reads the submissions with these ids: what the labs of the plan need of them. */
  List<Submission> read(List<String> ids, GradingSettings settings) throws IOException {
    Map<String, Submission> all =
        Submission.allIn(folder, settings.out()::has, settings.labs()).stream()
            .map(submission -> settings.kit().complete(submission, settings.plan().given()))
            .collect(Collectors.toMap(Submission::id, submission -> submission));
    return ids.stream().map(id -> Objects.requireNonNull(all.get(id), id)).toList();
  }
}
