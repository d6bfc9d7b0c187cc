package labkit.simulator.hooks;

/** A thread and the locks that it holds. Accesses share one instance until those locks change. */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record AccessContext(Actor actor, Object[] locks) {}
