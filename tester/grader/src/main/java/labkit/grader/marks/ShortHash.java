package labkit.grader.marks;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;
import labkit.Sha256;

/** SHA-256, shortened to a length that is enough within one grading. */
public final class ShortHash {

  private static final int BYTES = 8;

  private final MessageDigest digest = Sha256.newDigest();

  public static String of(String text) {
    return new ShortHash().add(text).toString();
  }

  public ShortHash add(String text) {
    return add(text.getBytes(StandardCharsets.UTF_8));
  }

  /** Adds bytes. Their length is hashed too, so that the boundaries between additions matter. */
  public ShortHash add(byte[] bytes) {
    digest.update((bytes.length + ":").getBytes(StandardCharsets.US_ASCII));
    digest.update(bytes);
    return this;
  }

  /** The hash in hexadecimal digits. May be called only once. */
  @Override
  public String toString() {
    return HexFormat.of().formatHex(digest.digest(), 0, BYTES);
  }
}
