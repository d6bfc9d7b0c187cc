package labkit.grader.grades;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import labkit.grader.grades.Facts.Fact;
import org.apache.commons.lang3.StringUtils;

/**
 * What staff have entered for one student, such as an extension or the points for a check-off. Each
 * entry is a fact that gives one field a value. Not thread-safe.
 */
public final class Entries {

  public static final String KIND = "entry";

  /**
   * One entry.
   *
   * @param assignment the plan's name
   * @param value empty if an earlier one has been withdrawn
   */
  record Entry(String assignment, String field, String value, List<String> replaces)
      implements Facts.Replacing {}

  private final Facts facts;
  private final String assignment;
  private List<Fact<Entry>> standing;

  public Entries(Path row, Plan plan) throws IOException {
    facts = new Facts(row);
    assignment = plan.name();
    standing = facts.standing(KIND, Entry.class);
  }

  private List<Fact<Entry>> of(String field) {
    return select(standing, field);
  }

  private List<Fact<Entry>> select(List<Fact<Entry>> entries, String field) {
    return entries.stream()
        .filter(it -> it.content().assignment.equals(assignment))
        .filter(it -> it.content().field.equals(field))
        .toList();
  }

  /** There are several only if people have entered different ones in separate folders. */
  public List<String> values(String field) {
    return of(field).stream().map(fact -> fact.content().value).distinct().toList();
  }

  /** The newest value; empty if there is none. */
  public String value(String field) {
    return of(field).isEmpty() ? "" : of(field).getLast().content().value;
  }

  public Optional<Instant> time(String field) {
    return of(field).stream().map(Fact::time).max(Comparator.naturalOrder());
  }

  /** Says what the values are, if people have entered different ones. */
  public Optional<String> findConflict(String field) {
    return Optional.of(values(field))
        .filter(values -> values.size() > 1)
        .map(
            values -> "members of staff disagree on the %s: %s".formatted(field, describe(values)));
  }

  private static String describe(List<String> values) {
    return values.stream()
        .map(value -> StringUtils.defaultIfEmpty(value, "none"))
        .collect(Collectors.joining(" or "));
  }

  /**
   * What became of a value.
   *
   * @param wasRefused whether the field keeps a newer value
   * @param message for the instructor; empty unless the field already had another value
   */
  public record Outcome(boolean wasRefused, String message) {}

  /**
   * Gives a field a value. One that the field has had before may come from a spreadsheet that is
   * out of date, and would undo a colleague's change. Call it with the folder's lock.
   *
   * @param mayGoBack whether to accept such a value
   */
  public Outcome enter(String field, String value, boolean mayGoBack) throws IOException {
    List<String> earlier = values(field);
    if (earlier.equals(List.of(value))) {
      return new Outcome(/* wasRefused= */ false, "");
    }
    if (!mayGoBack
        && select(facts.read(KIND, Entry.class), field).stream()
            .anyMatch(fact -> fact.content().value.equals(value))) {
      return new Outcome(
          /* wasRefused= */ true,
          "kept %s as the %s, because the file has an earlier value, %s; update the file, or add --replace"
              .formatted(describe(earlier), field, describe(List.of(value))));
    }
    facts.add(
        KIND, new Entry(assignment, field, value, of(field).stream().map(Fact::name).toList()));
    standing = facts.standing(KIND, Entry.class);
    return new Outcome(
        /* wasRefused= */ false,
        earlier.isEmpty()
            ? ""
            : "changed the %s from %s to %s"
                .formatted(field, describe(earlier), describe(List.of(value))));
  }
}
