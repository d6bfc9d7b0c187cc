package mutants;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import labkit.Lab;
import labkit.ProjectLayout;
import labkit.events.Headlines;
import labkit.events.ViolationKind;
import labkit.verdict.WorkerSetup.RaceDetection;

/**
 * The test that catches a mutant, and labels that rate how helpful its failure report is.
 *
 * @param seed the first seed that is known to catch the mutant
 * @param labelRules label the first lines that the report may have
 */
record Detector(Symptom symptom, Lab lab, String test, int seed, List<LabelRule> labelRules) {

  /** For solutions that are not mutants. */
  static final Detector NONE =
      new Detector(
          Symptom.FAILURE,
          new Lab(ProjectLayout.CURRENT, "", "", "", Set.of(), Set.of(), ""),
          "",
          0,
          List.of());

  /** How the test reveals the bug. */
  enum Symptom {
    /** The test fails. */
    FAILURE,
    /** The test passes with a warning. */
    WARNING,
    /** The test fails only with race detection. */
    RACE
  }

  /**
   * How much the report's first line tells a student, from best to worst. When in doubt, choose the
   * worse label. The catalog's entries are model-labeled.
   */
  enum Label {
    /**
     * The line names the violated invariant or the responsible code. It alone would lead a student
     * who knows the paper to the right method.
     */
    NAMES,
    /** The line describes a consequence, one step from the cause. */
    NEAR,
    /** The line is true, but points to the wrong place. */
    MISLEADS
  }

  /** Assigns a label to the first lines that the matcher accepts. */
  record LabelRule(Label label, Predicate<String> matcher) {

    private static final Pattern KINDS = Pattern.compile("[A-Z_]+( [A-Z_]+)*");

    /**
     * Parses a rule from the catalog. Constants of {@link ViolationKind}, separated by spaces,
     * match those violations however they are worded. Anything else is a regular expression, for
     * lines that no monitor reports.
     *
     * @throws IllegalArgumentException if a constant does not exist
     */
    static LabelRule parse(Label label, String value) {
      if (!KINDS.matcher(value).matches()) {
        return new LabelRule(label, Pattern.compile(value).asPredicate());
      }
      Set<ViolationKind> kinds = Headlines.kindsNamed(value);
      return new LabelRule(
          label, line -> Headlines.kindIn(line).filter(kinds::contains).isPresent());
    }
  }

  Detector {
    labelRules = List.copyOf(labelRules);
  }

  Detector with(LabelRule rule) {
    List<LabelRule> all = new ArrayList<>(labelRules);
    all.add(rule);
    return new Detector(symptom, lab, test, seed, all);
  }

  /** The label for a report's first line; empty if no rule matches. */
  Optional<Label> labelOf(String line) {
    return labelRules.stream()
        .filter(rule -> rule.matcher.test(line))
        .map(LabelRule::label)
        .findFirst();
  }

  /** The labels in the catalog's order. The first is for the report that a student would get. */
  List<Label> labels() {
    return labelRules.stream().map(LabelRule::label).toList();
  }

  boolean failsWithoutRaceDetection() {
    return symptom == Symptom.FAILURE && !test.isEmpty();
  }

  RaceDetection races() {
    return symptom == Symptom.RACE ? RaceDetection.ON : RaceDetection.OFF;
  }
}
