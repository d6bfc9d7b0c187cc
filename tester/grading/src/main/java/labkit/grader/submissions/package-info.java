/**
 * Chooses the files that make up a {@link labkit.grader.submissions.Submission}, by the same rules
 * for a student's {@link labkit.grader.submissions.WorkingCopy} and for a class's uploads.
 *
 * <p>Start with {@link labkit.grader.submissions.ChosenFiles}. {@code SourceRoots} works out where
 * each file belongs, {@code FileSelection} picks its newest {@code Version} in the {@code
 * UploadHistory}, and the {@code Ledger} accounts for all the others.
 */
@NullMarked
package labkit.grader.submissions;

import org.jspecify.annotations.NullMarked;
