package labkit.rules;

import java.util.Optional;
import java.util.stream.Stream;

/**
 * The version of the kit whose verdicts a run must give. A grading plan names one, so that a later
 * and stricter kit lowers no grade under it. Fixes for unfair failures apply under every version.
 * {@link RuleChange} lists what each version adds to the tester, which follows each task's rules.
 * The labs' tests are compiled for one version's rules, from {@link EarlierFiles}.
 */
public enum Rules {
  /** What a plan that names no version gets. */
  V1_2_0,
  V1_3_0,
  V1_4_0,
  V1_5_0,
  V1_6_0,
  V1_7_0;

  public static final Rules LATEST = V1_7_0;

  public static Optional<Rules> named(String version) {
    return Stream.of(values()).filter(rules -> rules.toString().equals(version)).findFirst();
  }

  /**
   * The make variable, followed by a space, that makes a command follow these rules. Empty for the
   * latest rules, which are the default.
   */
  public String makeVariable() {
    return this == LATEST ? "" : "RULES=" + this + " ";
  }

  public boolean has(RuleChange change) {
    return isAtLeast(change.since());
  }

  public boolean isAtLeast(Rules version) {
    return compareTo(version) >= 0;
  }

  /** Such as {@code 1.3.0}. */
  @Override
  public String toString() {
    return name().substring(1).replace('_', '.');
  }
}
