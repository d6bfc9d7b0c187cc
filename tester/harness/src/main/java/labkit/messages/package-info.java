/**
 * Reads a solution's messages and commands, whatever it has named them. Start with {@link
 * labkit.messages.RaftMessage}. The monitors, the harness and the reports all call it.
 */
@NullMarked
package labkit.messages;

import org.jspecify.annotations.NullMarked;
