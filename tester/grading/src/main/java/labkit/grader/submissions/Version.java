package labkit.grader.submissions;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import labkit.files.Sha256;
import labkit.grader.submissions.UploadContents.Source;
import labkit.grader.submissions.UploadContents.Timing;
import labkit.grader.submissions.UploadHistory.Arrival;

/**
 * One uploaded copy of a file. Versions are only partially ordered: if the evidence is missing or
 * contradictory, neither of two is newer. Each copy is equal only to itself.
 */
public final class Version {

  /** A checkout or a copy gives files slightly different times, which mean nothing. */
  private static final Duration TIME_TOLERANCE = Duration.ofMinutes(1);

  private final Arrival arrival;
  private final Source source;
  private final long archiveEditedMillis;
  private final String textHash;

  private Version(Arrival arrival, Source source, long archiveEditedMillis) {
    this.arrival = arrival;
    this.source = source;
    this.archiveEditedMillis = archiveEditedMillis;
    textHash = new Sha256().add(source.text().replaceAll("\\r\\n?", "\n").strip()).hex();
  }

  static List<Version> allIn(Arrival arrival) {
    List<Source> sources = arrival.contents().sources();
    Map<String, Long> edited = new HashMap<>();
    sources.forEach(source -> edited.merge(source.archive(), source.modifiedMillis(), Math::max));
    return sources.stream()
        .map(source -> new Version(arrival, source, edited.getOrDefault(source.archive(), 0L)))
        .toList();
  }

  public Arrival arrival() {
    return arrival;
  }

  Source source() {
    return source;
  }

  public String path() {
    return source.path();
  }

  /** Ignores the encoding and the line endings. */
  public boolean hasSameText(Version other) {
    return textHash.equals(other.textHash);
  }

  boolean isInSameArchive(Version other) {
    return isInSameBatch(other)
        && arrival.contents().name().equals(other.arrival.contents().name())
        && source.archive().equals(other.source.archive());
  }

  /** Whether this was handed in on a later occasion, rather than together with the other. */
  boolean isResubmissionOf(Version other) {
    return (compareAttempts(other) > 0 || !isInSameBatch(other)) && isNewerThan(other);
  }

  boolean isNewerThan(Version other) {
    if (isInSameArchive(other)) {
      // The student packed both, so only an outdated copy outside the solution is safe to ignore.
      return !source.loose() && other.source.loose() && wasEditedAfter(other);
    }
    long attachment = timing().attachment();
    long otherAttachment = other.timing().attachment();
    boolean hasAttachments = attachment > 0 && otherAttachment > 0;
    if (compareAttempts(other) != 0) {
      return compareAttempts(other) > 0 && attachment >= otherAttachment;
    }
    if (other.wasEditedAfter(this)) {
      return false;
    }
    if (hasAttachments && !uploadStem().equals(other.uploadStem())) {
      return attachment > otherAttachment;
    }
    boolean isEditedLater = isClearlyLater(archiveEditedMillis, other.archiveEditedMillis);
    if (isInSameBatch(other)) {
      return isEditedLater;
    }
    // Neither the order of the batches nor a file's time is proof on its own, so they must agree.
    boolean isReceivedLater =
        timing().receivedMicros() > other.timing().receivedMicros()
            && !isClearlyLater(other.archiveEditedMillis, archiveEditedMillis);
    return arrival.round() > other.arrival.round() && (isEditedLater || isReceivedLater);
  }

  /** Compares two modification times, where 0 means unknown. */
  static boolean isClearlyLater(long millis, long otherMillis) {
    return otherMillis > 0 && millis - otherMillis > TIME_TOLERANCE.toMillis();
  }

  private boolean wasEditedAfter(Version other) {
    return path().equals(other.path())
        && isClearlyLater(source.modifiedMillis(), other.source.modifiedMillis());
  }

  private int compareAttempts(Version other) {
    return timing().compareAttempts(other.timing());
  }

  private boolean isInSameBatch(Version other) {
    return arrival.batch().equals(other.arrival.batch());
  }

  private String uploadStem() {
    return ArchiveFormat.withoutSuffix(FileNames.lastPart(arrival.contents().name()));
  }

  private Timing timing() {
    return arrival.contents().timing();
  }
}
