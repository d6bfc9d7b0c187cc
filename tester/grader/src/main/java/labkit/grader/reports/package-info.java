/**
 * Turns stored results into the class report, the students' feedback pages, CSV tables, and files
 * for hosted autograders and JUnit. It never runs a test or changes a grade.
 *
 * <p>Start with {@link labkit.grader.reports.ClassReport}, which renders {@link
 * labkit.grader.reports.FeedbackView} and {@link labkit.grader.reports.ClassView} as HTML. {@link
 * labkit.grader.reports.Exports} writes the files that other programs read, and {@link
 * labkit.grader.reports.AutograderPackager} packages the grader for a hosting service.
 *
 * <p>The commands in {@link labkit.grader} call this package.
 */
@NullMarked
package labkit.grader.reports;

import org.jspecify.annotations.NullMarked;
