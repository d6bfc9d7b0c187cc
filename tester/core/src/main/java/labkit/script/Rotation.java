package labkit.script;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import labkit.script.ChoiceTable.Option;
import org.apache.commons.lang3.Validate;

/**
 * Varies what a table's script keeps constant although the assignment does not: which server plays
 * which role, and the {@code maxRaftState} with which a server restarts. Combining those with every
 * scenario would multiply the cost of a grade, so the scenarios take {@link Turns}.
 */
final class Rotation {

  private static final String ROTATE_ROLES = "rotate roles";
  private static final String ROTATE_LIMITS = "rotate maxraftstate ";
  private static final String ROTATE_ABSENCES = "rotate absences";

  /** Sorts before the name of every part. */
  private static final String ANY_PART = "";

  /**
   * What to vary.
   *
   * @param limits the values of {@code maxRaftState}, besides the scenario's own
   * @param absences the steps of the {@link Absences}; empty if there are none
   */
  record Settings(boolean rotatesRoles, List<Integer> limits, List<List<Option>> absences) {

    /** Reads the rows before a file's first table. */
    static Settings parse(List<String> rows) {
      List<Integer> limits = new ArrayList<>();
      List<String> own = rows.stream().takeWhile(row -> !row.equals(ROTATE_ABSENCES)).toList();
      for (String row : own) {
        if (row.startsWith(ROTATE_LIMITS)) {
          Stream.of(row.substring(ROTATE_LIMITS.length()).split(" "))
              .map(Integer::valueOf)
              .forEach(limits::add);
        } else {
          Validate.isTrue(row.equals(ROTATE_ROLES), "'%s' is not in a table", row);
        }
      }
      return new Settings(
          own.contains(ROTATE_ROLES),
          List.copyOf(limits),
          ChoiceTable.parseSteps(rows.stream().skip(own.size() + 1L).toList(), ANY_PART));
    }

    Settings keepingRoles() {
      return new Settings(false, limits, absences);
    }
  }

  private final Settings settings;
  private final Turns turns = new Turns();

  /** Serves one table, whose scenarios must come in the same order every time. */
  Rotation(Settings settings) {
    this.settings = settings;
  }

  /**
   * A scenario with stalls stays as it is written, because the search shares out stall points by
   * the name of the stalled server.
   */
  Scenario apply(Scenario scenario, List<Option> chosen) {
    return scenario.stalledServers().isEmpty()
        ? rotateLimit(rotateRoles(scenario, chosen), chosen)
        : scenario;
  }

  private Scenario rotateRoles(Scenario scenario, List<Option> chosen) {
    return settings.rotatesRoles
        ? turns.next(Roles.all(scenario.servers()), scenario.number(), chosen).cast(scenario)
        : scenario;
  }

  private Scenario rotateLimit(Scenario scenario, List<Option> chosen) {
    List<String> lines = new ArrayList<>(scenario.lines());
    int crash = (int) lines.stream().takeWhile(it -> !it.matches("(crash|restart) .*")).count();
    int own = scenario.setting("maxraftstate").orElse(0);
    if (own == 0 || crash == lines.size()) {
      return scenario;
    }
    List<Integer> limits = new ArrayList<>(settings.limits);
    limits.add(own);
    int limit = turns.next(limits.stream().distinct().toList(), scenario.number(), chosen);
    if (limit != own) {
      lines.addAll(
          crash,
          List.of(
              "# A server that restarts now gets a maxRaftState of %d.".formatted(limit),
              "change maxraftstate to " + limit));
    }
    return scenario.withLines(lines);
  }
}
