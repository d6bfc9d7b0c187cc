package labkit.grader.grades;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * {@code roster.json} in the results folder: whom each row of the tables belongs to. Results from
 * earlier kits lack this file.
 *
 * @param rows keyed by the ID in the tables, which is also the name of the row's folder
 */
public record RosterFile(Map<String, Owner> rows) {

  public static final String NAME = "roster.json";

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

  /** Returns no rows if the file is missing or corrupt. */
  public static RosterFile read(Path resultsFolder) throws IOException {
    return JsonFile.tryRead(resultsFolder.resolve(NAME), RosterFile.class)
        .orElse(new RosterFile(Map.of()));
  }

  /**
   * Adds or updates rows; call it with the folder's lock. An account is kept if the new owner, such
   * as a plain folder, has none.
   */
  public static void enroll(Path resultsFolder, Map<String, Owner> owners) throws IOException {
    Map<String, Owner> stored = read(resultsFolder).rows;
    Map<String, Owner> all = new TreeMap<>(stored);
    owners.forEach((row, owner) ->
        all.merge(
            row,
            owner,
            (before, now) ->
                now.account().isEmpty() && !before.account().isEmpty() ? before : now));
    if (!all.equals(stored)) {
      JsonFile.write(resultsFolder.resolve(NAME), new RosterFile(all));
    }
  }
}
