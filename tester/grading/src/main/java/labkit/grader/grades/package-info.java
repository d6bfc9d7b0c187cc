/**
 * Grading plans, scoring, and the files that the grader stores for each submission in {@code
 * OUT/ID}, its folder in the results. {@link labkit.grader} writes these files and {@code
 * labkit.course} reads them.
 *
 * <p>Start with {@link labkit.grader.grades.Plan}, which says what is graded and what it is worth,
 * and {@link labkit.grader.grades.Facts}, which are only ever added. Each {@link
 * labkit.grader.grades.StoredRun} goes into a {@link labkit.grader.grades.RunJournal}, from which
 * {@link labkit.grader.grades.Scorer} computes a {@link labkit.grader.grades.SubmissionResult}.
 * Read {@link labkit.grader.grades.FileFormat} before changing anything that is stored.
 */
@NullMarked
package labkit.grader.grades;

import org.jspecify.annotations.NullMarked;
