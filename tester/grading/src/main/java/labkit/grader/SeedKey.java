package labkit.grader;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import labkit.TextFile;
import labkit.grader.grades.InvalidatesStoredRunsIfChanged;
import labkit.grader.grades.SeedRounds;
import labkit.grader.grades.ShortHash;
import org.apache.commons.lang3.StringUtils;

/**
 * The secret key from which the seeds for grading are derived. Every submission gets the same
 * seeds, which cannot be predicted without the key. The processes that run submissions never see
 * the key.
 *
 * <p>The key's file also records the {@link SeedRounds} that have been revealed, so that a copy
 * never brings them back into use.
 */
@InvalidatesStoredRunsIfChanged
public final class SeedKey {

  private static final String ALGORITHM = "HmacSHA256";
  private static final int KEY_BYTES = 32;

  /**
   * Far above any seed that students would try, yet small enough that a JSON number holds every
   * seed exactly.
   */
  private static final long FIRST_SEED = 1L << 40;

  private static final long SEED_MASK = (1L << 48) - 1;

  /** Yields the seeds 1, 2, 3 and so on, which {@code make grade} uses in a handout. */
  public static final SeedKey PUBLIC = new SeedKey(new byte[0], SeedRounds.NONE, 0);

  /** Starts each further line of a key file, which lists one closed round's submissions. */
  private static final String REVEALED = "revealed";

  private final byte[] key;
  private final SeedRounds rounds;
  private final int round;

  private SeedKey(byte[] key, SeedRounds rounds, int round) {
    this.key = key.clone();
    this.rounds = rounds;
    this.round = round;
  }

  public static SeedKey readOrCreate(Path file) throws IOException {
    if (Files.notExists(file)) {
      create(file);
    }
    return read(file);
  }

  static SeedKey read(Path file) throws IOException {
    List<String> lines =
        TextFile.read(file).lines().map(String::strip).filter(line -> !line.isEmpty()).toList();
    if (lines.equals(List.of("public"))) {
      return PUBLIC;
    }
    if (lines.isEmpty()
        || !lines.getFirst().matches("\\p{XDigit}{%d}".formatted(2 * KEY_BYTES))
        || !lines.stream().skip(1).allMatch(line -> line.startsWith(REVEALED))) {
      throw new IOException(
          file + " is not a valid key file: it must contain 64 hexadecimal digits");
    }
    hideFromGit(file);
    List<List<String>> closed =
        lines.stream()
            .skip(1)
            .map(line -> List.of(StringUtils.split(line.substring(REVEALED.length()))))
            .toList();
    return new SeedKey(HexFormat.of().parseHex(lines.getFirst()), new SeedRounds(closed), 0);
  }

  /** The rounds that have been revealed with this key. */
  public SeedRounds rounds() {
    return rounds;
  }

  /** Adds the rounds that this key's file lacks. It is only appended to, so it cannot be lost. */
  public void recordRevealed(SeedRounds all, Path file) throws IOException {
    for (List<String> round : all.closed().stream().skip(rounds.closed().size()).toList()) {
      Files.writeString(
          file,
          "\n%s %s\n".formatted(REVEALED, String.join(" ", round)),
          StandardOpenOption.APPEND,
          StandardOpenOption.SYNC);
    }
  }

  public boolean isPublic() {
    return key.length == 0;
  }

  /** The same key, for a results folder that knows these rounds. */
  public SeedKey withRounds(SeedRounds known) {
    return new SeedKey(key, known, round);
  }

  /** The key that yields one submission's seeds. */
  public SeedKey forSubmission(String submissionHash) {
    return new SeedKey(key, rounds, rounds.roundOf(submissionHash));
  }

  /** Also for an existing key, which an earlier kit may have written, or someone may have moved. */
  private static void hideFromGit(Path file) {
    try {
      GitIgnore.add(file);
    } catch (IOException _) {
      System.err.println(
          "note: cannot write a .gitignore beside " + file + ", so keep it out of git yourself");
    }
  }

  // Writes a temporary file first, so that no other process can read a partial key.
  private static void create(Path file) throws IOException {
    byte[] random = new byte[KEY_BYTES];
    new SecureRandom().nextBytes(random);
    Path folder = Files.createDirectories(file.toAbsolutePath().getParent());

    Path temporary = Files.createTempFile(folder, ".key-", ".tmp"); // readable only by its owner
    Files.writeString(temporary, HexFormat.of().formatHex(random) + "\n");
    try {
      linkOrCopy(temporary, file);
    } catch (FileAlreadyExistsException _) {
      // Another process created the key first, so use that one.
    } finally {
      Files.delete(temporary);
    }
  }

  /** Unlike a rename, never replaces an existing key. A reader rejects a copy in progress. */
  private static void linkOrCopy(Path from, Path to) throws IOException {
    try {
      Files.createLink(to, from);
    } catch (FileSystemException | UnsupportedOperationException _) {
      Files.copy(from, to); // some shared folders have no hard links
    }
  }

  /** Identifies the key without revealing it. It is the same for all rounds. */
  public String hash() {
    return new ShortHash().add("key").add(key).toString();
  }

  /** Removes a secret seed from a message. A custom test may well print its seed. */
  static String redact(String message, long seed) {
    return seed < FIRST_SEED ? message : message.replace(Long.toString(seed), "(secret)");
  }

  /** Derives one of a test's seeds, which are numbered from 1. */
  public long seed(String planName, String test, int number) {
    if (isPublic()) {
      return number;
    }
    try {
      Mac mac = Mac.getInstance(ALGORITHM);
      mac.init(new SecretKeySpec(key, ALGORITHM));
      String input = planName + "/" + test + "/" + number + (round == 0 ? "" : "/" + round);
      byte[] digest = mac.doFinal(input.getBytes(StandardCharsets.UTF_8));
      return FIRST_SEED + (ByteBuffer.wrap(digest).getLong() & SEED_MASK);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JDK supports " + ALGORITHM, e);
    }
  }
}
