/**
 * Reads the submissions of a class, and compiles and verifies each in a sandbox. Archives are read
 * in memory and within limits, never unpacked to the disk. Only plain source files are accepted,
 * with names that are safe for every shell and file system.
 *
 * <p>Read first: {@link labkit.grader.submissions.Submission}. It is read in four steps: {@code
 * ClassEntries} lists a class, {@code ClassReader} groups the entries by student and attempt,
 * {@code SubmissionContent} reads their sources, and {@code FileSelection} selects those that
 * count. Then {@link labkit.grader.submissions.SubmissionPreparation}, and {@link
 * labkit.grader.submissions.KitClasses}, the tests that all submissions are run with.
 *
 * <p>A {@link labkit.grader.submissions.Sandbox} isolates a submission while it is compiled and
 * run: from the machine, the network, the kit's files and other submissions. It limits memory,
 * processes, disk and time, and leaves nothing behind. {@link labkit.grader.marks.Isolation} has
 * the levels.
 *
 * <p>Called by {@link labkit.grader}.
 */
@NullMarked
package labkit.grader.submissions;

import org.jspecify.annotations.NullMarked;
