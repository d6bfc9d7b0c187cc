package handout;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import labkit.ProjectLayout;
import mutants.SolutionSources;

/** The distinctive lines of the reference solution, none of which may leak into a handout. */
final class ReferenceLines {

  /** Shorter lines, such as {@code lock.lock();}, could come from any program. */
  private static final int MIN_LENGTH = 16;

  private static final Pattern NOT_CODE = Pattern.compile("(import |package |\\*|/\\*|//|@).*");

  /** Signatures that the contracts dictate, and routine field declarations and assignments. */
  private static final Pattern DECLARATION =
      Pattern.compile(
          "(public (final class |[\\w.<>\\[\\]]+ \\w+\\(|\\w+\\().*"
              + "|(private final )?[\\w.<>]+ \\w+[,;]|this\\.(\\w+) = (List\\.copyOf\\()?\\4\\)?;)");

  /** Boilerplate that the skeletons provide on purpose. */
  private static final Set<String> IN_SKELETON =
      Set.of(
          "StateMachine stateMachine) {",
          "private boolean killed;",
          "private final ReentrantLock lock = new ReentrantLock();",
          "private final ApplyChannel applyChannel = new ApplyChannel();",
          "raft = new Raft(peers, me, persister, applyChannel);",
          "rsm = new Rsm(peers, me, persister, maxRaftState, this);",
          "Codec.register(GetArgs.class, PutArgs.class);",
          "return rsm.raft();",
          "return persister.raftStateSize();",
          "applyChannel.close();",
          "private void persist() {",
          "return new PutReply(Err.ErrNoKey);",
          "int group, List<ClientEnd> peers, int me, Persister persister, int maxRaftState) {",
          "GetArgs.class, PutArgs.class, FreezeArgs.class, InstallArgs.class, DeleteArgs.class);");

  private final Set<String> lines = new HashSet<>();

  /** Collects the reference's lines, except those that also occur in these public kit files. */
  ReferenceLines(List<Path> kitFiles) throws IOException {
    Set<String> publicLines = new HashSet<>();
    for (Path file : kitFiles) {
      publicLines.addAll(strippedLines(Files.readAllBytes(file)));
    }
    for (Path file : SolutionSources.studentFiles()) {
      Files.readAllLines(ProjectLayout.CURRENT.mainSources().resolve(file)).stream()
          .map(String::strip)
          .filter(line -> isDistinctive(line) && !publicLines.contains(line))
          .forEach(lines::add);
    }
  }

  private static boolean isDistinctive(String line) {
    return line.length() >= MIN_LENGTH
        && !NOT_CODE.matcher(line).matches()
        && !DECLARATION.matcher(line).matches()
        && !IN_SKELETON.contains(line);
  }

  int size() {
    return lines.size();
  }

  /** The reference's lines that occur in this file. */
  List<String> leakedIn(Path file) throws IOException {
    return leakedIn(Files.readAllBytes(file));
  }

  List<String> leakedIn(byte[] contents) {
    List<String> found = new ArrayList<>(strippedLines(contents));
    found.retainAll(lines);
    return found;
  }

  /** Decodes as ISO 8859-1, so that binary files can be read too. */
  private static List<String> strippedLines(byte[] contents) {
    return new String(contents, StandardCharsets.ISO_8859_1).lines().map(String::strip).toList();
  }
}
