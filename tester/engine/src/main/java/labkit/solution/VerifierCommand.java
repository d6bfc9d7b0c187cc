package labkit.solution;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import labkit.ProjectLayout;
import labkit.events.Plurals;

/**
 * Reports what the grader would reject. Both {@code make check-submission} and the grader run it.
 * The arguments are a folder of classes, followed by any extra classes and members that the
 * instructor's grading plan allows. Each line of the output is a note or a reason to reject them.
 */
public final class VerifierCommand {

  /** Not 1, which is the status of an uncaught exception. */
  public static final int EXIT_REJECTED = 10;

  /** The prefix of an output line that does not affect the grade. */
  public static final String NOTE_PREFIX = "note: ";

  /**
   * Rules whose violations cannot forge a result or harm the machine. They are accepted, but get a
   * note because they can make runs nondeterministic or let servers share state.
   */
  private static final Set<Rule> HARMLESS_RULES = Set.of(Rule.SHARED_BY_SERVERS, Rule.FINALIZER);

  /** Harmless classes and members; {@code .*} includes all members of a class. */
  private static final List<String> HARMLESS_NAMES =
      List.of(
          """
          java.lang.ref.Cleaner.* java.lang.ref.Cleaner$Cleanable.* java.lang.ref.PhantomReference.*
          java.lang.ref.Reference.* java.lang.ref.ReferenceQueue.* java.lang.ref.SoftReference.*
          java.lang.ref.WeakReference.* java.util.WeakHashMap.* java.lang.System.gc
          java.util.Random.setSeed java.util.Locale.setDefault java.util.TimeZone.setDefault
          java.lang.InheritableThreadLocal.* java.lang.Object.finalize
          java.lang.Runtime java.lang.Runtime.getRuntime java.lang.Runtime.availableProcessors
          java.lang.Runtime.freeMemory java.lang.Runtime.totalMemory java.lang.Runtime.maxMemory
          java.lang.Runtime.gc java.lang.reflect.Array.* java.nio.ByteBuffer.allocateDirect
          java.lang.Thread.setUncaughtExceptionHandler java.lang.Thread$UncaughtExceptionHandler.*
          java.lang.Thread$Builder.uncaughtExceptionHandler
          java.lang.Thread$Builder$OfPlatform.uncaughtExceptionHandler
          java.lang.Thread$Builder$OfVirtual.uncaughtExceptionHandler
          java.util.logging.Logger.* java.util.logging.Level.* java.util.logging.LogRecord.*
          java.util.logging.Handler.* java.util.logging.ConsoleHandler.*
          java.util.logging.Formatter.* java.util.logging.SimpleFormatter.*
          java.util.logging.StreamHandler.* java.util.logging.Filter.*
          java.util.concurrent.CountedCompleter.* java.util.concurrent.Executors.newWorkStealingPool
          java.util.concurrent.ForkJoinPool.* java.util.concurrent.ForkJoinTask.*
          java.util.concurrent.RecursiveAction.* java.util.concurrent.RecursiveTask.*
          """
              .strip()
              .split("\\s+"));

  private VerifierCommand() {}

  public static void main(String[] arguments) throws IOException {
    System.exit(run(arguments, System.out));
  }

  /** Returns the exit status. */
  public static int run(String[] arguments, PrintStream out) throws IOException {
    List<String> allowed = Arrays.asList(arguments).subList(1, arguments.length);
    return verify(ProjectLayout.CURRENT, Path.of(arguments[0]), allowed, out::println)
        ? 0
        : EXIT_REJECTED;
  }

  /** Returns a one-line warning if a grader with the default rules would reject these classes. */
  public static Optional<String> rejectionWarning(ProjectLayout project, Path folder)
      throws IOException {
    AllowList allowList = AllowList.read(project);
    List<Finding> rejected =
        Verifier.verify(allowList, folder).stream().filter(each -> !isHarmless(each)).toList();
    if (rejected.isEmpty()) {
      return Optional.empty();
    }
    List<RuleViolation> violations = RuleViolation.group(rejected, allowList);
    Finding first = violations.getFirst().first();
    String more = violations.size() > 1 ? ", among other things" : "";
    return Optional.of(
        "%s%s: the grader may reject your code for using %s%s; run make check-submission for details"
            .formatted(NOTE_PREFIX, first.location(), first.sourceName(), more));
  }

  /** The last line of {@code make check-submission}. */
  static String verdict(Path folder, boolean isAccepted) throws IOException {
    return isAccepted
        ? "check-submission: accepted (classes checked: %d)"
            .formatted(SolutionClasses.readAll(folder).size())
        : "check-submission: rejected; fix the problems listed above";
  }

  /** Reports each finding as a line, and returns whether the classes are accepted. */
  static boolean verify(
      ProjectLayout project, Path folder, Collection<String> extraAllowed, Consumer<String> out)
      throws IOException {
    AllowList allowList = AllowList.read(project);
    List<Finding> found = new ArrayList<>(Verifier.verify(allowList, folder));
    found.addAll(SharedStatics.find(folder));
    Map<Finding, String> lines = new TreeMap<>();
    List<Finding> harmless = new ArrayList<>();
    List<Finding> rejected = new ArrayList<>();
    for (Finding each : found) {
      if (isAllowedByPlan(extraAllowed, each)) {
        lines.put(
            each,
            NOTE_PREFIX + each.location() + ": the grading plan allows " + each.description());
      } else if (each.rule() == Rule.SHARED_BY_SERVERS) { // each field or lock is its own problem
        lines.put(each, NOTE_PREFIX + each.note());
      } else {
        (isHarmless(each) ? harmless : rejected).add(each);
      }
    }
    for (RuleViolation each : RuleViolation.group(harmless, allowList)) {
      lines.put(each.first(), NOTE_PREFIX + each.first().note() + each.others());
    }
    for (RuleViolation each : RuleViolation.group(rejected, allowList)) {
      lines.put(each.first(), each.first().message() + each.others());
    }
    lines.values().forEach(out);
    return rejected.isEmpty();
  }

  private static boolean isHarmless(Finding finding) {
    return HARMLESS_RULES.contains(finding.rule())
        || HARMLESS_NAMES.stream().anyMatch(pattern -> matches(pattern, finding.sourceName()));
  }

  /** Whether the list names the class or member that was found, or that member's class. */
  private static boolean isAllowedByPlan(Collection<String> allowed, Finding finding) {
    return allowed.stream()
        .anyMatch(name ->
            finding.sourceName().equals(name)
                || (finding.kind() == Finding.Kind.CLASS_OR_MEMBER
                    && finding.sourceName().startsWith(name + ".")));
  }

  private static boolean matches(String pattern, String name) {
    return pattern.endsWith(".*")
        ? (name + ".").startsWith(pattern.substring(0, pattern.length() - 1))
        : name.equals(pattern);
  }

  /**
   * All the findings for one rule. A single feature, such as Java serialization, involves many
   * classes and members but has one remedy, so it gets one message.
   *
   * @param first the finding that the message describes
   * @param others mentions the remaining findings, ready to be appended; empty if there are none
   */
  private record RuleViolation(Finding first, String others) {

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
}
