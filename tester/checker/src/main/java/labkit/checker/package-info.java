/**
 * Checks linearizability: whether the replies that concurrent clients received could have come from
 * a single server executing one operation at a time. The harness calls it when a key/value test
 * ends, and {@code make check} runs it on a stored history.
 *
 * <p>Start with {@link labkit.checker.History}, which records operations, and {@link
 * labkit.checker.KvChecker}, which returns a {@link labkit.checker.CheckResult}. {@link
 * labkit.checker.VersionFacts} and {@link labkit.checker.CreationTimes} reach the verdict, and
 * {@link labkit.checker.KeyExplainer} explains it. docs/contributors/checker.md has the proof.
 *
 * <p>Other services are specified by a {@link labkit.checker.Model}. {@link
 * labkit.checker.ModelChecker} runs a {@link labkit.checker.ModelSearch} on each partition of the
 * history, and returns a {@link labkit.checker.ModelVerdict}.
 */
@NullMarked
package labkit.checker;

import org.jspecify.annotations.NullMarked;
