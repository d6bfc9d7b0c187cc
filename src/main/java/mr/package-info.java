/**
 * Lab 1, MapReduce: a coordinator that assigns tasks, and workers that run them.
 *
 * <p>Reading order: the provided types {@link mr.Application}, {@link mr.KeyValue} and {@link
 * mr.SharedFolder}; the contracts {@link mr.JobCoordinator} and {@link mr.JobWorker}; then {@link
 * mr.Coordinator} and {@link mr.Worker}.
 *
 * <p>The lab tests start the coordinator and the workers. With {@code PROCESS=1}, each one runs in
 * its own process.
 */
@NullMarked
package mr;

import org.jspecify.annotations.NullMarked;
