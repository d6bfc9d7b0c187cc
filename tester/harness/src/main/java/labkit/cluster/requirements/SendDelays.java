package labkit.cluster.requirements;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import labkit.Requirement;

/**
 * How long one leader holds back from one follower the commands that it gets while it is idle. Any
 * request counts as sending the command, so a delay is never overestimated.
 */
final class SendDelays {

  /** The tolerance covers a slow clock. */
  private static final long LIMIT_NANOS =
      Duration.ofMillis(Requirement.PROMPT_SEND.amount()).toNanos() * 3 / 2;

  private static final int SAMPLES = 9;
  private static final long NOT_WAITING = -1;

  private final List<Long> delays = new ArrayList<>();
  private long sinceNanos = NOT_WAITING;

  /** While any request has no reply, the leader may wait for its next heartbeat. */
  private int unanswered;

  void onCommand(long nanos) {
    sinceNanos = nanos;
  }

  /** The leader may have been waiting for this reply. */
  void onReply(long nanos) {
    unanswered = Math.max(0, unanswered - 1);
    if (sinceNanos != NOT_WAITING) {
      sinceNanos = nanos;
    }
  }

  /** Returns the median of the latest delays, if there are enough and it is too long. */
  OptionalLong onSent(long nanos, Group group) {
    if (unanswered == 0 && sinceNanos != NOT_WAITING && sinceNanos > group.calmSinceNanos()) {
      delays.add(nanos - sinceNanos);
    }
    unanswered++;
    sinceNanos = NOT_WAITING;
    if (delays.size() < SAMPLES) {
      return OptionalLong.empty();
    }
    long median = delays.stream().sorted().toList().get(SAMPLES / 2);
    delays.clear();
    return median > LIMIT_NANOS + group.longestStallNanos()
        ? OptionalLong.of(median)
        : OptionalLong.empty();
  }
}
