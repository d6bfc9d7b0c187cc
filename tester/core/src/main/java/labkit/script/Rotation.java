package labkit.script;

import static labkit.script.ArgumentReader.IDS_PER_GROUP;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import labkit.script.ChoiceTable.Option;
import org.apache.commons.lang3.Validate;

/**
 * Varies what a table's script keeps constant although the assignment does not: which server plays
 * which role, and the {@code maxRaftState} with which a server restarts. Combining those with every
 * scenario would multiply the cost of a grade, so the scenarios take turns. Each gets the variant
 * that its options have met least often, which pairs every option with as many variants as it can.
 */
final class Rotation {

  private static final String ROTATE_ROLES = "rotate roles";
  private static final String ROTATE_LIMITS = "rotate maxraftstate ";

  /**
   * What to vary.
   *
   * @param limits the values of {@code maxRaftState}, besides the scenario's own
   */
  record Settings(boolean rotatesRoles, List<Integer> limits) {

    /** Reads the rows before a file's first table. */
    static Settings parse(List<String> rows) {
      List<Integer> limits = new ArrayList<>();
      for (String row : rows) {
        if (row.startsWith(ROTATE_LIMITS)) {
          Stream.of(row.substring(ROTATE_LIMITS.length()).split(" "))
              .map(Integer::valueOf)
              .forEach(limits::add);
        } else {
          Validate.isTrue(row.equals(ROTATE_ROLES), "'%s' is not in a table", row);
        }
      }
      return new Settings(rows.contains(ROTATE_ROLES), List.copyOf(limits));
    }

    Settings keepingRoles() {
      return new Settings(false, limits);
    }
  }

  /** Seats the servers around a table, starting anywhere and going either way. */
  private record Roles(int first, boolean isReversed, int servers) {

    int serverFor(int id) {
      int role = id % IDS_PER_GROUP;
      return id - role + Math.floorMod(isReversed ? first - role : first + role, servers);
    }
  }

  private record Pairing(int step, Option option, Object variant) {}

  private final Settings settings;
  private final Map<Pairing, Integer> pairings = new HashMap<>();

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
    if (!settings.rotatesRoles) {
      return scenario;
    }
    int servers = scenario.setting("servers").orElse(Grammar.DEFAULT_SERVERS);
    List<Roles> all =
        IntStream.range(0, 2 * servers)
            .mapToObj(i -> new Roles(i % servers, i >= servers, servers))
            .toList();
    Roles roles = next(all, scenario, chosen);
    boolean hasStore = scenario.setting("groups").isPresent();
    return scenario.withServers(id -> hasStore && id < IDS_PER_GROUP ? id : roles.serverFor(id));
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
    int limit = next(limits.stream().distinct().toList(), scenario, chosen);
    if (limit != own) {
      lines.addAll(
          crash,
          List.of(
              "# A server that restarts now gets a maxRaftState of %d.".formatted(limit),
              "change maxraftstate to " + limit));
    }
    return scenario.withLines(lines);
  }

  private <T> T next(List<T> variants, Scenario scenario, List<Option> chosen) {
    // The number breaks ties, so that small tables do not all start with the same variant.
    T least =
        IntStream.range(0, variants.size())
            .mapToObj(i -> variants.get((scenario.number() + i) % variants.size()))
            .min(Comparator.comparingInt(variant -> timesMet(chosen, variant)))
            .orElseThrow();
    pairingsOf(chosen, least).forEach(pairing -> pairings.merge(pairing, 1, Integer::sum));
    return least;
  }

  private int timesMet(List<Option> chosen, Object variant) {
    return pairingsOf(chosen, variant).stream().mapToInt(it -> pairings.getOrDefault(it, 0)).sum();
  }

  private static List<Pairing> pairingsOf(List<Option> chosen, Object variant) {
    return IntStream.range(0, chosen.size())
        .mapToObj(step -> new Pairing(step, chosen.get(step), variant))
        .toList();
  }
}
