/**
 * The command line by its name in earlier releases: {@link runner.Main}. Run configurations of
 * editors name it.
 */
@NullMarked
package runner;

import org.jspecify.annotations.NullMarked;
