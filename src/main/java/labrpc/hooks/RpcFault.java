package labrpc.hooks;

import java.time.Duration;

/**
 * A fault to inject into one RPC with {@link labrpc.TargetedFaults#plan}, even on a reliable
 * network. The course's tests do not use this.
 */
public record RpcFault(Kind kind, Duration time) {

  /** The kinds of fault. */
  public enum Kind {
    NONE,
    /** The request is lost. */
    LOSES_REQUEST,
    /** The request arrives and is executed, but the reply is lost. */
    LOSES_REPLY,
    /**
     * The reply is delayed by {@code time}, and arrives even if its server crashes in the meantime.
     */
    HOLDS_REPLY
  }

  /** Leaves the RPC alone. */
  public static final RpcFault NONE = new RpcFault(Kind.NONE);

  /** Creates a fault that has no duration. */
  public RpcFault(Kind kind) {
    this(kind, Duration.ZERO);
  }

  /** How long this fault delays the reply. */
  public int heldMs() {
    return kind == Kind.HOLDS_REPLY ? (int) time.toMillis() : 0;
  }
}
