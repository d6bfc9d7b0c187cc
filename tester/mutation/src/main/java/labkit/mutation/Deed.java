package labkit.mutation;

import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import labkit.explain.code.Lead;
import labkit.mutation.LineTrace.Visit;

/**
 * Something that a report says a line does, as it would appear in a {@link LineTrace}.
 *
 * @param callees a regular expression for {@link Visit#callee}
 */
record Deed(String callees) implements Predicate<Visit> {

  static final Deed TEST = new Deed(Visit.TEST);
  static final Deed WAIT = new Deed("(?i).*(wait|park).*");
  static final Deed LOCK = new Deed("(?i).*(lock|wait|monitor).*");

  /** The calls by which a line can change a collection or an array. */
  private static final String MUTATORS = "(add|remove|clear|put|set|fill|increment).*";

  @Override
  public boolean test(Visit visit) {
    return visit.callee().matches(callees);
  }

  /** The test, the write, the call or the return that the line itself is said to have made. */
  static Optional<Deed> statedBy(Lead lead) {
    return find(lead, "\\bthis test\\b|: tested \\w+ here|its last test here", _ -> Visit.TEST)
        .or(() -> find(lead, ": (?:set|changed) (?:the|an) ", _ -> Visit.assignmentTo(".*")))
        .or(() ->
            find(
                lead,
                ": (?:set|changed|lowered) (\\w+)(\\[)?",
                it -> assignment(it.group(2) == null ? it.group(1) : Visit.ELEMENT)))
        .or(() -> find(lead, ": called (\\w+)\\(", it -> it.group(1)))
        .or(() -> find(lead, " ended here", _ -> Visit.RETURN));
  }

  /** How the line, or the one that it has supplied, is said to have passed something on. */
  static Optional<Deed> outputOf(Lead lead) {
    return find(
        lead,
        "(?::|, which line [^;]*?) (sent|saved|delivered|returned|called)\\b",
        it ->
            switch (it.group(1)) {
              case "sent" -> "call.*";
              case "saved" -> "save.*|append.*";
              case "delivered" -> "send";
              case "called" -> "snapshot";
              default -> Visit.RETURN;
            });
  }

  /** What a line that did not run would have done. */
  static Optional<Deed> omittedBy(Lead lead) {
    return find(lead, "(?:which|line) calls (\\w+)\\(", it -> it.group(1))
        .or(() ->
            find(
                lead,
                "(?:which|line) changes (\\w+)",
                it ->
                    String.join(
                        "|", assignment(it.group(1)), assignment(Visit.ELEMENT), MUTATORS)));
  }

  private static String assignment(String field) {
    return Pattern.quote(Visit.assignmentTo(field));
  }

  private static Optional<Deed> find(
      Lead lead, String words, Function<MatchResult, String> toCallees) {
    return Pattern.compile(words)
        .matcher(lead.fact())
        .results()
        .findFirst()
        .map(toCallees)
        .map(Deed::new);
  }
}
