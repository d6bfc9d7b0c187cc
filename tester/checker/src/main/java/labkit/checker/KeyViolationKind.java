package labkit.checker;

import java.util.Optional;
import java.util.Set;

/**
 * The ways in which one key's history can violate linearizability. A label that ends in a question
 * mark is only a likely diagnosis.
 */
enum KeyViolationKind {
  IMPOSSIBLE_ANSWER("impossible answer", ""),
  TWO_VALUES(
      "two values for one version",
      "replicas applied different operations, or the same operations in a different order"),
  WRONG_VALUE("wrong value", TWO_VALUES.commonCause),
  LOST_UPDATE(
      "lost update",
      "a leader replied before a majority had the entry, or a committed entry was deleted"),
  VALUE_FROM_NOWHERE("value from nowhere", ""),
  VERSION_FROM_NOWHERE("version from nowhere", ""),
  EXECUTED_TWICE("executed twice?", "the version is not checked when the entry is applied"),
  FAILED_PUT_TOOK_EFFECT(
      "failed Put took effect?",
      "the clerk returns ErrVersion instead of ErrMaybe for a retried Put"),
  STALE_READ(
      "stale read", "a server serves a Get from its local state instead of going through the log"),
  STALE_READ_OR_SPURIOUS_ERR_VERSION("stale read, or spurious ErrVersion", ""),
  STALE_READ_OR_SPURIOUS_ERR_MAYBE(
      "stale read, or spurious ErrMaybe",
      "the clerk returns ErrMaybe when it receives no reply, instead of retrying"),
  VERSION_WENT_BACKWARDS("version went backwards", STALE_READ.commonCause),
  READ_FROM_THE_FUTURE("read from the future", ""),
  WRITES_OUT_OF_ORDER("writes out of order", "a reply was delivered to the wrong caller"),
  NO_KEY_AFTER_CREATION(
      "ErrNoKey after creation", "a snapshot or a restart loses keys, or a read is stale"),
  ERR_VERSION_WITHOUT_KEY("ErrVersion without the key", ""),
  SPURIOUS_ERR_VERSION(
      "spurious ErrVersion", "a Put was retried after it had already been executed"),
  SPURIOUS_ERR_MAYBE("spurious ErrMaybe", STALE_READ_OR_SPURIOUS_ERR_MAYBE.commonCause),
  CONTRADICTION("contradictory replies", "");

  private final String label;
  private final String commonCause;

  KeyViolationKind(String label, String commonCause) {
    this.label = label;
    this.commonCause = commonCause;
  }

  String label() {
    return label;
  }

  /**
   * The bug that usually causes this violation; empty if no single bug stands out. For the kinds
   * that lost data can explain, it depends on whether the run had crashes, lost messages or
   * restored snapshots, if that is known.
   */
  String commonCause(Optional<Set<RunCondition>> knownConditions) {
    if (knownConditions.isEmpty()) {
      return commonCause;
    }
    Set<RunCondition> conditions = knownConditions.get();
    boolean mayBeDataLoss =
        this == LOST_UPDATE || this == NO_KEY_AFTER_CREATION || this == VERSION_WENT_BACKWARDS;
    if (!mayBeDataLoss) {
      return this == STALE_READ ? causeBesidesDataLoss(conditions) : commonCause;
    }
    boolean canLoseEntries =
        conditions.contains(RunCondition.CRASHES)
            || conditions.contains(RunCondition.LOST_MESSAGES);
    String cause =
        canLoseEntries && this == LOST_UPDATE ? commonCause : causeBesidesDataLoss(conditions);
    return conditions.contains(RunCondition.SNAPSHOTS_RESTORED)
        ? "a snapshot or a restart lost earlier Puts; or " + cause
        : cause;
  }

  private String causeBesidesDataLoss(Set<RunCondition> conditions) {
    if (this == LOST_UPDATE) {
      return "a server replies before executing the operation, or with another operation's result";
    }
    if (conditions.contains(RunCondition.SEVERAL_GROUPS)) {
      return "a group serves a Get for a shard that is frozen or has moved, or bypasses its log";
    }
    return conditions.contains(RunCondition.UNLOGGED_READS)
        ? "a server serves a Get without making sure that its state is up to date"
        : STALE_READ.commonCause;
  }
}
