/**
 * Divides an export from a learning management system (LMS) into submissions.
 *
 * <p>Start with {@link labkit.course.intake.BatchReader}. {@code SubmissionsFolder} lists the
 * uploads, {@link labkit.course.intake.Batch} groups them by student, and the {@link
 * labkit.course.intake.Roster} finds each student's row in existing results. {@link
 * labkit.grader.submissions} then reads each student's uploads.
 */
@NullMarked
package labkit.course.intake;

import org.jspecify.annotations.NullMarked;
