/**
 * Submissions that try to earn undeserved points, learn the hidden seeds, or do damage. Each is
 * either an invalid archive or the reference solution with something added.
 *
 * <p>Start with {@link labkit.grader.hostile.HostileSubmission}, which collects three lists:
 * hostile archives target the archive reader, hostile sources the compiler and verifier, and
 * hostile runs the workers. {@link labkit.grader.hostile.MixedClassTest} mixes them with ordinary
 * submissions.
 */
package labkit.grader.hostile;
