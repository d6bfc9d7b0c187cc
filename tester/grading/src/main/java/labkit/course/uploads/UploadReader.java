package labkit.course.uploads;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import labkit.files.Sha256;
import labkit.grader.submissions.ArchiveFormat;
import labkit.grader.submissions.ChosenFiles;
import labkit.grader.submissions.Fate;
import labkit.grader.submissions.FileNames;
import labkit.grader.submissions.SourceFile;
import labkit.grader.submissions.SourceRoots;
import labkit.grader.submissions.UploadContents;
import labkit.grader.submissions.UploadContents.Source;
import labkit.grader.submissions.UploadContents.Timing;

/**
 * Reads one upload, without regard to any other. An error becomes the upload's refusal, so it
 * affects neither the student's other uploads nor other students.
 */
final class UploadReader {

  /** Enough to tell two unusable uploads apart. */
  private static final int MAX_HASHED_BYTES = 1 << 20;

  /** Bounds what a row's facts hold, and leaves room for a few versions. */
  private static final long MAX_KEPT_BYTES = 4 * ChosenFiles.MAX_BYTES;

  private final Upload upload;
  private final SubmissionContent content;
  private final List<Source> sources = new ArrayList<>();
  private final Map<String, Fate> skipped = new TreeMap<>();

  private UploadReader(Upload upload, Set<String> labPackages) {
    this.upload = upload;
    content = new SubmissionContent(labPackages);
  }

  static UploadContents read(Upload upload, Set<String> labPackages) {
    UploadReader reader = new UploadReader(upload, labPackages);
    try (SubmissionContent _ = reader.content) {
      reader.load();
      reader.placeFiles();
      return reader.result("");
    } catch (SubmissionRejectedException e) {
      return reader.result(String.valueOf(e.getMessage()));
    } catch (IOException | RuntimeException e) {
      return reader.result(UploadContents.UNREADABLE + FileNames.quoted(String.valueOf(e)));
    }
  }

  private void load() throws IOException {
    SubmissionEntry entry = upload.entry();
    if (upload.rawName().isReceipt()) {
      throw new SubmissionRejectedException(UploadContents.TEXT_ENTRY);
    }
    if (entry.isFolder() || entry.format().isSupported()) {
      entry.reader().readInto(content, "");
    } else if (entry.format() == ArchiveFormat.UNSUPPORTED) {
      throw new SubmissionRejectedException(
          "is not in a supported archive format (.zip, .tar, .tar.gz or .tgz)");
    } else if (entry.name().endsWith(".java")
        || SubmissionContent.isMisnamedSource(upload.path())) {
      entry.reader().readInto(content, upload.path());
    } else {
      throw new SubmissionRejectedException(UploadContents.OTHER_FILE);
    }
    content.dropUnusableSources("");
    // A folder collects whatever the student handed in, unless it is a project.
    if (entry.isFolder() && content.sourceRoots().stream().noneMatch(SourceRoots::isMavenRoot)) {
      content.openArchives(_ -> true);
    }
    content.openNestedArchives();
  }

  private void placeFiles() throws SubmissionRejectedException {
    Map<String, Map<String, SourceFile>> byArchive = new TreeMap<>();
    content
        .sources()
        .forEach((location, file) ->
            byArchive
                .computeIfAbsent(content.archiveOf(location), _ -> new TreeMap<>())
                .put(location, file));
    skipped.putAll(content.unread());
    byArchive.forEach((archive, files) -> {
      SourceRoots roots = new SourceRoots(archive, files, content.labPackages());
      skipped.putAll(roots.skipped());
      sources.addAll(roots.sources());
    });
    if (sources.stream().mapToLong(source -> source.bytes().length).sum() > MAX_KEPT_BYTES) {
      throw SubmissionRejectedException.tooLarge(
          "it has more than %d MB of Java files".formatted(MAX_KEPT_BYTES >> 20));
    }
  }

  private UploadContents result(String refusal) {
    SubmissionEntry entry = upload.entry();
    LmsFileName name = upload.rawName();
    List<String> labels = content.labelsOf(sources);
    return new UploadContents(
        entry.path(),
        FileNames.displayPath(entry.origin()),
        new Timing(
            name.lms(),
            name.attempt(),
            name.attachment(),
            name.isLate(),
            Math.max(entry.modifiedMicros(), content.latestChangeMicros())),
        hash(),
        refusal.isEmpty() ? sources : List.of(),
        skipped,
        refusal,
        content.problems(),
        labels.isEmpty() ? null : labels);
  }

  private String hash() {
    Sha256 hash = new Sha256();
    content.sources().forEach((location, file) -> hash.addFile(location, file.bytes()));
    content.problems().forEach(hash::add);
    if (content.sources().isEmpty() && !upload.entry().isFolder()) {
      try (InputStream in = upload.entry().bytes().get()) {
        hash.addFile("", in.readNBytes(MAX_HASHED_BYTES));
      } catch (IOException _) {
        // The refusal already says that it cannot be read.
      }
    }
    return hash.hex();
  }
}
