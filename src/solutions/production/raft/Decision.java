package raft;

/** How a read or a membership change ended. */
public sealed interface Decision {

  /** The log is committed through this index, which covers the change or is the read index. */
  record Committed(int index) implements Decision {}

  record Refused() implements Decision {}

  record NotLeader() implements Decision {}
}
