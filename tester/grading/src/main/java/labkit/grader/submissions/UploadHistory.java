package labkit.grader.submissions;

import java.util.ArrayList;
import java.util.List;
import labkit.grader.submissions.UploadContents.Timing;

/**
 * Combines one student's uploads from every batch so far. Grading always considers all of them, so
 * the result does not depend on how they were split into batches.
 */
public final class UploadHistory {

  private UploadHistory() {}

  /**
   * An upload, and how it reached the grader.
   *
   * @param batch the absolute path of the folder or zip, with a version number if that no longer
   *     holds the upload
   * @param round higher for an upload that the grader first saw in a later grading run
   */
  public record Arrival(String batch, int round, UploadContents contents) {

    /** Goes by the upload alone; {@link Version} also weighs the times of the files in it. */
    public boolean isLaterThan(Arrival other) {
      Timing mine = contents.timing();
      Timing theirs = other.contents.timing();
      int attempts = mine.compareAttempts(theirs);
      int attachments = mine.compareAttachments(theirs);
      if (attempts != 0 || attachments != 0) {
        return attempts >= 0 && attachments >= 0;
      }
      return !batch.equals(other.batch)
          && round > other.round
          && mine.receivedMicros() > theirs.receivedMicros();
    }

    /** Whether nothing suggests that the two were handed in on different occasions. */
    public boolean cameWith(Arrival other) {
      return batch.equals(other.batch)
          && contents.timing().compareAttempts(other.contents.timing()) == 0
          && contents.timing().compareAttachments(other.contents.timing()) == 0;
    }
  }

  /**
   * Adds a batch. A path may be reused for another export, so the uploads that it no longer holds
   * are kept as a batch of their own.
   */
  public static List<Arrival> add(
      List<Arrival> earlier, String batch, List<UploadContents> uploads) {
    String formerBatch = "%s (version %d)".formatted(batch, lastRound(earlier));
    List<Arrival> kept =
        earlier.stream()
            .map(old ->
                old.batch.equals(batch) && uploads.stream().noneMatch(old.contents::isCoveredBy)
                    ? new Arrival(formerBatch, old.round, old.contents)
                    : old)
            .toList();
    return replace(kept, batch, uploads);
  }

  /** Adds a batch, and forgets the uploads that its path no longer holds. */
  public static List<Arrival> replace(
      List<Arrival> earlier, String batch, List<UploadContents> uploads) {
    int nextRound = 1 + lastRound(earlier);
    List<Arrival> all = new ArrayList<>(earlier);
    all.removeIf(
        old -> old.batch.equals(batch) || uploads.stream().anyMatch(old.contents::isSameAs));
    for (UploadContents upload : uploads) {
      all.add(
          earlier.stream()
              .filter(old -> old.contents.isSameAs(upload))
              .findFirst()
              .map(old -> seenAgain(old, new Arrival(batch, nextRound, upload)))
              .orElse(new Arrival(batch, nextRound, upload)));
    }
    return all;
  }

  private static int lastRound(List<Arrival> uploads) {
    return uploads.stream().mapToInt(Arrival::round).max().orElse(0);
  }

  /**
   * Moving, copying or unpacking an upload again does not make it newer. A fresh copy in another
   * batch may mean that the student went back to it, though, so it no longer counts as older
   * either.
   */
  private static Arrival seenAgain(Arrival old, Arrival now) {
    long receivedMicros = old.contents.timing().receivedMicros();
    boolean isFreshCopy =
        !old.batch.equals(now.batch) && now.contents.timing().receivedMicros() > receivedMicros;
    return new Arrival(
        now.batch, isFreshCopy ? now.round : old.round, now.contents.receivedAt(receivedMicros));
  }
}
