/**
 * Parses the scripts with which users drive a cluster; see docs/students/script-reference.md.
 *
 * <p>Start with {@link labkit.script.Script}, a parsed script; {@link labkit.script.Action}, what a
 * line does; and {@link labkit.script.Syntax}, how a line is written. The actions are performed by
 * {@link labkit.cluster.raft} and by each lab's script test.
 */
@NullMarked
package labkit.script;

import org.jspecify.annotations.NullMarked;
