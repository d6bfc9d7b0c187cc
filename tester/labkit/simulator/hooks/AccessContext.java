package labkit.simulator.hooks;

import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/** A thread and its locks. Accesses share one object until the locks change. */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record AccessContext(Actor actor, Object[] locks) {}
