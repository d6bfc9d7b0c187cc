/**
 * Explains failures, and cannot change a verdict. It follows a stuck or slow operation through its
 * stages, and adds a few hints about what a correct run rarely does.
 *
 * <p>Start with {@link labkit.advice.Advisor}. While a test runs, {@code RaftProgress}, {@code
 * Operations} and {@code WaitingCalls} only take notes. After a failure, the classes named {@code
 * ...Stages} read those notes, and return the {@code Holdup}: the stage that was not completed.
 * {@code VisibleStages} is the fallback that reads no messages. {@code Findings} holds the
 * violations that only explain a failure. {@code Habits} has the notes for a run that passes.
 */
@NullMarked
package labkit.advice;

import org.jspecify.annotations.NullMarked;
