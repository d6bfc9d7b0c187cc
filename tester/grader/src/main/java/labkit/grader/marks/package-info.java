/**
 * Grading plans, scoring, and the files that the grader stores for each submission in {@code
 * OUT/ID}, its folder in the results. {@link labkit.grader} writes these files and {@link
 * labkit.grader.reports} reads them.
 *
 * <p>Start with {@link labkit.grader.marks.Plan}, which says what is graded and what it is worth.
 * Each {@link labkit.grader.marks.CompletedRun} goes into a {@link labkit.grader.marks.RunJournal},
 * from which {@link labkit.grader.marks.Scorer} computes a {@link
 * labkit.grader.marks.SubmissionResult}. Read {@link labkit.grader.marks.FileFormat} before
 * changing anything that is stored.
 */
@NullMarked
package labkit.grader.marks;

import org.jspecify.annotations.NullMarked;
