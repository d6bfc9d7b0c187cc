/**
 * Returns grades and feedback to a learning management system (LMS); see docs/instructors/lms.md.
 *
 * <p>{@code build/grade gradebook} calls {@link labkit.grader.gradebook.GradebookExport}. It reads
 * the instructor's {@link labkit.grader.gradebook.Sheet}, whose {@link
 * labkit.grader.gradebook.Layout} finds the students of each {@link
 * labkit.grader.gradebook.StoredSubmission}, by ID in the {@link
 * labkit.grader.gradebook.AuthorIndex} or by a number that the {@link
 * labkit.grader.gradebook.StudentNames} confirm. It then fills in the {@link
 * labkit.grader.gradebook.GradeColumn}, builds the {@link labkit.grader.gradebook.FeedbackZip}, and
 * lists everything that is left for a person in {@link labkit.grader.gradebook.Findings}.
 */
@NullMarked
package labkit.grader.gradebook;

import org.jspecify.annotations.NullMarked;
