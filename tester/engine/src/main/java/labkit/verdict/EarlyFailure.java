package labkit.verdict;

import labkit.events.Report;

/**
 * A failure in one line, which a worker announces before its report is ready.
 *
 * @param isUrgent whether to print it at once, because reruns will take long or have been stopped
 * @param opening the first lines of its report; empty while a rerun may still change them
 */
public record EarlyFailure(String line, boolean isUrgent, Report opening) {

  public EarlyFailure(String line, boolean isUrgent) {
    this(line, isUrgent, Report.EMPTY);
  }
}
