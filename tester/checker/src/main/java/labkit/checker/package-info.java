/**
 * Checks linearizability: whether the answers of concurrent clients could come from one server that
 * executes one operation at a time. docs/internals/checker.md has the proof.
 *
 * <p>Read first: {@link labkit.checker.History} (what was observed), {@link
 * labkit.checker.KvChecker} with its {@link labkit.checker.CheckResult}, {@link
 * labkit.checker.VersionFacts} and {@link labkit.checker.CreationTimes} (decide), {@link
 * labkit.checker.KeyExplainer} (explains), {@link labkit.checker.HistoryFile}. Called when a
 * key/value test ends, and by {@code make check}.
 */
@NullMarked
package labkit.checker;

import org.jspecify.annotations.NullMarked;
