package labkit.grader;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import labkit.grader.marks.JsonFile;
import labkit.grader.marks.ShortHash;

/**
 * The secret key from which the hidden seeds are computed. All submissions have the same seeds,
 * which cannot be predicted without the key. Workers never get the key.
 */
public final class SeedKey {

  private static final String ALGORITHM = "HmacSHA256";
  private static final int KEY_BYTES = 32;

  /** Larger than what students try. All seeds fit into a JSON number exactly. */
  private static final long FIRST_SEED = 1L << 40;

  private static final long SEED_MASK = (1L << 48) - 1;

  private final byte[] key;

  private SeedKey(byte[] key) {
    this.key = key.clone();
  }

  /** Reads the key from a file. Creates the file if it is missing; only its owner may read it. */
  public static SeedKey of(Path file) throws IOException {
    if (Files.notExists(file)) {
      create(file);
    }
    String text = JsonFile.withoutByteOrderMark(Files.readString(file)).strip();
    try {
      byte[] key = HexFormat.of().parseHex(text);
      if (key.length == KEY_BYTES) {
        return new SeedKey(key);
      }
    } catch (IllegalArgumentException _) {
      // Reported below.
    }
    throw new IOException(file + " is not a valid key file: it must contain 64 hexadecimal digits");
  }

  // Writes a temporary file first, so that no other process reads half a key.
  private static void create(Path file) throws IOException {
    byte[] drawn = new byte[KEY_BYTES];
    new SecureRandom().nextBytes(drawn);
    Path folder = Files.createDirectories(file.toAbsolutePath().getParent());
    Path fresh = Files.createTempFile(folder, ".key-", ".tmp"); // only its owner may read it
    Files.writeString(fresh, HexFormat.of().formatHex(drawn) + "\n");
    try {
      Files.createLink(file, fresh);
    } catch (FileAlreadyExistsException _) {
      // Another process has created the key, which is used instead.
    } finally {
      Files.delete(fresh);
    }
  }

  /** The hash of the key, which results contain. */
  public String hash() {
    return new ShortHash().add("key").add(key).toString();
  }

  /** The k-th seed of a test, from 1. */
  public long seed(String plan, String test, int k) {
    try {
      Mac mac = Mac.getInstance(ALGORITHM);
      mac.init(new SecretKeySpec(key, ALGORITHM));
      byte[] code = mac.doFinal((plan + "/" + test + "/" + k).getBytes(StandardCharsets.UTF_8));
      return FIRST_SEED + (ByteBuffer.wrap(code).getLong() & SEED_MASK);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JDK supports " + ALGORITHM, e);
    }
  }
}
