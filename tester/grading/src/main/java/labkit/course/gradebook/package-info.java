/**
 * Returns grades and feedback to a learning management system (LMS); see docs/instructors/lms.md.
 *
 * <p>{@code build/grade gradebook} calls {@link labkit.course.gradebook.GradebookExport}. It reads
 * the instructor's {@link labkit.course.gradebook.Sheet}, whose {@link
 * labkit.course.gradebook.Layout} finds the students of each {@link
 * labkit.course.gradebook.StoredSubmission}, by ID in the {@link
 * labkit.course.gradebook.AuthorIndex} or by a number that the {@link
 * labkit.course.gradebook.StudentNames} confirm. It then fills in the {@link
 * labkit.course.gradebook.GradeColumn} wherever the {@link labkit.course.gradebook.SentGrades} show
 * that no grade from a person is in the way, packs each {@link
 * labkit.course.gradebook.FeedbackZip}, and lists everything that is left for a person in {@link
 * labkit.course.gradebook.GradebookFindings}.
 */
@NullMarked
package labkit.course.gradebook;

import org.jspecify.annotations.NullMarked;
