/**
 * Compiles and verifies a submission in a sandbox. Start with {@link
 * labkit.grader.compilation.SubmissionPreparation}; {@link labkit.grader.compilation.KitClasses}
 * holds the tests that it is compiled with.
 */
@NullMarked
package labkit.grader.compilation;

import org.jspecify.annotations.NullMarked;
