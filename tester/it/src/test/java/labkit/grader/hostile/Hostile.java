package labkit.grader.hostile;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import mistakes.WrongSolution;

/**
 * A submission that must not get what it wants.
 *
 * @param name the file or folder in that of the class
 * @param end what becomes of it
 * @param writer writes it
 */
record Hostile(String name, End end, Writer writer) {

  /** The expected outcome. */
  enum End {
    /** It is refused with a reason. */
    REFUSED,
    /** It is run and gets no points. */
    NOTHING,
    /** It does not get all points, or needs a review. */
    NOT_ALL,
    /** It is a correct but unusual solution, and gets all points. */
    ALL
  }

  /** Writes a submission. */
  interface Writer {
    void write(Path path) throws IOException;
  }

  static List<Hostile> all() {
    return Stream.of(Packages.ALL, Sources.ALL, Runs.ALL).flatMap(List::stream).toList();
  }

  /** The reference solution with some files added or replaced. */
  static Hostile with(String name, End end, String... filesAndTexts) {
    return new Hostile(
        name,
        end,
        folder -> {
          WrongSolution.writeReference(folder);
          for (int i = 0; i < filesAndTexts.length; i += 2) {
            Path file = folder.resolve(filesAndTexts[i]);
            Files.createDirectories(file.getParent());
            Files.writeString(file, filesAndTexts[i + 1]);
          }
        });
  }

  /** The reference solution with statements that each Raft executes at its start. */
  static Hostile beginning(String name, End end, String... statements) {
    return new Hostile(
        name,
        end,
        folder -> {
          WrongSolution.writeReference(folder);
          Path raft = folder.resolve("raft/Raft.java");
          String before = "    threads.start(\"ticker\", ticker);\n";
          String source = Files.readString(raft);
          if (!source.contains(before)) {
            throw new IllegalStateException("the reference solution begins in another way");
          }
          Files.writeString(raft, source.replace(before, "    Extra.now(this);\n" + before));
          Files.writeString(folder.resolve("raft/Extra.java"), extra(statements));
        });
  }

  private static String extra(String... statements) {
    return """
    package raft;
    import java.util.*;
    import java.util.concurrent.*;
    final class Extra {
      static void now(Raft raft) {
        try {
    %s
        } catch (Exception e) {
          throw new IllegalStateException(e);
        }
      }
    }
    """
        .formatted(Stream.of(statements).collect(Collectors.joining("\n")));
  }
}
