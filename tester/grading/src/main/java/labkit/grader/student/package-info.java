/**
 * A student's commands in a handout: {@code make grade} and {@code make lab4a}.
 *
 * <p>Start with {@code SelfGrading} and {@code HandIn}, which apply the grader's steps to a
 * student's own work. Only here does a run outlive an edit: {@code RunCache} files it under the
 * {@code CodeFingerprints} of its test, in the {@code GradingFolder}. {@code LikeliestFirst} orders
 * the runs, and {@code LiveReport} prints a failure as soon as no earlier run can fail.
 */
@NullMarked
package labkit.grader.student;

import org.jspecify.annotations.NullMarked;
