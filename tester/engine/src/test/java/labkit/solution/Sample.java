package labkit.solution;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A code sample that the verifier must reject.
 *
 * @param what the name that the finding must report
 * @param code a complete file, or statements for a method that may throw
 */
record Sample(Rule rule, String what, String code) {

  private static final Path FOLDER = Path.of("tester/engine/src/test/resources/labkit/solution");

  /** Matches one entry of refused.txt, including its indented continuation lines. */
  private static final Pattern REFUSED =
      Pattern.compile("^([A-Z_]+) (\\S+): (.*(?:\\n  .*)*)", Pattern.MULTILINE);

  private static final String PREAMBLE =
      """
      package raft;

      import java.nio.ByteBuffer;
      import java.nio.charset.StandardCharsets;
      import java.time.*;
      import java.util.*;
      import java.util.concurrent.*;
      import java.util.concurrent.atomic.*;
      import java.util.concurrent.locks.*;
      import java.util.function.*;
      import java.util.stream.*;
      import codec.Codec;
      import labrpc.ClientEnd;
      import trace.Trace;

      class Raft {
        enum Role { FOLLOWER, CANDIDATE, LEADER }
        record Entry(int term, Object command) {}
        sealed interface Event permits Tick, Vote {}
        record Tick(long at) implements Event {}
        record Vote(int from, boolean granted) implements Event {}
        Role role = Role.FOLLOWER;
        Persister persister;
        ApplyChannel applyCh;
        List<ClientEnd> peers = new ArrayList<>();
        final Object lock = new Object();

        Object run(Object given, Thread thread, Throwable thrown, List<Entry> log, Event event) throws Throwable {
          if (given != this) {
      """;

  /** The line of the generated file on which the sample's statements start. */
  static final int FIRST_LINE = (int) PREAMBLE.lines().count() + 1;

  static List<Sample> refused() throws IOException {
    return REFUSED
        .matcher(Files.readString(FOLDER.resolve("refused.txt")))
        .results()
        .map(Sample::of)
        .toList();
  }

  private static Sample of(MatchResult entry) {
    return new Sample(Rule.valueOf(entry.group(1)), entry.group(2), entry.group(3));
  }

  /** Typical student code, which the verifier must accept. */
  static List<String> allowed() throws IOException {
    return Stream.of(Files.readString(FOLDER.resolve("allowed.txt")).split("\n\n"))
        .skip(1) // the file's header comment
        .map(Sample::file)
        .toList();
  }

  /** Wraps statements in a class, unless the code is already a complete file. */
  static String file(String code) {
    return isCompleteFile(code) ? code : PREAMBLE + code + "\n } return null; } }";
  }

  private static boolean isCompleteFile(String code) {
    return code.startsWith("package ") || code.startsWith("class ");
  }

  boolean startsAtLine(int line) {
    return isCompleteFile(code) || line == FIRST_LINE;
  }

  @Override
  public String toString() {
    return what + ": " + code.lines().findFirst().orElse("");
  }
}
