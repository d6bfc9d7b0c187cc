/**
 * The versions of the grading rules, which keep the verdicts of an earlier plan.
 *
 * <p>Start with {@link labkit.rules.Rules} and {@link labkit.rules.RuleChange}. {@link
 * labkit.rules.EarlierFiles} undoes later changes to the labs' tests.
 */
@NullMarked
package labkit.rules;

import org.jspecify.annotations.NullMarked;
