package labkit.runner;

import static org.apache.commons.lang3.StringUtils.substringAfter;
import static org.apache.commons.lang3.StringUtils.substringBefore;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import labkit.engine.Program;
import labkit.engine.Reply;
import labkit.engine.ScriptedHost;
import labkit.execution.Failure;
import labkit.execution.TestMethod;
import labkit.sandbox.Sandbox;
import labkit.verdict.Task;
import labkit.workers.Jit;
import org.apache.commons.lang3.Validate;

/**
 * A scripted machine whose workers have the tests that a transcript describes, one rule to a line:
 *
 * <pre>
 * TestA: prints hello; takes 60; passes
 * TestA in seeds 2 7: fails no leader was elected
 * </pre>
 *
 * <p>The last rule that applies wins. A rule can start with {@code prints LINE} and {@code takes
 * SECONDS}. It ends with {@code passes}, {@code fails MESSAGE}, {@code panics MESSAGE}, {@code
 * disabled REASON}, {@code undecided REASON}, or {@code blocks} until the worker is killed.
 */
final class ScriptedTests extends ScriptedHost {

  static final String PACKAGE = "example";

  private static final Pattern RULE = Pattern.compile("(\\w+)(?: in seeds? ([\\d ]+))?: (.+)");

  /** An empty list of seeds stands for all of them. */
  private record Rule(String test, List<String> seeds, Reply reply) {

    boolean appliesTo(Task task) {
      return test.equals(task.test())
          && (seeds.isEmpty() || seeds.contains(Long.toString(task.seed())));
    }
  }

  private final Map<String, TestMethod> tests = new LinkedHashMap<>();
  private final List<Rule> rules = new ArrayList<>();

  void add(String line) {
    Matcher parts = RULE.matcher(line);
    Validate.isTrue(parts.matches(), "not a rule: %s", line);
    String test = parts.group(1);
    List<String> seeds =
        parts.group(2) == null ? List.of() : List.of(parts.group(2).split(" ", -1));
    Reply reply = parse(parts.group(3));
    rules.add(new Rule(test, seeds, reply));
    String disabledReason = reply instanceof Reply.IsSkipped(String why) ? why : null;
    tests.putIfAbsent(test, new TestMethod(PACKAGE, test, disabledReason));
  }

  private static Reply parse(String steps) {
    String step = substringBefore(steps, "; ");
    String rest = substringAfter(steps, "; ");
    String argument = substringAfter(step, " ");
    return switch (substringBefore(step, " ")) {
      case "prints" -> new Reply.Prints(argument, parse(rest));
      case "takes" -> new Reply.Takes(Duration.ofSeconds(Long.parseLong(argument)), parse(rest));
      case "passes" -> Reply.PASS;
      case "fails" -> Reply.failure(argument);
      case "panics" -> new Reply.Fails(Failure.of(Failure.Kind.PANIC, argument));
      case "disabled" -> new Reply.IsSkipped(argument);
      case "undecided" -> new Reply.IsUndecided(argument);
      case "blocks" -> new Reply.Blocks();
      default -> throw new IllegalArgumentException("not a step: '%s'".formatted(step));
    };
  }

  @Override
  public Process startWorker(Sandbox sandbox, Program program, Jit jit) {
    return startScripted(List.copyOf(tests.values()), (task, _) -> replyTo(task));
  }

  private Reply replyTo(Task task) {
    return rules.reversed().stream()
        .filter(rule -> rule.appliesTo(task))
        .map(Rule::reply)
        .findFirst()
        .orElse(Reply.PASS);
  }
}
