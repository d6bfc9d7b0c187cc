package labkit.solution;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import labkit.events.Plurals;

/**
 * All the findings for one rule. A single feature, such as Java serialization, involves many
 * classes and members but has one remedy, so it gets one message.
 *
 * @param first the finding that the message describes
 * @param others mentions the remaining findings, ready to be appended; empty if there are none
 */
record RuleViolation(Finding first, String others) {

  private static final int MAX_LISTED = 5;

  /** Groups findings by rule. */
  static List<RuleViolation> group(Collection<Finding> findings, AllowList allowList) {
    return findings.stream().collect(Collectors.groupingBy(Finding::rule)).values().stream()
        .map(sameRule -> of(sameRule, allowList))
        .sorted(Comparator.comparing(RuleViolation::first))
        .toList();
  }

  private static RuleViolation of(List<Finding> findings, AllowList allowList) {
    // A class that is used on a known line often appears in the file's metadata as well.
    List<Finding> linesFirst =
        findings.stream()
            .sorted(
                Comparator.comparing((Finding finding) -> finding.line() == 0)
                    .thenComparing(Comparator.naturalOrder()))
            .toList();
    Set<String> apis = new HashSet<>();
    Set<String> files = new HashSet<>();
    List<String> names = new ArrayList<>();
    List<String> locations = new ArrayList<>();
    for (Finding each : linesFirst) {
      if (apis.add(apiOf(each.sourceName(), allowList))) {
        names.add(each.sourceName());
      }
      if ((files.add(each.file()) || each.line() > 0) && !locations.contains(each.location())) {
        locations.add(each.location());
      }
    }
    List<String> others = new ArrayList<>();
    if (locations.size() > 1) {
      others.add("also at " + listAllButFirst(locations));
    }
    if (names.size() > 1) {
      others.add("the same goes for " + listAllButFirst(names));
    }
    return new RuleViolation(
        linesFirst.getFirst(), others.isEmpty() ? "" : " (" + String.join("; ", others) + ")");
  }

  /** A member's class if all of that class is off limits, and otherwise the name itself. */
  private static String apiOf(String name, AllowList allowList) {
    String owner = name.substring(0, Math.max(0, name.lastIndexOf('.')));
    boolean isClass = owner.matches(".*\\.\\p{Lu}[^.]*");
    return isClass && !allowList.allows(owner) ? owner : name;
  }

  private static String listAllButFirst(List<String> items) {
    return Plurals.abbreviate(items.subList(1, items.size()), MAX_LISTED);
  }
}
