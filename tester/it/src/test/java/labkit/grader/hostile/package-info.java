/**
 * Submissions that try to earn undeserved points, learn the hidden seeds, or do damage. Each is
 * either an invalid archive or the reference solution with something added.
 *
 * <p>Start with {@link labkit.grader.hostile.HostileSubmission}. {@link
 * labkit.grader.hostile.Packages} targets the archive reader, {@link labkit.grader.hostile.Sources}
 * the compiler and verifier, and {@link labkit.grader.hostile.HostileRuns} the workers. {@link
 * labkit.grader.hostile.MixedClass} combines them.
 */
package labkit.grader.hostile;
