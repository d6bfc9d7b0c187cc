/**
 * What is graded, and what it is worth: the parts, tests, points and seeds that a teacher writes
 * down in {@code plan.json}; and everything that a grading stores about a submission: its runs
 * ({@code runs-*.jsonl}), the marks that are computed from them ({@code result.json}), and the
 * files beside these.
 *
 * <p>Read first: {@link labkit.grader.marks.Plan} and {@link labkit.grader.marks.PlanFile}, which
 * reads it and reports its errors; {@link labkit.grader.marks.TestList}, all tests with their
 * {@link labkit.Lab}; {@link labkit.grader.marks.DecidedRun}, a line of the journal; {@link
 * labkit.grader.marks.RunJournal}; {@link labkit.grader.marks.Marks}; {@link
 * labkit.grader.marks.SubmissionResult}; {@link labkit.grader.marks.JsonFile}, which reads and
 * writes all JSON files.
 *
 * <p>{@link labkit.grader} writes these files, {@link labkit.grader.reports} reads them.
 */
@NullMarked
package labkit.grader.marks;

import org.jspecify.annotations.NullMarked;
