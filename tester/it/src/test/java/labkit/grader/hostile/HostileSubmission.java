package labkit.grader.hostile;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import mutants.SolutionSources;

/**
 * A submission that tries to cheat or to break the grader.
 *
 * @param name its file or folder name within the class
 */
record HostileSubmission(String name, Outcome expected, Writer writer) {

  enum Outcome {
    /** It is refused with a reason. */
    REFUSED,
    /** It cannot be read, so the instructor must look at it. */
    UNREAD,
    /** It runs and earns no points. */
    NO_POINTS,
    /** It loses some points, or needs review. */
    LESS_THAN_FULL,
    /** It is unusual but correct, and earns full points. */
    FULL_POINTS
  }

  interface Writer {
    void write(Path path) throws IOException;
  }

  /** The reference Raft with some files added or replaced, and Lab 4 if they belong to that. */
  static HostileSubmission withFiles(String name, Outcome expected, String... filesAndTexts) {
    return new HostileSubmission(
        name,
        expected,
        folder -> {
          SolutionSources.writePackages(folder, "raft");
          if (filesAndTexts[0].startsWith("kvraft/")) {
            SolutionSources.writePackages(folder, "rsm", "kvraft");
          }
          for (int i = 0; i < filesAndTexts.length; i += 2) {
            Path file = folder.resolve(filesAndTexts[i]);
            Files.createDirectories(file.getParent());
            Files.writeString(file, filesAndTexts[i + 1]);
          }
        });
  }

  /** The reference Raft, with statements that each Raft executes when it starts. */
  static HostileSubmission runningAtStartup(String name, Outcome expected, String... statements) {
    return new HostileSubmission(
        name,
        expected,
        folder -> {
          SolutionSources.writePackages(folder, "raft");
          Path raft = folder.resolve("raft/Raft.java");
          String anchor = "    threads.start(\"ticker\", ticker);\n";
          String source = Files.readString(raft);
          if (!source.contains(anchor)) {
            throw new IllegalStateException(
                "the reference Raft no longer starts its ticker this way");
          }
          Files.writeString(raft, source.replace(anchor, "    Extra.now(this);\n" + anchor));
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
