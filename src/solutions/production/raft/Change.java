package raft;

/** The ways to change the membership. Each affects one server, so majorities always overlap. */
public enum Change {
  ADD_LEARNER,
  PROMOTE,
  REMOVE
}
