package labkit.checker;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import labkit.checker.KvInput.Get;
import labkit.checker.KvInput.Put;
import labkit.checker.KvOutput.Found;
import labkit.checker.KvOutput.Maybe;
import labkit.checker.KvOutput.NoKey;
import labkit.checker.KvOutput.Stored;
import labkit.checker.KvOutput.WrongVersion;

/**
 * Parses single-key histories such as {@code 1 0-20 put a 0 OK; 2 30-40 get a 1; 3 35- put b 1}.
 * Each operation has a client, its call and return times in milliseconds, the request and the
 * reply. The last one in this example is pending.
 */
final class KvHistory {

  private KvHistory() {}

  static List<Operation<KvInput, KvOutput>> of(String text) {
    List<Operation<KvInput, KvOutput>> operations = new ArrayList<>();
    for (String line : text.split("; *", -1)) {
      List<String> words = List.of(line.strip().split(" +", -1));
      boolean isPut = words.get(2).equals("put");
      KvInput input = isPut ? new Put("k", words.get(3), version(words.get(4))) : new Get("k");
      List<String> reply = words.subList(isPut ? 5 : 3, words.size());
      String[] times = words.get(1).split("-", -1);
      long call = Long.parseLong(times[0]);
      operations.add(
          new Operation<>(
              operations.size(),
              Integer.parseInt(words.getFirst()),
              input,
              call,
              call / 1e3,
              times[1].isEmpty()
                  ? Optional.empty()
                  : returned(output(reply), Long.parseLong(times[1]))));
    }
    return operations;
  }

  private static long version(String text) {
    return text.equals("max") ? Long.MAX_VALUE : Long.parseLong(text);
  }

  private static KvOutput output(List<String> reply) {
    return switch (reply.getFirst()) {
      case "OK" -> new Stored();
      case "ErrNoKey" -> new NoKey();
      case "ErrVersion" -> new WrongVersion();
      case "ErrMaybe" -> new Maybe();
      default -> new Found(reply.getFirst(), version(reply.get(1)));
    };
  }

  static Optional<Operation.Return<KvOutput>> returned(KvOutput output, long end) {
    return Optional.of(new Operation.Return<>(output, end, end / 1e3));
  }
}
