package labkit.grader.grades;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * Whom each row of the tables belongs to. Each enrollment is a fact about the assignment; before
 * 2.1.0, it replaced the folder's {@code roster.json}.
 *
 * @param rows keyed by the ID in the tables, which is also the name of the row's folder
 */
public record RosterFile(Map<String, Owner> rows) {

  private static final String EARLIER_FILE = "roster.json";
  private static final String KIND = "roster";

  public RosterFile {
    rows = Collections.unmodifiableMap(new TreeMap<>(rows));
  }

  /**
   * A student or group.
   *
   * @param id the ID that their latest upload yields
   * @param account identifies them in the learning management system even if that ID changes; may
   *     be empty
   */
  public record Owner(String id, String account) {}

  /** Combines all that the folder knows. */
  public static RosterFile read(Path resultsFolder) throws IOException {
    Map<String, Owner> rows = new TreeMap<>();
    JsonFile.tryRead(resultsFolder.resolve(EARLIER_FILE), RosterFile.class)
        .ifPresent(earlier -> rows.putAll(earlier.rows));
    for (RosterFile added : new Facts(resultsFolder).contents(KIND, RosterFile.class)) {
      added.rows.forEach((row, owner) -> rows.merge(row, owner, RosterFile::newerOwner));
    }
    return new RosterFile(rows);
  }

  /** An account is kept if the new owner, such as a plain folder, has none. */
  private static Owner newerOwner(Owner before, Owner now) {
    return now.account().isEmpty() && !before.account().isEmpty() ? before : now;
  }

  /** Adds or updates rows. */
  public static void enroll(Path resultsFolder, Map<String, Owner> owners) throws IOException {
    Map<String, Owner> changed = new TreeMap<>(owners);
    read(resultsFolder)
        .rows
        .forEach((row, before) -> {
          if (newerOwner(before, owners.getOrDefault(row, before)).equals(before)) {
            changed.remove(row);
          }
        });
    if (!changed.isEmpty()) {
      new Facts(resultsFolder).add(KIND, new RosterFile(changed));
    }
  }
}
