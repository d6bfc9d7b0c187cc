package labkit.mutation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import labkit.mutation.Claim.Verdict;
import labkit.mutation.FieldTrace.Write;
import labkit.mutation.LineTrace.Visit;
import org.jspecify.annotations.Nullable;

/**
 * Checks the remarks on suspect lines against a {@link FieldTrace} and a {@link LineTrace} of the
 * same run, which have probes of their own. It reads the printed text, because that is what a
 * student believes. It knows nothing of waits, and cannot tell apart two of a server's fields that
 * have the same name.
 */
public final class SecondWitness {
  private static final Pattern LEAD =
      Pattern.compile(
          "(?m)^\\S.*? \\((\\w+\\.java):(\\d+)\\).*\\n +(?:on (S\\d+) )?at ([\\d.]+) s: (.*)$");

  // In each of these, group 1 is a field's name, and group 2 an optional index.
  private static final String FIELD = "(\\w+)(?:\\[(\\d+)])?";
  private static final Pattern SET =
      Pattern.compile("^(?:the first wrong write: )?set " + FIELD + " to (?!an )([-\\w]+)");
  private static final Pattern READ =
      Pattern.compile(FIELD + " = ([-\\w]+) from (?:[^=]*? at ([\\d.]+) s)?");
  private static final Pattern LOWERED =
      Pattern.compile("lowered " + FIELD + " from (?=\\d+ to (-?\\d+))(\\d+)");
  private static final List<Pattern> CLAIMS = List.of(SET, READ, LOWERED);

  private static final Pattern CALLED = Pattern.compile("^(?:called|took) (\\w+)\\(");
  private static final Pattern CALLER = Pattern.compile("called from line (\\d+)");

  /** A report rounds to milliseconds, and a statement takes a moment. */
  static final long TOLERANCE_NANOS = 600_000;

  private static final int MAX_STATEMENT_LINES = 6;

  private record Remark(String file, int line, @Nullable String server, long nanos, String text) {

    boolean isAt(long otherNanos) {
      return Math.abs(otherNanos - nanos) <= TOLERANCE_NANOS;
    }

    boolean isNear(Visit visit) {
      return isAt(visit.nanos())
          && (server == null || server.equals("S" + visit.thread().server().orElse(-1)));
    }

    /** The visits of each thread that may have been the one. */
    Stream<Visit> executions(List<Visit> visits) {
      return visits.stream()
          .filter(it -> isNear(it) && it.file().equals(file) && it.isOn(line))
          .map(it -> it.thread().number())
          .distinct()
          .flatMap(thread -> new Statement(visits, file, line, thread, nanos).visits());
    }
  }

  private final List<Remark> remarks;

  public SecondWitness(List<String> suspectLines) {
    remarks =
        LEAD.matcher(String.join("\n", suspectLines))
            .results()
            .map(it ->
                new Remark(
                    it.group(1),
                    Integer.parseInt(it.group(2)),
                    it.group(3),
                    nanos(it.group(4)),
                    it.group(5)))
            .toList();
  }

  static long nanos(String seconds) {
    return Math.round(Double.parseDouble(seconds) * 1e9);
  }

  /** The fields whose history {@link #check} needs. */
  public Set<String> fields() {
    return remarks.stream()
        .flatMap(remark -> CLAIMS.stream().flatMap(it -> it.matcher(remark.text).results()))
        .map(it -> it.group(1))
        .collect(Collectors.toSet());
  }

  List<Long> times() {
    return remarks.stream().map(Remark::nanos).toList();
  }

  public List<Claim> check(List<Write> history, List<Visit> visits) {
    List<Claim> claims = new ArrayList<>();
    for (Remark remark : remarks) {
      int before = claims.size();
      claims.addAll(checkPath(remark, visits));
      for (Pattern pattern : CLAIMS) {
        for (Matcher claim = pattern.matcher(remark.text); claim.find(); ) {
          Testimony field = new Testimony(history, remark, claim.toMatchResult(), visits);
          Verdict verdict =
              field.changes.isEmpty() ? Verdict.UNCHECKED : Verdict.of(field.upholds(pattern));
          claims.add(new Claim(Claim.Check.SECOND_WITNESS, verdict, claim.group()));
        }
      }
      if (claims.size() == before) {
        claims.add(new Claim(Claim.Check.SECOND_WITNESS, Verdict.UNCHECKED, remark.text));
      }
    }
    return claims;
  }

  /**
   * Every remark also claims that its line ran there and then, which counts only if it is false.
   */
  private static List<Claim> checkPath(Remark remark, List<Visit> visits) {
    List<Visit> near = visits.stream().filter(remark::isNear).toList();
    List<Visit> own = remark.executions(visits).toList();
    Stream<Verdict> verdicts =
        own.isEmpty()
            ? Stream.of(Verdict.FALSE)
            : Stream.of(
                    found(CALLED, remark)
                        .map(name ->
                            Verdict.of(own.stream().anyMatch(it -> it.callee().equals(name)))),
                    // The call may have begun before the trace did.
                    found(CALLER, remark)
                        .map(line ->
                            near.stream()
                                    .filter(it -> it.isOn(Integer.parseInt(line)))
                                    .anyMatch(caller ->
                                        own.stream()
                                            .anyMatch(it ->
                                                it.thread().number() == caller.thread().number()
                                                    && it.method()
                                                        .contains("." + caller.callee() + "(")))
                                ? Verdict.UPHELD
                                : Verdict.UNCHECKED))
                .flatMap(it -> it);
    String text = "%s:%d: %s".formatted(remark.file, remark.line, remark.text);
    return verdicts.map(it -> new Claim(Claim.Check.SECOND_WITNESS, it, text)).toList();
  }

  private static Stream<String> found(Pattern claim, Remark remark) {
    return claim.matcher(remark.text).results().map(it -> it.group(1));
  }

  /** The history of the field that one claim is about. */
  private static final class Testimony {
    private final Remark remark;
    private final MatchResult claim;
    private final List<Write> changes;
    private final List<Visit> visits;

    Testimony(List<Write> history, Remark remark, MatchResult claim, List<Visit> visits) {
      this.visits = visits;
      this.remark = remark;
      this.claim = claim;
      changes =
          history.stream()
              .filter(it -> it.field().equals(claim.group(1)))
              .filter(it -> remark.server == null || remark.server.equals("S" + it.server()))
              .toList();
    }

    boolean upholds(Pattern kind) {
      if (kind.equals(READ)) {
        return hadValue(remark.nanos)
            && (claim.group(4) == null || hadValue(nanos(claim.group(4))));
      }
      if (kind.equals(LOWERED)) {
        return assignment()
            .map(changes::indexOf)
            .flatMap(position ->
                changes.subList(0, position).reversed().stream()
                    .filter(it -> it.object().equals(changes.get(position).object()))
                    .findFirst())
            .filter(it -> it.value().equals(claim.group(4)))
            .isPresent();
      }
      // Assigning a field the value that it already has shows only in the line's own trace.
      String assigned = Visit.assignmentTo(claim.group(2) == null ? claim.group(1) : Visit.ELEMENT);
      return assignment().isPresent()
          || (hadValue(remark.nanos)
              && remark.executions(visits).anyMatch(it -> it.callee().equals(assigned)));
    }

    private Optional<Write> assignment() {
      return around(remark.nanos)
          .filter(this::hasValue)
          .filter(it -> claim.group(2) == null || it.index() == Integer.parseInt(claim.group(2)))
          .filter(it ->
              IntStream.range(remark.line, remark.line + MAX_STATEMENT_LINES)
                  .anyMatch(line -> it.place().equals(remark.file + ":" + line)))
          .reduce((_, last) -> last);
    }

    private boolean hadValue(long nanos) {
      Map<List<Object>, Write> latest = new HashMap<>();
      changes.stream()
          .filter(it -> it.nanos() < nanos - TOLERANCE_NANOS)
          .forEach(it -> latest.put(it.object(), it));
      return Stream.concat(latest.values().stream(), around(nanos)).anyMatch(this::hasValue);
    }

    private boolean hasValue(Write change) {
      return claim.group(2) == null
          ? change.value().equals(claim.group(3))
          : Stream.of(change.value().replaceAll("[\\[\\]]", "").split(", "))
              .skip(Integer.parseInt(claim.group(2)))
              .limit(1)
              .anyMatch(claim.group(3)::equals);
    }

    private Stream<Write> around(long nanos) {
      return changes.stream().filter(it -> Math.abs(it.nanos() - nanos) <= TOLERANCE_NANOS);
    }
  }
}
