package labkit.explain.code;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the lines that could end a wait, from the solution's code alone. */
final class Waits {
  /**
   * Calls that block, and the calls that release them, each as a class and a method.
   *
   * @param isInLoop whether the caller tests a condition of its own
   */
  private record Kind(Pattern waits, Pattern releases, boolean isInLoop) {
    static Kind of(String waits, String releases) {
      return new Kind(Pattern.compile(waits), Pattern.compile(releases), false);
    }

    Kind inLoop() {
      return new Kind(waits, releases, true);
    }
  }

  private static final List<Kind> KINDS =
      List.of(
          Kind.of("\\.wait$", "\\.notify(All)?$").inLoop(),
          Kind.of("Condition\\.await", "Condition\\.signal").inLoop(),
          Kind.of("(Thread|TimeUnit)\\.sleep|LockSupport\\.park", "LockSupport\\.unpark").inLoop(),
          Kind.of("Latch\\.await", "Latch\\.countDown"),
          Kind.of("Semaphore\\.(tryA|a)cquire", "Semaphore\\.release"),
          Kind.of("Future\\.(get|join)$", "Future\\.(complete|cancel)"),
          Kind.of("concurrent/.*(Queue|Deque)\\.(take|poll)", "(Queue|Deque)\\.(put|offer|add)"),
          Kind.of("Channel\\.receive", "Channel\\.(send|close)"),
          Kind.of("Channel\\.send", "Channel\\.(receive|close)"));

  private record Call(Site site, Expression expression, String name) {}

  private final Program program;

  /** Those that leave the solution and may block or release. */
  private final List<Call> calls = new ArrayList<>();

  Waits(Program program) {
    this.program = program;
    for (Site site : program.sites) {
      site.expressions.stream()
          .filter(it -> it.kind == Expression.Kind.CALL)
          .filter(it ->
              it.owner.matches(
                  "java/(lang/(Object|Thread)|util/(conc|Queue|Deque)).*|raft/ApplyChannel"))
          .forEach(it -> calls.add(new Call(site, it, it.owner + "." + it.name)));
    }
  }

  /** The sites that wake it, and then those that change its condition; empty if it never waits. */
  Optional<List<Site>> endersOf(Site site) {
    for (Call wait : calls) {
      for (Kind kind : wait.site.equals(site) ? KINDS : List.<Kind>of()) {
        if (kind.waits.matcher(wait.name).find()) {
          Stream<Site> releases =
              calls.stream()
                  .filter(it -> kind.releases.matcher(it.name).find() && mayShareReceiver(wait, it))
                  .map(Call::site);
          Stream<Site> changes = kind.isInLoop ? changesToCondition(site) : Stream.empty();
          return Optional.of(Stream.concat(releases, changes).distinct().toList());
        }
      }
    }
    return Optional.empty();
  }

  /** False for two fields of one class, and for the monitors of two classes. */
  private static boolean mayShareReceiver(Call first, Call second) {
    if (!first.expression.hasReceiver() || !second.expression.hasReceiver()) {
      return true;
    }
    Expression one = first.expression.operands.getFirst();
    Expression other = second.expression.operands.getFirst();
    return first.site.method.owner.equals(second.site.method.owner)
        ? one.variable == null || other.variable == null || one.variable.equals(other.variable)
        : !one.text.equals("this") || !other.text.equals("this");
  }

  /** The writes to the fields that the innermost loop tests before it waits again. */
  private Stream<Site> changesToCondition(Site wait) {
    int start =
        wait.method.sites.stream()
            .filter(it -> it.index <= wait.index && wait.number <= it.loopEnd())
            .mapToInt(it -> it.index)
            .max()
            .orElse(Integer.MAX_VALUE);
    List<Site> tests = new ArrayList<>(List.of(wait));
    for (int i = 0; i < tests.size(); i++) {
      tests.get(i).guards.stream()
          .map(Site.Edge::from)
          .filter(it -> it.index >= start && it.number <= wait.method.sites.get(start).loopEnd())
          .filter(it -> !tests.contains(it))
          .forEach(tests::add);
    }
    List<Variable> tested =
        tests.stream()
            .filter(Site::isBranch)
            .flatMap(it ->
                Stream.concat(Stream.of(it), it.callees.stream().flatMap(m -> m.sites.stream())))
            .flatMap(it -> it.expressions.stream())
            .filter(it -> !it.isAssignment())
            .flatMap(it -> Stream.ofNullable(it.variable))
            .toList();
    return program.sites.stream()
        .filter(it -> !it.method.isConstructor() && it.effects.stream().anyMatch(tested::contains));
  }
}
