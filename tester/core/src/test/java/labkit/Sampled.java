package labkit;

import static org.junit.jupiter.api.extension.ConditionEvaluationResult.disabled;
import static org.junit.jupiter.api.extension.ConditionEvaluationResult.enabled;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;

/**
 * A parameterized test whose cases are slow and take the same path through the kit. The long suite
 * runs a sample of them, and the soak suite runs the rest.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@Tag("long")
@Tag("sampled")
@ExtendWith(Sampled.Condition.class)
public @interface Sampled {

  /** A regular expression that is found in the display name of each case in the sample. */
  String value();

  /** Skips some cases if the build has set this configuration parameter to "sample" or "rest". */
  final class Condition implements ExecutionCondition {

    static final String PARAMETER = "labkit.cases";

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
      ExtensionContext parent = context.getParent().orElseThrow();
      boolean isCase = parent.getTestMethod().isPresent();
      String cases = context.getConfigurationParameter(PARAMETER).orElse("all");
      if (!isCase || cases.equals("all")) {
        return enabled("not sampling");
      }
      String regex = context.getRequiredTestMethod().getAnnotation(Sampled.class).value();
      Sample sample =
          parent
              .getStore(Namespace.create(Sampled.class))
              .getOrComputeIfAbsent(regex, Sample::new, Sample.class);
      boolean isInSample = sample.offer(context.getDisplayName());
      return isInSample == cases.equals("sample")
          ? enabled("in this suite")
          : disabled(isInSample ? "left to the long suite" : "left to the soak suite");
    }

    /** Fails the test if no case was chosen, as would happen after a case is renamed. */
    private static final class Sample implements AutoCloseable {
      private final Pattern pattern;
      private boolean isEmpty = true;

      Sample(String regex) {
        pattern = Pattern.compile(regex);
      }

      boolean offer(String name) {
        boolean isChosen = pattern.matcher(name).find();
        isEmpty &= !isChosen;
        return isChosen;
      }

      @Override
      public void close() {
        if (isEmpty) {
          throw new AssertionError("no case matches @Sampled(\"%s\")".formatted(pattern));
        }
      }
    }
  }
}
