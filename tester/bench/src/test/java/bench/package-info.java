/**
 * The benchmarks behind {@code make bench} and docs/contributors/performance.md. Each has a target
 * in tester/tools/bench.mk. Those that need package-private access live in the packages that they
 * measure.
 *
 * <p>Start with {@link bench.Main}, which runs the JMH microbenchmarks {@link bench.RpcBenchmark}
 * and {@link bench.CodecBenchmark}, and then {@link bench.OperationBenchmark} on a whole cluster.
 * {@link bench.SimulationBenchmark} measures the simulator.
 */
@NullMarked
package bench;

import org.jspecify.annotations.NullMarked;
