package labkit.cluster.environment;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import labkit.events.Event;
import labkit.simulator.RaceReport;
import labkit.simulator.Simulation;

/** The failure of a test in which the simulator has found data races. */
public final class DataRaces extends AssertionError {

  private static final int MAX_DETAILED = 3;
  private static final int MAX_SUMMARIZED = 5;

  private final transient List<RaceReport> races;

  private DataRaces(List<RaceReport> races) {
    super(races.getFirst().summary());
    this.races = List.copyOf(races);
    setStackTrace(new StackTraceElement[0]);
  }

  /** The data races found so far; empty if there are none, or if the run does not look for them. */
  public static Optional<DataRaces> found() {
    List<RaceReport> races = Simulation.isRunning() ? Simulation.races() : List.of();
    return races.isEmpty() ? Optional.empty() : Optional.of(new DataRaces(races));
  }

  /** A one-line summary of the first race, which does not depend on the seed. */
  public String summary() {
    return races.getFirst().summary();
  }

  /** The source location of the first race's most suspicious access. */
  public String place() {
    return races.getFirst().place();
  }

  /** Full reports for the first few variables, followed by summaries of the other races. */
  public List<String> lines() {
    Set<String> variables = new HashSet<>();
    List<RaceReport> full =
        races.stream().filter(race -> variables.add(race.variable())).limit(MAX_DETAILED).toList();
    List<RaceReport> others = races.stream().filter(race -> !full.contains(race)).toList();
    List<String> lines = new ArrayList<>();
    full.forEach(race -> lines.addAll(race.lines()));
    others.stream().limit(MAX_SUMMARIZED).forEach(race -> lines.add("and a " + race.summary()));
    if (others.size() > MAX_SUMMARIZED) {
      lines.add("and %d more".formatted(others.size() - MAX_SUMMARIZED));
    }
    return lines;
  }

  /** The first few races as events, which tell what each of the two threads did. */
  public static List<Event.Warned> warnings() {
    return found().stream()
        .flatMap(found -> found.races.stream())
        .limit(MAX_DETAILED)
        .map(RaceReport::warning)
        .toList();
  }
}
