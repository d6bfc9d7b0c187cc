package labkit;

import java.util.Optional;
import java.util.stream.Stream;

/**
 * The version of the kit whose verdicts a run must give. A grading plan names one, so that a later
 * and stricter kit lowers no grade under it. Fixes for unfair failures apply under every version.
 * Each task carries its rules, so one worker can serve several versions.
 */
public enum Rules {
  /** What a plan that names no version gets. */
  V1_2_0,
  /**
   * Scripts aim their faults at a clerk's requests even if only some of its RPCs are renamed, and
   * the audit gives code with a static field fewer attempts. Scripts, explorations and torture
   * tests are also judged by Raft's general guarantees.
   */
  V1_3_0,
  /**
   * The monitors read a snapshot's index from nested fields, and assume nothing about a log after a
   * snapshot that they cannot read. Lab 5's tests fail at any join or leave that has no effect.
   */
  V1_4_0;

  public static final Rules LATEST = V1_4_0;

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

  public boolean isAtLeast(Rules version) {
    return compareTo(version) >= 0;
  }

  /** Such as {@code 1.3.0}. */
  @Override
  public String toString() {
    return name().substring(1).replace('_', '.');
  }
}
