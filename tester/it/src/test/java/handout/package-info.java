/**
 * Tests the handout from a student's point of view, by building it and running commands in it.
 *
 * <p>Start with {@link handout.HandoutCopy}, which does both. {@link handout.HandoutTest} checks
 * the handout's contents, and {@link handout.SkeletonTest} the starter code. {@link
 * handout.DocumentsTest} checks each {@link handout.Transcript} in the students' documents, and
 * {@link handout.ManualTest} the manual's links and tables.
 */
@NullMarked
package handout;

import org.jspecify.annotations.NullMarked;
