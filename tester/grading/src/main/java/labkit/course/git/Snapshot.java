package labkit.course.git;

import labkit.course.git.Sighting.Commit;
import labkit.course.uploads.StoredUpload;

/** A fact about a row: the sources in one commit, which outlive any change to the repository. */
public record Snapshot(Commit commit, StoredUpload files) {

  public static final String KIND = "snapshot";
}
