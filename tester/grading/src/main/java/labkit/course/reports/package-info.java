/**
 * Turns stored results into the class report, the students' feedback pages, CSV tables, and files
 * for hosted autograders and JUnit. It never runs a test or changes a grade.
 *
 * <p>Start with {@link labkit.course.reports.ClassReport}, which renders {@link
 * labkit.course.reports.FeedbackView} and {@link labkit.course.reports.ClassView} as HTML. {@link
 * labkit.course.reports.Exports} writes the files that other programs read, and {@link
 * labkit.course.reports.AutograderPackager} packages the grader for a hosting service.
 *
 * <p>The commands in {@link labkit.course} call this package.
 */
@NullMarked
package labkit.course.reports;

import org.jspecify.annotations.NullMarked;
