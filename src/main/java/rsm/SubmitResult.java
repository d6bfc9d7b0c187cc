package rsm;

/** The result of {@link RsmPeer#submit}. */
public sealed interface SubmitResult {

  /**
   * The operation was committed, and this replica has executed it.
   *
   * @param value the result of {@link StateMachine#doOp}
   */
  record Done(Object value) implements SubmitResult {}

  /**
   * This replica cannot provide a result, so the client should try another one. The possible
   * reasons are:
   *
   * <ul>
   *   <li>The replica is not the leader.
   *   <li>It appended the operation to its log, but lost leadership before executing it. The new
   *       leader may then commit a different operation at that index, or send a snapshot that
   *       covers it.
   *   <li>It has stopped, for example because it was killed.
   *   <li>The calling thread was interrupted while it waited. Its interrupt status stays set.
   * </ul>
   *
   * <p>The caller cannot tell these cases apart, so it must assume that the operation may have
   * committed, or may commit later.
   */
  record WrongLeader() implements SubmitResult {}
}
