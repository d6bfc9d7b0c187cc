/**
 * A class's grades, for the reports, the gradebook and the check for copies. Start with {@link
 * labkit.course.results.Grades}.
 */
@NullMarked
package labkit.course.results;

import org.jspecify.annotations.NullMarked;
