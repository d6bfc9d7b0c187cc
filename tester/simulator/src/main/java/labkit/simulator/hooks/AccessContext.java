package labkit.simulator.hooks;

/** A thread and its held locks. Shared by the thread's memory accesses until those locks change. */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record AccessContext(ThreadDescriptor thread, Object[] locks) {}
