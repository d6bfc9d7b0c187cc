package labkit.checker;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Says in words why the history of one key is not linearizable. The operations that it uses come
 * first, because they decide how many decimals its times need.
 */
final class Proof {

  final KeyViolationKind kind;
  final List<KeyOperation> operations;
  final List<String> lines = new ArrayList<>();
  private final HistoryFormatter formatter;

  /** Begins a proof that uses these operations; null stands for one that was not found. */
  Proof(KeyViolationKind kind, @Nullable KeyOperation... used) {
    this.kind = kind;
    operations = Arrays.stream(used).filter(Objects::nonNull).distinct().toList();
    formatter = HistoryFormatter.about(operations.stream().map(KeyOperation::operation).toList());
  }

  /** A proof of one sentence, which needs no times. */
  static Proof of(KeyViolationKind kind, String sentence, KeyOperation... used) {
    Proof proof = new Proof(kind, used);
    proof.lines.add(sentence);
    return proof.withOperations();
  }

  /** Adds a line for each operation, in the order of the calls. */
  Proof withOperations() {
    operations.stream()
        .sorted(Comparator.comparingLong(KeyOperation::call))
        .forEach(operation -> lines.add(line(operation)));
    return this;
  }

  /** The client and the times of an operation, its call and its answer. */
  String line(KeyOperation operation) {
    Operation<KvInput, KvOutput> whole = operation.operation();
    return formatter.line(whole, whole.input().describe(whole.output()));
  }

  /** When an operation was called. */
  String call(KeyOperation operation) {
    return formatter.call(operation.operation());
  }

  /** When an operation returned. */
  String end(KeyOperation operation) {
    return formatter.end(operation.operation());
  }
}
