package labkit;

import static org.junit.jupiter.api.extension.ConditionEvaluationResult.disabled;
import static org.junit.jupiter.api.extension.ConditionEvaluationResult.enabled;

import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;

/** Skips the cases of a {@link Sampled} test that belong to another suite. */
final class SamplingCondition implements ExecutionCondition {

  /** The configuration parameter that says which cases run: "all", "sample" or "rest". */
  static final String CASES = "labkit.cases";

  /** The configuration parameter that chooses the sample. Make sets it to the commit's hash. */
  static final String SEED = "labkit.sample";

  /** The configuration parameter that chooses a share of the rest. If it is empty, all run. */
  static final String WEEK = "labkit.week";

  @Override
  public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
    ExtensionContext parent = context.getParent().orElseThrow();
    boolean isCase = parent.getTestMethod().isPresent();
    String cases = context.getConfigurationParameter(CASES).orElse("all");
    if (!isCase || cases.equals("all")) {
      return enabled("not sampling");
    }
    String seed = context.getConfigurationParameter(SEED).orElse("");
    Sample sample =
        parent
            .getStore(Namespace.create(Sampled.class))
            .getOrComputeIfAbsent(
                context.getRequiredTestMethod().getAnnotation(Sampled.class),
                sampled -> new Sample(sampled.value(), sampled.oneIn(), seed),
                Sample.class);
    boolean isInSample = sample.offer(context.getDisplayName());
    if (isInSample != cases.equals("sample")) {
      return disabled(isInSample ? "left to CI" : "left to the weekly suite");
    }
    String week = context.getConfigurationParameter(WEEK).orElse("");
    return isInSample || week.isEmpty() || sample.isDueIn(Long.parseLong(week))
        ? enabled("in this suite")
        : disabled("left to another week");
  }
}
