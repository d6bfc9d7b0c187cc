/**
 * Reads scripts, by which users drive a cluster: docs/scripts.md describes them.
 *
 * <p>Read first {@link labkit.script.Script}, the lines of a script; {@link labkit.script.Action},
 * what a line can say; {@link labkit.script.Syntax}, how it is written. This package knows no lab:
 * {@link labkit.cluster.raft} and the tests of the labs carry the actions out.
 */
@NullMarked
package labkit.script;

import org.jspecify.annotations.NullMarked;
