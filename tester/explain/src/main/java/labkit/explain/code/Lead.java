package labkit.explain.code;

import java.util.Optional;

/**
 * A line that may hold the bug.
 *
 * @param fact what the line did in the run, such as {@code set votedFor to 4 on S0 at 8.163 s}
 * @param anchor the execution that the fact is about, if it is known
 */
public record Lead(StackTraceElement place, String fact, Optional<Anchor> anchor) {

  public Lead(StackTraceElement place, String fact) {
    this(place, fact, Optional.empty());
  }

  Lead(Step step, String fact) {
    this(step.site.place(), fact, Optional.of(new Anchor(step)));
  }
}
