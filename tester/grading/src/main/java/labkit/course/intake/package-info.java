/**
 * Turns an export from a learning management system (LMS) into facts, and facts into submissions.
 *
 * <p>{@link labkit.course.intake.Batch} groups an export's uploads by student, the {@link
 * labkit.course.intake.Roster} finds each student's row, and {@link
 * labkit.course.intake.BatchReader} records a {@link labkit.course.intake.Delivery} there. {@link
 * labkit.course.intake.RowReader} works out which code counts.
 */
@NullMarked
package labkit.course.intake;

import org.jspecify.annotations.NullMarked;
