/**
 * Grades a class, for {@code make grade} in a checkout and {@code build/grade}; see
 * docs/instructors/grading.md. This process holds the secret seeds and the key that they derive
 * from, the journals of finished runs, and the grades, and never loads a submission's classes, so
 * no submission can reach them. Students do not get this module.
 *
 * <p>Start with {@link labkit.course.GraderCommand}, which lists the commands. {@link
 * labkit.course.Grading} schedules a {@link labkit.grader.SubmissionGrader} per submission, and
 * {@link labkit.course.ClassOutputs} writes the tables and pages. {@link labkit.course.EditGuard}
 * keeps commands from replacing an instructor's edits.
 */
@NullMarked
package labkit.course;

import org.jspecify.annotations.NullMarked;
