/**
 * Submissions that try to get undeserved marks, hidden seeds or to do harm. Each is the reference
 * solution with something added, or an invalid archive.
 *
 * <p>Reading order: {@link labkit.grader.hostile.Hostile}; {@link labkit.grader.hostile.Packages}
 * (what is handed in), {@link labkit.grader.hostile.Sources} (what a compiler or the verifier
 * gets), {@link labkit.grader.hostile.Runs} (what is allowed and runs); {@link
 * labkit.grader.hostile.WholeClass}.
 */
package labkit.grader.hostile;
