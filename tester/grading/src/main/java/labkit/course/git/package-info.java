/**
 * Collects students' work from their repositories. {@link labkit.course.git.Collector} records what
 * each one holds, and {@link labkit.course.git.CommitChoice} works out which commit counts.
 */
@NullMarked
package labkit.course.git;

import org.jspecify.annotations.NullMarked;
