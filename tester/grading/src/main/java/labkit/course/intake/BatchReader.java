package labkit.course.intake;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import labkit.Lab;
import labkit.UsageException;
import labkit.course.uploads.StoredUpload;
import labkit.course.uploads.Submitter;
import labkit.grader.ResultsFolder;
import labkit.grader.grades.Facts;
import labkit.grader.grades.Facts.Fact;
import labkit.grader.grades.JsonFile.BrokenFileException;
import labkit.grader.grades.Plan;
import labkit.grader.grades.RosterFile.Owner;
import labkit.grader.grades.TestList;
import labkit.grader.submissions.FileNames;
import labkit.grader.submissions.UploadContents;

/** Finds the rows of a batch's students, and adds their uploads to the facts there. */
public final class BatchReader {

  private final Path source;
  private final ResultsFolder results;
  private final SortedMap<String, Submitter> byRow;

  /** Finds each student's row without changing any file, and throws if the batch is empty. */
  public BatchReader(Batch batch, ResultsFolder results) throws IOException {
    this.results = results;
    source = batch.source;
    byRow = Roster.of(results).assign(batch);
    if (byRow.isEmpty()) {
      throw new UsageException("no submissions found in " + source);
    }
  }

  public List<String> rows() {
    return List.copyOf(byRow.keySet());
  }

  public Map<String, Owner> owners() {
    Map<String, Owner> owners = new TreeMap<>();
    byRow.forEach((row, who) -> owners.put(row, new Owner(who.id(), who.account())));
    return owners;
  }

  /**
   * Records what the batch holds for one row.
   *
   * @param replacesEarlier whether the row's other uploads no longer count
   */
  public void deliver(String row, Plan plan, TestList testList, boolean replacesEarlier)
      throws IOException {
    Submitter submitter = Objects.requireNonNull(byRow.get(row));
    Facts facts = new Facts(results.submissionFolder(row));
    List<StoredUpload> uploads = new ArrayList<>();
    for (UploadContents upload : submitter.readUploads(Lab.packagesOf(plan.labs(testList)))) {
      uploads.add(StoredUpload.attach(upload, facts));
    }
    Delivery delivery =
        new Delivery(
            plan.name(),
            FileNames.displayPath(source.toRealPath()),
            submitter.sender(),
            uploads,
            replacesEarlier ? facts.names(Delivery.KIND) : null);
    if (replacesEarlier || !isKnown(delivery, facts, plan)) {
      facts.add(Delivery.KIND, delivery);
    }
  }

  private static boolean isKnown(Delivery delivery, Facts facts, Plan plan) throws IOException {
    try {
      List<Fact<Delivery>> earlier = Delivery.standing(facts, plan);
      return !earlier.isEmpty() && delivery.repeats(earlier.getLast().content());
    } catch (BrokenFileException _) {
      return false; // the row's result reports it
    }
  }
}
