package labkit.course.uploads;

import java.io.IOException;
import java.util.List;
import labkit.grader.grades.Facts;
import labkit.grader.submissions.UploadContents;
import labkit.grader.submissions.UploadContents.Source;

/**
 * An upload as a fact holds it. Its sources are stored apart, because every new export brings the
 * same ones again.
 *
 * @param summary the upload without its sources
 * @param sources the name of the attachment that has them
 */
public record StoredUpload(UploadContents summary, String sources) {

  public static final String ATTACHMENT_KIND = "sources";

  record Sources(List<Source> files) {}

  public static StoredUpload attach(UploadContents upload, Facts facts) throws IOException {
    return new StoredUpload(
        upload.withSources(List.of()),
        facts.attach(ATTACHMENT_KIND, new Sources(upload.sources())));
  }

  public UploadContents load(Facts facts) throws IOException {
    return summary.withSources(facts.attachment(sources, Sources.class).files);
  }

  /** Whether nothing differs but the time at which the files were saved. */
  public boolean repeats(StoredUpload other) {
    return sources.equals(other.sources)
        && summary.receivedAt(0).equals(other.summary.receivedAt(0));
  }
}
