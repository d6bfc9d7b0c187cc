/**
 * Presents results: pages for the class and for each student, tables, and files for hosted
 * autograders and JUnit. It only reads result files.
 *
 * <p>Read first: {@link labkit.grader.reports.ClassReport}, which writes the pages from two
 * templates and {@link labkit.grader.reports.ClassView}; {@link labkit.grader.reports.Exports},
 * which writes all other files; {@link labkit.grader.reports.Autograders}, which writes the folder
 * to upload to a host.
 *
 * <p>Called by the commands of {@link labkit.grader}.
 */
@NullMarked
package labkit.grader.reports;

import org.jspecify.annotations.NullMarked;
