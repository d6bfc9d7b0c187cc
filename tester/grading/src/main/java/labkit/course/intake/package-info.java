/**
 * Divides an export from a learning management system (LMS) into submissions.
 *
 * <p>Start with {@link labkit.course.intake.BatchReader}. {@code SubmissionsFolder} lists the
 * uploads, {@link labkit.course.intake.Batch} groups them by student, and the {@link
 * labkit.course.intake.Roster} finds each student's row in existing results. {@code LabFilter} sets
 * aside the uploads for other labs, and {@link labkit.grader.submissions} reads the rest.
 */
@NullMarked
package labkit.course.intake;

import org.jspecify.annotations.NullMarked;
