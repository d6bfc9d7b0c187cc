/**
 * Hints explain a failure, and cannot change a verdict. They follow a stuck or slow operation
 * through its stages, and point out what a correct run rarely does.
 *
 * <p>Start with {@link labkit.hints.RunHints}. While a test runs, {@code RaftProgress}, {@code
 * Operations} and {@code WaitingCalls} only take notes. After a failure, the classes named {@code
 * ...Stages} read those notes, and return the {@code Holdup}: the stage that was not completed.
 * {@code VisibleStages} is the fallback that reads no messages. {@code HintLog} holds the hints
 * that were found along the way. {@code BasicHints} has the few that even a sweep's runs get.
 */
@NullMarked
package labkit.hints;

import org.jspecify.annotations.NullMarked;
