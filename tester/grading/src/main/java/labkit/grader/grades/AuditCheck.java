package labkit.grader.grades;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import labkit.Lab;
import org.apache.commons.lang3.StringUtils;

/**
 * One line of {@code audits.txt}, whose header explains the format.
 *
 * @param standIns the probes in parentheses
 * @param probes the tests that can carry out this check, best first
 */
public record AuditCheck(
    String testPackage, Pattern parts, Pattern names, List<String> standIns, List<String> probes) {

  private static final Pattern LINE =
      Pattern.compile("(\\w+) (\\S+) ?(\\S*):((?: \\(\\w+\\))*)((?: \\w+)+)");

  public static final List<AuditCheck> ALL =
      TestMetadata.readTable("audits.txt", LINE).map(AuditCheck::parse).toList();

  private static AuditCheck parse(MatchResult line) {
    return new AuditCheck(
        line.group(1),
        Pattern.compile(line.group(2)),
        Pattern.compile(line.group(3)),
        List.of(StringUtils.split(line.group(4), " ()")),
        List.of(StringUtils.split(line.group(5))));
  }

  /** The checks that a test's points need; empty if the audit does not support its lab. */
  public static List<AuditCheck> of(String test, TestList testList) {
    if (!testList.has(test)) {
      return List.of();
    }
    String part = testList.part(test).name();
    return ALL.stream()
        .filter(check -> check.testPackage.equals(testList.declaringPackage(test)))
        .filter(check -> check.parts.matcher(part).matches() && check.names.matcher(test).find())
        .toList();
  }

  static boolean supports(Lab lab) {
    return ALL.stream().anyMatch(check -> check.testPackage.equals(lab.testPackage()));
  }
}
