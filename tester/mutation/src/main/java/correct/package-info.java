/**
 * Correct solutions that differ from the reference. No test may fail them.
 *
 * <p>They are defined in the same format as the mutants in {@code mutants}. Start with {@link
 * correct.CorrectVariant#all}, which lists them. {@link correct.VariantTable} runs them on all
 * tests, and {@code CorrectVariantsTest} on a few.
 */
@NullMarked
package correct;

import org.jspecify.annotations.NullMarked;
