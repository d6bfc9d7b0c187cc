package labkit.runner;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import labkit.checker.CheckResult;
import labkit.checker.HistoryFile;
import labkit.checker.KvChecker;
import labkit.checker.KvInput;
import labkit.checker.KvOutput;
import labkit.checker.Operation;
import labkit.checker.OverlappingCalls;
import org.apache.commons.lang3.StringUtils;

/**
 * Checks a history from a file: {@code labkit.runner.CheckHistoryCommand history.jsonl}, see {@link
 * HistoryFile}.
 *
 * <p>Exit status: 0 linearizable; 1 not; 2 nothing to check because no operation returned, or the
 * file cannot be read.
 */
public final class CheckHistoryCommand {

  private static final int ILLEGAL = 1;
  private static final int UNKNOWN = 2;
  private static final int LONGEST_PROBLEM = 400;

  private final PrintStream out;
  private final PrintStream err;

  CheckHistoryCommand(PrintStream out, PrintStream err) {
    this.out = out;
    this.err = err;
  }

  public static void main(String... arguments) {
    Runtime.getRuntime().halt(run(arguments));
  }

  /** Returns the exit status. */
  public static int run(String... arguments) {
    Locale.setDefault(Locale.US);
    return new CheckHistoryCommand(System.out, System.err).status(arguments);
  }

  /** Checks the history in a file, prints the result, and returns the exit status. */
  int status(String... arguments) {
    if (arguments.length != 1 || arguments[0].isBlank()) {
      return unknown("no history file given; run make check HISTORY=file.jsonl");
    }
    Path file = Path.of(arguments[0]);
    if (!Files.isReadable(file) || Files.isDirectory(file)) {
      return unknown(file + ": the file does not exist or is not readable");
    }
    try {
      return check(HistoryFile.read(file));
    } catch (IOException e) {
      return unknown(file + ": " + e.getMessage());
    } catch (OutOfMemoryError _) {
      return unknown(file + ": the history is too large to fit in memory");
    } catch (RuntimeException | Error e) {
      // The checker has failed: the status must not say that the history is not linearizable.
      return unknown(file + ": the checker failed: " + e);
    }
  }

  private int check(List<Operation<KvInput, KvOutput>> history) {
    if (history.isEmpty()) {
      return unknown("the history is empty, so there is nothing to check");
    }
    OverlappingCalls.warning(history).ifPresent(warning -> err.println("warning: " + warning));
    if (history.stream().allMatch(Operation::isPending)) {
      return unknown(
          "no operation ever returned (operations: %d), so there is nothing to check"
              .formatted(history.size()));
    }
    return switch (new KvChecker().check(history)) {
      case CheckResult.Legal(int keys) -> {
        out.printf("history is linearizable (operations: %d, keys: %d)%n", history.size(), keys);
        yield 0;
      }
      case CheckResult.Illegal illegal -> {
        out.println("history is not linearizable");
        illegal.explanation().forEach(out::println);
        yield ILLEGAL;
      }
    };
  }

  private int unknown(String problem) {
    String line = problem.replaceAll("\\p{Cntrl}", "?");
    err.println(StringUtils.abbreviate(line, LONGEST_PROBLEM));
    return UNKNOWN;
  }
}
