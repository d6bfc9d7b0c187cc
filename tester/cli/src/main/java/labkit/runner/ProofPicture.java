package labkit.runner;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import labkit.checker.CheckResult;
import labkit.checker.KvInput;
import labkit.checker.KvOutput;
import labkit.checker.Operation;
import labkit.cluster.KvHistoryRecorder;
import labkit.events.Event;
import labkit.viewer.HistoryPage;
import labkit.viewer.RunFiles;
import org.apache.commons.lang3.StringUtils;

/** Draws the operations that prove a saved history non-linearizable, for {@code make check}. */
final class ProofPicture {

  private static final int MAX_NAME_LENGTH = 80;

  private record Stamped(long stamp, double seconds, Event event) {}

  private ProofPicture() {}

  /** Returns the page, which is named after the history's file. */
  static Path write(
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
