/**
 * A whole class's stored results, for the reports, the gradebook and the check for copies. Start
 * with {@link labkit.course.results.ClassResults}.
 */
@NullMarked
package labkit.course.results;

import org.jspecify.annotations.NullMarked;
