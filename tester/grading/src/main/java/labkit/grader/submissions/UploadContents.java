package labkit.grader.submissions;

import java.util.Base64;
import java.util.List;
import java.util.Map;
import labkit.files.SourceText;
import org.apache.commons.lang3.StringUtils;
import org.jspecify.annotations.Nullable;

/**
 * One upload after it has been read. Each of its Java files is either in {@code sources} or in
 * {@code skipped}. A row's facts store these records.
 *
 * @param name its path within the batch
 * @param origin the file on disk
 * @param hash of its contents alone
 * @param skipped the files that cannot count, whatever else the student uploads
 * @param refusal why it cannot be used at all, as a predicate ("is empty"); otherwise empty
 * @param problems sentences about the files in it that were not read
 * @param packedFor what its {@link LabLabel}s say; null if it has none
 */
public record UploadContents(
    String name,
    String origin,
    Timing timing,
    String hash,
    List<Source> sources,
    Map<String, Fate> skipped,
    String refusal,
    List<String> problems,
    @Nullable List<String> packedFor) {

  /** The refusal of an attempt in which the student uploaded no file. */
  public static final String TEXT_ENTRY = "is only a text entry";

  /** The refusal of a file that is not code, such as a write-up. */
  public static final String OTHER_FILE =
      "is not a folder or a .zip, .tar, .tar.gz or .tgz archive";

  /** Starts the refusal of an upload, or of an archive in it, that exceeds the grader's limits. */
  public static final String TOO_LARGE = "is too large to read: ";

  /** Starts the refusal of an upload that the file system did not let the grader read. */
  public static final String UNREADABLE = "cannot be read: ";

  /**
   * The evidence for when the upload was made. All but the last part come from its name in an
   * export.
   *
   * @param receivedMicros its latest modification time on disk, when the grader first saw it
   */
  public record Timing(
      Lms lms, String attempt, long attachment, Boolean late, long receivedMicros) {

    /** Returns 0 if the attempts are the same, or if the LMS does not order them. */
    int compareAttempts(Timing other) {
      return lms == other.lms && StringUtils.isNoneEmpty(attempt, other.attempt)
          ? attempt.compareTo(other.attempt)
          : 0;
    }

    /** Returns 0 unless both have an attachment number. */
    int compareAttachments(Timing other) {
      return attachment > 0 && other.attachment > 0
          ? Long.compare(attachment, other.attachment)
          : 0;
    }
  }

  /**
   * A file that may be graded.
   *
   * @param location its path in the upload
   * @param archive the nested archive that holds it, with a slash; empty if there is none
   * @param path where it belongs, such as {@code raft/Raft.java}
   * @param loose whether it came on its own, rather than as part of the solution's folder
   * @param modifiedMillis according to the student's archive; 0 if it was not in one
   * @param content in Base64
   */
  public record Source(
      String location,
      String archive,
      String path,
      Boolean loose,
      long modifiedMillis,
      String content) {

    public byte[] bytes() {
      return Base64.getDecoder().decode(content);
    }

    String text() {
      return SourceText.of(bytes()).text();
    }

    String folder() {
      return FileNames.parent(path);
    }
  }

  /** The labs or parts that it was packed for. A folder may hold several zips. */
  public List<String> labels() {
    return packedFor == null ? List.of() : packedFor;
  }

  public boolean isTextEntry() {
    return refusal.equals(TEXT_ENTRY);
  }

  /** Whether it may hold a valid solution that the grader was unable to get at. */
  public boolean isUnknown() {
    return refusal.startsWith(TOO_LARGE)
        || refusal.startsWith(UNREADABLE)
        || problems.stream().anyMatch(problem -> problem.contains(TOO_LARGE));
  }

  /** The name matters for an archive that an earlier kit did not recognize. */
  public boolean mayBeRefusedCode() {
    return refusal.equals(OTHER_FILE)
        ? ArchiveFormat.ofName(name).isSupported()
        : !refusal.isEmpty() && !isTextEntry();
  }

  public UploadContents withSources(List<Source> others) {
    return new UploadContents(
        name, origin, timing, hash, others, skipped, refusal, problems, packedFor);
  }

  public UploadContents receivedAt(long micros) {
    Timing changed = new Timing(timing.lms, timing.attempt, timing.attachment, timing.late, micros);
    return new UploadContents(
        name, origin, changed, hash, sources, skipped, refusal, problems, packedFor);
  }

  /** Whether no source is lost if the other upload takes this one's place. */
  boolean isCoveredBy(UploadContents other) {
    return isSameAs(other) || (name.equals(other.name) && other.sources.containsAll(sources));
  }

  /** Whether this is the same upload in another export, which may disagree on its being late. */
  public boolean isSameAs(UploadContents other) {
    boolean isSameAttachment =
        timing.attachment > 0 && timing.attachment == other.timing.attachment;
    return hash.equals(other.hash) && (isSameAttachment || name.equals(other.name));
  }
}
