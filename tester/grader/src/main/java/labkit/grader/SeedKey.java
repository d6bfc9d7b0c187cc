package labkit.grader;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import labkit.TextFile;
import labkit.grader.grades.ShortHash;
import labkit.grader.sandbox.InvalidatesStoredRunsIfChanged;

/**
 * The secret key from which the seeds for grading are derived. Every submission gets the same
 * seeds, which cannot be predicted without the key. The processes that run submissions never see
 * the key.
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
  public static final SeedKey PUBLIC = new SeedKey(new byte[0]);

  private final byte[] key;

  private SeedKey(byte[] key) {
    this.key = key.clone();
  }

  public static SeedKey readOrCreate(Path file) throws IOException {
    if (Files.notExists(file)) {
      create(file);
    }
    String text = TextFile.read(file).strip();
    if (text.equals("public")) {
      return PUBLIC;
    }
    try {
      byte[] key = HexFormat.of().parseHex(text);
      if (key.length == KEY_BYTES) {
        hideFromGit(file);
        return new SeedKey(key);
      }
    } catch (IllegalArgumentException _) {
      // Reported below.
    }
    throw new IOException(file + " is not a valid key file: it must contain 64 hexadecimal digits");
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

  /** Identifies the key in results without revealing it. */
  public String hash() {
    return new ShortHash().add("key").add(key).toString();
  }

  /** Removes a secret seed from a message. A custom test may well print its seed. */
  static String redact(String message, long seed) {
    return seed < FIRST_SEED ? message : message.replace(Long.toString(seed), "(secret)");
  }

  /** Derives one of a test's seeds, which are numbered from 1. */
  public long seed(String planName, String test, int number) {
    if (key.length == 0) {
      return number;
    }
    try {
      Mac mac = Mac.getInstance(ALGORITHM);
      mac.init(new SecretKeySpec(key, ALGORITHM));
      byte[] digest =
          mac.doFinal((planName + "/" + test + "/" + number).getBytes(StandardCharsets.UTF_8));
      return FIRST_SEED + (ByteBuffer.wrap(digest).getLong() & SEED_MASK);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JDK supports " + ALGORITHM, e);
    }
  }
}
