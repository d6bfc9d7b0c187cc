package labkit.course.gradebook;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import labkit.UsageException;
import labkit.files.GeneratedFolder;
import labkit.grader.GitIgnore;
import org.apache.commons.io.FilenameUtils;

/** The files that go beside the instructor's file. None replaces a file that a person changed. */
record OutputFiles(Path resultsFolder, Path input) {

  enum Output {
    GRADES("-graded.csv"),
    FEEDBACK("-feedback.zip"),
    MANUAL_FEEDBACK("-feedback-to-send.zip");

    private final String suffix;

    Output(String suffix) {
      this.suffix = suffix;
    }
  }

  /**
   * In the results folder if possible, to leave no hidden file among the instructor's downloads.
   */
  private static final String CHECKSUM_FOLDER = ".gradebook";

  Path path(Output output) {
    return input.resolveSibling(
        FilenameUtils.removeExtension(input.getFileName().toString()) + output.suffix);
  }

  /** Writes these outputs and deletes stale ones. Changes nothing if any of them was edited. */
  void write(Map<Output, byte[]> contents) throws IOException {
    Path home =
        Files.isWritable(resultsFolder)
            ? resultsFolder
            : realPath(Output.GRADES).resolveSibling("");
    Path checksums = Files.createDirectories(home.resolve(CHECKSUM_FOLDER));
    GeneratedFolder generated = GeneratedFolder.open(checksums.toRealPath());
    List<Output> inTheWay = new ArrayList<>();
    for (Output output : Output.values()) {
      Path file = realPath(output);
      if (generated.isChanged(file) || file.equals(input.toRealPath())) {
        inTheWay.add(output);
      }
    }
    if (!inTheWay.isEmpty()) {
      throw refusal(inTheWay);
    }
    for (Output output : Output.values()) {
      byte[] bytes = contents.get(output);
      if (bytes == null) {
        Files.deleteIfExists(path(output));
        continue;
      }
      if (isInRepository()) {
        GitIgnore.add(realPath(output));
      }
      if (!generated.tryWrite(realPath(output), bytes)) {
        throw refusal(List.of(output));
      }
    }
  }

  private boolean isInRepository() throws IOException {
    return Stream.iterate(realPath(Output.GRADES), Objects::nonNull, Path::getParent)
        .anyMatch(path -> Files.exists(path.resolveSibling(".git")));
  }

  /** A checksum covers the file's path, which must not depend on how the user spelled it. */
  private Path realPath(Output output) throws IOException {
    Path folder = Objects.requireNonNull(input.toAbsolutePath().getParent());
    return folder.toRealPath().resolve(path(output).getFileName());
  }

  private UsageException refusal(List<Output> outputs) {
    boolean isOne = outputs.size() == 1;
    return new UsageException(
        "%s already %s and may contain your own work; move or delete %s, and run the command again"
            .formatted(
                String.join(" and ", outputs.stream().map(it -> path(it).toString()).toList()),
                isOne ? "exists" : "exist",
                isOne ? "it" : "them"));
  }
}
