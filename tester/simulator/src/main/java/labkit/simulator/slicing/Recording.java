package labkit.simulator.slicing;

import java.util.List;

/** The end of a run, oldest first. */
public final class Recording {

  final Program program;
  final List<Step> steps;

  /** The last one from each line and server to each other server. */
  final List<Message> lastMessages;

  final long endNanos;

  Recording(Program program, List<Step> steps, List<Message> lastMessages, long endNanos) {
    this.program = program;
    this.steps = steps;
    this.lastMessages = lastMessages;
    this.endNanos = endNanos;
  }

  /** An experiment may have run others since. */
  List<Site> sitesRun() {
    return program.sites.stream().filter(it -> it.count > 0 && it.firstNanos <= endNanos).toList();
  }
}
