package labkit.monitors.facts;

/**
 * Something that the kit can read in only some designs' messages. Where it cannot, not having seen
 * a vote or an entry says nothing. See {@link ClusterFacts#canRead} and {@link Monitor#reading}.
 */
public enum MessagePart {
  /** What each RPC between servers is for. */
  PURPOSE,
  /** Every vote that a candidate receives. */
  VOTES,
  /** The entries in an AppendEntries, and where they belong. */
  ENTRIES
}
