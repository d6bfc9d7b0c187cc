package labkit.monitors;

import java.util.List;
import labkit.monitors.facts.ClusterFacts;

/** The names by which violations tell the monitor that has found them. */
public final class MonitorNames {

  private MonitorNames() {}

  public static List<String> all() {
    return AllMonitors.of(new ClusterFacts(), MonitorRunner.Pace.STEADY).stream()
        .map(monitor -> monitor.getClass().getSimpleName())
        .toList();
  }
}
