package labkit.script;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static labkit.script.ArgumentReader.IDS_PER_GROUP;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import labkit.script.ChoiceTable.Option;
import org.apache.commons.lang3.StringUtils;
import org.apache.commons.lang3.Validate;

/**
 * Repeats some of a table's scenarios with a minority of each group away, because a majority must
 * be enough. Scenario 1017 repeats scenario 17.
 *
 * <p>The lab's script of absences takes the place of the scenario's final recovery. Its first
 * choice is how the minority leaves, which comes before the whole scenario if that can do without
 * those servers. The repeats take {@link Turns} at the options and at the {@link Roles}. In the
 * script, S0 and S1 stay and S2 leaves, and these variables list servers:
 *
 * <ul>
 *   <li>{@code $away}: the minority, which may have more servers than S2
 *   <li>{@code $present}: the majority
 *   <li>{@code $extra}: the majority except S0 and S1
 *   <li>{@code $leaders}: each group's S0
 * </ul>
 *
 * <p>A sharded service gets another group, {@code $spare}, and {@code $groups} lists the numbers of
 * all groups. A setting in the script applies only if the scenario lacks it.
 */
final class Absences {

  private static final int FIRST_NUMBER = 1000;

  // A test repeats a share of its scenarios, but enough for every assignment of three roles.
  private static final int SCENARIOS_PER_REPEAT = 8;
  private static final int MIN_REPEATS = 6;
  private static final int MAX_REPEATS = 18;

  // A longer scenario would be expensive to repeat, and leave too little time for an absence.
  private static final int MAX_LINES = 100;
  private static final int MAX_SECONDS = 5;

  private static final String RECOVERY = "expect recovery";
  private static final String PLACEHOLDER = "scenario";
  private static final Pattern SETTING = Pattern.compile("(servers|voters|groups|maxraftstate) .*");

  /** After these, we cannot tell how many servers are a minority, or which ones can return. */
  private static final Pattern LOSES_SERVER = Pattern.compile("(remove|kill) .*");

  /** With one of these faults, the scenario may need every server that it does not affect. */
  private static final Pattern HINDERS_SERVER =
      Pattern.compile("(partition|heal|crash|pause|clock|connect)\\b.*|.* from S\\d+ to .*");

  /**
   * A scenario that can be repeated. Servers are numbered within their group.
   *
   * @param lines its lines before the final recovery
   * @param down the servers that it leaves crashed
   * @param needed the servers that it cannot do without
   */
  private record Original(
      Scenario scenario, List<String> lines, int voters, Set<Integer> down, Set<Integer> needed) {

    static Optional<Original> of(Scenario scenario) {
      int voters = scenario.setting("voters").orElse(scenario.servers());
      List<String> lines =
          scenario.lines().stream()
              .takeWhile(line -> !line.equals(RECOVERY))
              .filter(line -> !Scenario.isAboutStalls(line) && !line.startsWith("# All faults end"))
              .toList();
      if (voters < 3 || lines.size() > MAX_LINES) {
        return Optional.empty();
      }
      boolean hasStore = scenario.setting("groups").isPresent();
      Set<Integer> down = new HashSet<>();
      Set<Integer> needed = new HashSet<>();
      double seconds = 0;
      for (String line : lines) {
        List<Integer> named =
            Scenario.serversIn(line)
                .filter(id -> !hasStore || id >= IDS_PER_GROUP)
                .mapToObj(id -> id % IDS_PER_GROUP)
                .toList();
        if (LOSES_SERVER.matcher(line).matches()) {
          return Optional.empty();
        } else if (line.startsWith("crash ")) {
          down.addAll(named);
        } else if (line.startsWith("restart ")) {
          named.forEach(down::remove);
        } else if (line.startsWith("wait ")) {
          seconds += Double.parseDouble(StringUtils.substringAfter(line, ' '));
        }
        needed.addAll(
            HINDERS_SERVER.matcher(line).matches()
                ? IntStream.range(0, voters).boxed().toList()
                : named);
      }
      return seconds > MAX_SECONDS
          ? Optional.empty()
          : Optional.of(new Original(scenario, lines, voters, down, needed));
    }

    /** The largest minority of roles: S2, S4 and so on. */
    List<Integer> minority() {
      return IntStream.iterate(2, role -> role < voters, role -> role + 2).boxed().toList();
    }

    /** The roles with which the minority can leave before the scenario, or else after it. */
    List<Roles> rolesFor(boolean leavesFirst) {
      Set<Integer> mustStay = leavesFirst ? needed : down;
      return Roles.all(voters).stream()
          .filter(roles -> minority().stream().map(roles::serverFor).noneMatch(mustStay::contains))
          .toList();
    }
  }

  private final List<List<Option>> steps;
  private final Turns turns = new Turns();

  /** Serves one table. Later parts therefore prefer the options that earlier ones cannot use. */
  Absences(List<List<Option>> steps) {
    this.steps = steps;
  }

  List<Scenario> repeatSome(List<Scenario> table) {
    if (steps.isEmpty()) {
      return List.of();
    }
    Validate.isTrue(table.size() < FIRST_NUMBER, "a table has too many scenarios");
    return table.stream()
        .collect(groupingBy(Scenario::part, TreeMap::new, Collectors.toList()))
        .values()
        .stream()
        .flatMap(test -> repeatSomeOfTest(test).stream())
        .sorted(Comparator.comparingInt(Scenario::number))
        .toList();
  }

  private List<Scenario> repeatSomeOfTest(List<Scenario> test) {
    List<Original> unused = new ArrayList<>();
    test.forEach(scenario -> Original.of(scenario).ifPresent(unused::add));
    int count = Math.clamp(test.size() / SCENARIOS_PER_REPEAT, MIN_REPEATS, MAX_REPEATS);
    int stride = unused.size() / count;
    List<Scenario> repeats = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      Optional<Original> early = i % 2 == 0 ? firstThatAllows(unused, true) : Optional.empty();
      Optional<Original> next = early.or(() -> firstThatAllows(unused, false));
      if (next.isPresent()) {
        repeats.add(repeat(next.get(), early.isPresent()));
        unused.remove(next.get());
        Collections.rotate(unused, 1 - stride);
      }
    }
    return repeats;
  }

  private static Optional<Original> firstThatAllows(List<Original> originals, boolean leavesFirst) {
    return originals.stream().filter(it -> !it.rolesFor(leavesFirst).isEmpty()).findFirst();
  }

  private Scenario repeat(Original original, boolean leavesFirst) {
    Scenario scenario = original.scenario;
    List<Object> taken = new ArrayList<>(List.of(scenario.part()));
    Roles roles = turns.next(original.rolesFor(leavesFirst), scenario.number(), taken);
    taken.addAll(List.of(roles, leavesFirst));
    List<Option> chosen = new ArrayList<>();
    for (List<Option> step : steps) {
      List<Option> allowed =
          step.stream().filter(it -> it.part().compareTo(scenario.part()) <= 0).toList();
      Option option = turns.next(allowed, scenario.number(), taken);
      chosen.add(option);
      if (step.size() > 1) {
        taken.add(option);
      }
    }
    chosen.add(leavesFirst ? 1 : 0, shared(scenario, List.of(PLACEHOLDER)));
    chosen.addFirst(shared(scenario, variables(original)));
    Scenario absence =
        roles.cast(
            Scenario.of(scenario.table(), FIRST_NUMBER + scenario.number(), chosen).orElseThrow());
    return absence.withLines(
        withSettingsFirst(
            absence.lines().stream()
                .flatMap(
                    line -> line.equals(PLACEHOLDER) ? original.lines.stream() : Stream.of(line))
                .toList()));
  }

  /** Of several lines for one setting, the first applies. */
  private static List<String> withSettingsFirst(List<String> lines) {
    Map<String, String> settings = new LinkedHashMap<>();
    List<String> actions = new ArrayList<>();
    for (String line : lines) {
      if (SETTING.matcher(line).matches()) {
        settings.putIfAbsent(StringUtils.substringBefore(line, ' '), line);
      } else {
        actions.add(line);
      }
    }
    return Stream.concat(settings.values().stream(), actions.stream()).toList();
  }

  private static Option shared(Scenario scenario, List<String> lines) {
    return new Option("", scenario.part(), /* allowsStalls= */ false, lines);
  }

  private static List<String> variables(Original original) {
    List<String> lines = new ArrayList<>();

    List<Integer> groups = List.of(0);
    if (original.scenario.setting("groups").isPresent()) {
      int spare = original.scenario.setting("groups").orElseThrow() + 1;
      groups = IntStream.rangeClosed(1, spare).boxed().toList();
      lines.add("groups " + spare);
      lines.add("set spare G" + spare);
      lines.add("set groups " + StringUtils.join(groups, ' '));
    }
    List<Integer> away = original.minority();
    List<Integer> present =
        IntStream.range(0, original.scenario.servers())
            .filter(role -> !away.contains(role))
            .boxed()
            .toList();
    lines.add("set away " + names(groups, away));
    lines.add("set present " + names(groups, present));
    lines.add("set extra " + names(groups, present.subList(2, present.size())));
    lines.add("set leaders " + names(groups, List.of(0)));
    return lines;
  }

  private static String names(List<Integer> groups, List<Integer> roles) {
    return groups.stream()
        .flatMap(group -> roles.stream().map(role -> "S" + (group * IDS_PER_GROUP + role)))
        .collect(joining(" "));
  }
}
