package labkit.verdict;

import java.util.List;

/**
 * A failure in one line, which a worker announces before its report is ready.
 *
 * @param isCostly whether its run took so long that reruns will too
 * @param opening the first lines of its report; empty while a rerun may still change them
 */
public record EarlyFailure(String line, boolean isCostly, List<String> opening) {

  public EarlyFailure(String line, boolean isCostly) {
    this(line, isCostly, List.of());
  }
}
