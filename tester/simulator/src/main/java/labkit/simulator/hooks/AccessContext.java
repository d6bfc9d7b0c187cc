package labkit.simulator.hooks;

/** A thread and its locks. Accesses share one object until the locks change. */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record AccessContext(Actor actor, Object[] locks) {}
