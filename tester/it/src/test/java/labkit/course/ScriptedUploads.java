package labkit.course;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import labkit.engine.Reply;
import labkit.files.FileTree;
import labkit.grader.ScriptedMachine;
import labkit.grader.ScriptedMachine.Run;
import org.apache.commons.lang3.StringUtils;

/** Uploads whose text says how a {@link ScriptedMachine} should answer their runs. */
final class ScriptedUploads {
  static final String CORRECT = "correct";
  static final String BUGGY = "buggy";

  private static final Instant DEADLINE = Instant.parse("2026-11-02T10:00:00Z");

  private ScriptedUploads() {}

  /** Adds a student's upload to a batch, some days after the deadline, and returns the batch. */
  static Path write(Path batch, String id, String quality, int daysLate) throws IOException {
    Path upload = batch.resolve(id);
    FileTime time = FileTime.from(DEADLINE.plus(Duration.ofDays(daysLate)));
    for (String name : List.of("raft", "rsm")) {
      String type = StringUtils.capitalize(name);
      Files.writeString(
          FileTree.withParents(upload.resolve(name).resolve(type + ".java")),
          "package %s; class %s {} // %s %s %d".formatted(name, type, id, quality, daysLate));
    }
    try (Stream<Path> paths = Files.walk(upload)) {
      for (Path path : paths.toList()) {
        Files.setLastModifiedTime(path, time);
      }
    }
    return batch;
  }

  /** Goes by the sources that are in the row now, as a real worker goes by the classes there. */
  static Reply reply(Run run) {
    if (run.submission().equals(ScriptedMachine.REFERENCE)) {
      return Reply.PASS;
    }
    try {
      Path source = run.classes().resolve("../../src/raft/Raft.java").normalize();
      return Files.notExists(source) || Files.readString(source).contains(BUGGY)
          ? Reply.failure("no leader")
          : Reply.PASS;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static ScriptedMachine newMachine() {
    ScriptedMachine machine = new ScriptedMachine();
    machine.replyWith(ScriptedUploads::reply);
    return machine;
  }
}
