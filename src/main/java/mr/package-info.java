/**
 * Lab 1: MapReduce, a coordinator that hands out tasks and workers that run them.
 *
 * <p>Reading order: {@link mr.Application}, {@link mr.KeyValue} and {@link mr.SharedFolder}, which
 * are given; {@link mr.JobCoordinator} and {@link mr.JobWorker} (the contracts); then {@link
 * mr.Coordinator} and {@link mr.Worker}.
 *
 * <p>The lab tests start the coordinator and the workers; with {@code PROCESS=1}, each is a
 * process.
 */
@NullMarked
package mr;

import org.jspecify.annotations.NullMarked;
