package labkit.runner;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import labkit.checker.CheckResult;
import labkit.checker.HistoryFile;
import labkit.checker.KvChecker;
import labkit.checker.KvInput;
import labkit.checker.KvOutput;
import labkit.checker.Operation;
import labkit.checker.OverlappingCalls;
import labkit.cluster.KvHistoryRecorder;
import labkit.events.Event;
import labkit.viewer.HistoryPage;
import labkit.viewer.RunFiles;
import org.apache.commons.lang3.StringUtils;

/**
 * {@code make check}: checks whether a {@link HistoryFile} is linearizable, and draws the proof if
 * it is not.
 *
 * <p>Exits with 0 if it is, with 1 if it is not, and with 2 if it cannot be checked, as when the
 * file is unreadable or no operation ever returned.
 */
public record CheckHistoryCommand(PrintStream out, PrintStream err) {

  private static final int EXIT_NOT_LINEARIZABLE = 1;
  private static final int EXIT_CANNOT_CHECK = 2;
  private static final int MAX_ERROR_LENGTH = 400;

  private static final int MAX_NAME_LENGTH = 80;

  private record Stamped(long stamp, double seconds, Event event) {}

  public static int run(String fileName) {
    Locale.setDefault(Locale.US);
    return new CheckHistoryCommand(System.out, System.err).checkFile(fileName);
  }

  int checkFile(String fileName) {
    if (fileName.isBlank()) {
      return reportCannotCheck("no history file given; run make check HISTORY=file.jsonl");
    }
    Path file = Path.of(fileName);
    if (!Files.isReadable(file) || Files.isDirectory(file)) {
      return reportCannotCheck(file + ": the file does not exist or is not readable");
    }
    try {
      return check(file, HistoryFile.read(file));
    } catch (IOException e) {
      return reportCannotCheck(file + ": " + e.getMessage());
    } catch (OutOfMemoryError _) {
      return reportCannotCheck(file + ": the history is too large to fit in memory");
    } catch (RuntimeException | Error e) {
      // The checker crashed, so the exit status must not claim a violation.
      return reportCannotCheck(file + ": the checker failed: " + e);
    }
  }

  private int check(Path file, List<Operation<KvInput, KvOutput>> history) {
    if (history.isEmpty()) {
      return reportCannotCheck("the history is empty, so there is nothing to check");
    }
    OverlappingCalls.warning(history).ifPresent(warning -> err.println("note: " + warning));
    if (history.stream().allMatch(Operation::isPending)) {
      return reportCannotCheck(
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
        draw(file, history, illegal);
        yield EXIT_NOT_LINEARIZABLE;
      }
    };
  }

  /** The verdict stands even if its picture cannot be written. */
  private void draw(
      Path file, List<Operation<KvInput, KvOutput>> history, CheckResult.Illegal illegal) {
    try {
      out.println("info: wrote history visualization to " + writePage(file, history, illegal));
    } catch (IOException | RuntimeException e) {
      err.println("note: could not write the history visualization: " + e);
    }
  }

  private int reportCannotCheck(String problem) {
    String line = problem.replaceAll("\\p{Cc}", "?");
    err.println(StringUtils.abbreviate(line, MAX_ERROR_LENGTH));
    return EXIT_CANNOT_CHECK;
  }

  /** Draws the operations of the proof. Returns the page, which is named after the file. */
  private static Path writePage(
      Path historyFile, List<Operation<KvInput, KvOutput>> history, CheckResult.Illegal illegal)
      throws IOException {
    List<Stamped> events = new ArrayList<>();
    for (Operation<KvInput, KvOutput> operation : history) {
      if (illegal.operations().contains(operation.id())) {
        addEvents(operation, events);
      }
    }
    // Operations with equal stamps overlap, so calls come first.
    events.sort(
        Comparator.comparingLong(Stamped::stamp)
            .thenComparing(it -> it.event instanceof Event.Returned));
    HistoryPage page = new HistoryPage();
    events.forEach(it -> page.add(it.seconds, it.event));

    String name = String.valueOf(historyFile.getFileName());
    String plainName = name.replaceFirst("\\.jsonl$", "").replaceAll("[^A-Za-z0-9_-]", "_");
    Path file =
        RunFiles.FOLDER.resolve(StringUtils.left(plainName, MAX_NAME_LENGTH) + "-proof.html");
    page.write(
        file,
        name,
        new Event.NotLinearizable(
            illegal.form(), illegal.explanation(), illegal.argument(), illegal.operations()));
    return file;
  }

  private static void addEvents(Operation<KvInput, KvOutput> operation, List<Stamped> events) {
    KvInput input = operation.input();
    Event call =
        new Event.Called(operation.client(), operation.id(), KvHistoryRecorder.requestOf(input));
    events.add(new Stamped(operation.call(), operation.callSeconds(), call));
    operation
        .returned()
        .ifPresent(end -> {
          Event result = KvHistoryRecorder.returnEvent(operation.id(), end.output());
          events.add(new Stamped(end.stamp(), end.seconds(), result));
        });
  }
}
