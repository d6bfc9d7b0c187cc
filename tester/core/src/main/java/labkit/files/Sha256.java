package labkit.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** Computes a SHA-256 hash of strings and files. */
public final class Sha256 {

  private final MessageDigest digest = newDigest();

  public static MessageDigest newDigest() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-256", e);
    }
  }

  public Sha256 add(String text) {
    digest.update(text.getBytes(UTF_8));
    return this;
  }

  /** Adds a file with its name and its length, so that the boundaries between files matter. */
  public void addFile(String name, byte[] bytes) {
    add(name + "\0" + bytes.length + "\0");
    digest.update(bytes);
  }

  /** The hash in hexadecimal digits. May be called only once. */
  public String hex() {
    return HexFormat.of().formatHex(digest.digest());
  }
}
