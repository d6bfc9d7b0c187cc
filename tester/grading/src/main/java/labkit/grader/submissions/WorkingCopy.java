package labkit.grader.submissions;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import labkit.Lab;
import labkit.ProjectLayout;
import labkit.grader.submissions.UploadContents.Timing;
import labkit.grader.submissions.UploadHistory.Arrival;
import labkit.solution.SourceFolder;

/** Reads a {@link SourceFolder} as the grader would read a zip of its files. */
public final class WorkingCopy {

  private static final String NAME = "sources";
  private static final Timing NOT_UPLOADED = new Timing(Lms.NONE, "", 0, false, 0);

  private WorkingCopy() {}

  public static Submission read(Path root, Collection<Lab> labs) throws IOException {
    SourceFolder folder = SourceFolder.read(root);
    if (!folder.rejections().isEmpty()) {
      return new Submission(NAME, NAME, root, new TreeMap<>(), folder.rejections(), List.of());
    }
    Set<String> packages = Lab.packagesOf(labs);
    SourceRoots placed = new SourceRoots("", readFiles(root, folder.files()), packages);
    UploadContents contents =
        new UploadContents(
            NAME,
            NAME,
            NOT_UPLOADED,
            "",
            placed.sources(),
            placed.skipped(),
            "",
            List.of(),
            /* packedFor= */ null);
    ChosenFiles chosen = new ChosenFiles(List.of(new Arrival("", 1, contents)), packages);
    List<String> refusals = chosen.conflict().map(List::of).orElseGet(chosen::refusals);
    List<String> notes = new ArrayList<>();
    SortedMap<String, byte[]> files = refusals.isEmpty() ? chosen.files(notes) : new TreeMap<>();
    return new Submission(NAME, NAME, root, files, refusals, notes);
  }

  private static Map<String, SourceFile> readFiles(Path root, List<Path> files) throws IOException {
    Map<String, SourceFile> read = new TreeMap<>();
    for (Path file : files) {
      try (InputStream in = Files.newInputStream(root.resolve(file))) {
        read.put(
            ProjectLayout.DEFAULT_SOLUTION + "/" + FileNames.relativePath(root, root.resolve(file)),
            new SourceFile(in.readNBytes(ChosenFiles.MAX_FILE_BYTES + 1), /* modifiedMillis= */ 0));
      }
    }
    return read;
  }
}
