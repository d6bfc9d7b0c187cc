/**
 * Solutions that are right and differ from the reference: no test may fail them.
 *
 * <p>The text files describe them, as those of package {@code mistakes} do. {@link
 * correct.CorrectVariants} lists them; {@code make correct-variants} runs them on all tests, {@link
 * correct.CorrectVariantsTest} on a few.
 */
@NullMarked
package correct;

import org.jspecify.annotations.NullMarked;
