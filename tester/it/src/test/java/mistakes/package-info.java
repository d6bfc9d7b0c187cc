/**
 * Mistakes that students make, made in copies of three solutions with different ways of using
 * threads: the tests must find them, and say what is wrong.
 *
 * <p>The text files describe them. Reading order: {@link mistakes.EditedSolution}, {@link
 * mistakes.Finder} (what finds its mistake), {@link mistakes.Change}; then {@link
 * mistakes.Catalogue}, which has all of them. {@link mistakes.TestProcess} runs tests on a
 * solution; {@link mistakes.Hunt} finds out how many seeds a mistake takes. {@link mistakes.LabRun}
 * shows what a student sees. {@link mistakes.Table} is called by {@code make mistakes}, and the
 * other programs with {@link mistakes.Options} by similar targets.
 */
@NullMarked
package mistakes;

import org.jspecify.annotations.NullMarked;
