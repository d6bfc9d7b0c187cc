package labkit.handout;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.commons.lang3.StringUtils;

/**
 * What an instructor has asked {@code make handout} for. Whatever is left out stays as it was
 * published.
 *
 * @param labs the value of {@code PARTS}
 * @param overrides the value of {@code OVERRIDE}: what this update may undo
 * @param environment has {@code RAFT} and {@code SOLUTION}, if they are set
 */
record HandoutRequest(
    Optional<String> plan,
    Optional<List<String>> labs,
    Optional<CourseIntro> intro,
    Set<String> overrides,
    Map<String, String> environment) {

  static final String RAFT = "raft";

  // Besides these, OVERRIDE takes the name of a withheld test or a private file.
  static final String KIT = "kit";
  static final String PLAN = "plan";
  static final String INTRO = "intro";
  static final String GIVEN = "given";

  boolean isOverriding(String what) {
    return overrides.contains(what);
  }

  /** The withheld tests and private files that students may have from now on. */
  List<String> releasedSecrets() {
    return overrides.stream().filter(it -> !Set.of(KIT, PLAN, INTRO, GIVEN).contains(it)).toList();
  }

  boolean namesRaft() {
    return StringUtils.isNotBlank(environment.get("RAFT"));
  }

  /** Whether a package is to be compiled from other code than the kit's reference. */
  boolean replaces(String packageName) {
    return StringUtils.isNotBlank(environment.get("SOLUTION"))
        || (packageName.equals(RAFT) && namesRaft());
  }
}
