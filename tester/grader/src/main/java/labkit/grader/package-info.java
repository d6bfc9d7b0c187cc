/**
 * The command line of the grader, which marks the submissions of a class by a plan. The key, seeds,
 * journals and marks are in this process, which never loads a class of a submission, so that no
 * submission can reach them.
 *
 * <p>Read first: {@link labkit.grader.GraderCommand}, and the class of each command; {@link
 * labkit.grader.Grading}, which grades with the threads of a {@link labkit.grader.WorkQueue};
 * {@link labkit.grader.SubmissionGrading}, one submission; {@link labkit.grader.OutFolder}, the
 * files.
 *
 * <p>{@link labkit.grader.SubmissionRunner} makes single runs in workers, which are processes in a
 * sandbox. Afterwards {@link labkit.grader.Auditor} repeats some tests with each server and each
 * clerk as a process of its own. This finds servers that share state instead of sending messages.
 *
 * <p>Called by {@code make grade} and {@code build/grade}; see docs/grading.md.
 */
@NullMarked
package labkit.grader;

import org.jspecify.annotations.NullMarked;
