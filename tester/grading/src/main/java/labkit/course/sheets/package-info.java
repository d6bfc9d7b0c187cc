/** Reads and writes CSV files as learning management systems and spreadsheets save them. */
@NullMarked
package labkit.course.sheets;

import org.jspecify.annotations.NullMarked;
