/** Keeps {@link runner.Main}, the runner's name in earlier releases, working. */
@NullMarked
package runner;

import org.jspecify.annotations.NullMarked;
