package labkit.checker;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The text that explains why one key's history is not linearizable. The constructor takes every
 * operation that the text will mention, because they determine how many decimals the times need.
 */
final class Proof {

  final KeyViolationKind kind;
  final List<KeyOperation> operations;
  final List<String> lines = new ArrayList<>();

  /** The sentences in {@link #lines}, without their layout and their operations. */
  final List<String> argument = new ArrayList<>();

  private final HistoryFormatter formatter;

  Proof(KeyViolationKind kind, @Nullable KeyOperation... mentioned) {
    this.kind = kind;
    operations = Arrays.stream(mentioned).filter(Objects::nonNull).distinct().toList();
    formatter =
        HistoryFormatter.forOperations(operations.stream().map(KeyOperation::operation).toList());
  }

  /** Creates a one-sentence proof, followed by its operations. */
  static Proof of(KeyViolationKind kind, String sentence, KeyOperation... mentioned) {
    Proof proof = new Proof(kind, mentioned);
    proof.say(sentence);
    return proof.appendOperations();
  }

  void say(String sentence) {
    say("", sentence, "");
  }

  void say(String indent, String sentence, String suffix) {
    argument.add(sentence);
    lines.add(indent + sentence + suffix);
  }

  /** Adds a line for each operation, in call order. */
  Proof appendOperations() {
    operations.stream()
        .sorted(Comparator.comparingLong(KeyOperation::callStamp))
        .forEach(operation -> lines.add(line(operation)));
    return this;
  }

  /** Formats an operation, without adding it to {@link #lines}. */
  String line(KeyOperation operation) {
    Operation<KvInput, KvOutput> original = operation.operation();
    return formatter.line(original, original.input().describe(original.output()));
  }

  String callTime(KeyOperation operation) {
    return formatter.callTime(operation.operation());
  }

  String returnTime(KeyOperation operation) {
    return formatter.returnTime(operation.operation());
  }
}
