package labkit.grader.grades;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;
import labkit.files.Sha256;

/** SHA-256, truncated to 64 bits, which is plenty to rule out accidental collisions. */
public final class ShortHash {

  private static final int BYTES = 8;

  private final MessageDigest digest = Sha256.newDigest();

  public static String of(String text) {
    return new ShortHash().add(text).toString();
  }

  public ShortHash add(String text) {
    return add(text.getBytes(StandardCharsets.UTF_8));
  }

  /** Also hashes the length, so that "ab" + "c" differs from "a" + "bc". */
  public ShortHash add(byte[] bytes) {
    digest.update((bytes.length + ":").getBytes(StandardCharsets.US_ASCII));
    digest.update(bytes);
    return this;
  }

  /** Returns the hash in hexadecimal. Call it only once. */
  @Override
  public String toString() {
    return HexFormat.of().formatHex(digest.digest(), 0, BYTES);
  }
}
